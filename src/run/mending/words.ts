/** The sentences about mends, for the page, the command line and the clipboard. */
import { percents } from '../resilience/report-words';
import type { Mend, Mending } from './types';

export const MENDS_HEADING = 'Mend it for me';
const NO_NEED = 'No single failure harms enough requests to need a mend.';

export const gainWords = ({ before, after }: Mend): string => `${percents(before)} → ${percents(after)}`;

/** What is said below the mends, or in their place. */
export const restWords = ({ mends, unmended }: Mending): string[] =>
  mends.length + unmended.length === 0 ? [NO_NEED] : unmended;

export function mendsText(mending: Mending): string {
  const rows = mending.mends.map(
    (one) => `- ${one.says}. When ${one.cures}: ${gainWords(one)}. ${one.why} ${one.costs}`,
  );
  return [
    `${MENDS_HEADING}: each edit was run against its failure, and without one`,
    ...rows,
    ...restWords(mending),
  ].join('\n');
}
