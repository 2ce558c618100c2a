/** Formats the fixes that were found, for the page, the command line and the clipboard. */
import { percents } from '../resilience/report-words';
import type { Fix, FixSearch } from './types';

export const FIXES_HEADING = 'Mend it for me';
const NO_NEED = 'No single failure harms enough requests to need a mend.';

export const gainWords = ({ before, after }: Fix): string => `${percents(before)} → ${percents(after)}`;

/** The notes below the list of fixes, or in its place. */
export const restWords = ({ mends: fixes, unmended }: FixSearch): string[] =>
  fixes.length + unmended.length === 0 ? [NO_NEED] : unmended;

export function fixesText(fixSearch: FixSearch): string {
  const rows = fixSearch.mends.map(
    (one) => `- ${one.says}. When ${one.cures}: ${gainWords(one)}. ${one.why} ${one.costs}`,
  );
  return [
    `${FIXES_HEADING}: each edit was run against its failure, and without one`,
    ...rows,
    ...restWords(fixSearch),
  ].join('\n');
}
