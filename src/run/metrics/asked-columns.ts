/** Requests by the time they were asked, in columns side by side. */
import { askedBetween } from '../../kernel/asked';
import type { Metrics } from '../../kernel/metrics';
import { firstWindowAfter } from '../../kernel/readings';

/** Each list has a number for each column. What is neither answered nor given up is undecided. */
export interface AskedColumns {
  /** The beginning of the first column: a multiple of the width of columns. */
  fromUs: number;
  columnUs: number;
  asked: number[];
  answered: number[];
  givenUp: number[];
}

/**
 * The requests of clients that were asked between two times. Columns begin at multiples of their width, so that the
 * same request always stands in the same column.
 * @param wantedUs width of a column. It gets wider where the run keeps only longer windows.
 * @param nowUs how far the run has come
 * @param clients indices of the nodes at which the requests began; all when left out
 */
export function askedColumns(
  metrics: Metrics,
  { fromUs, toUs }: { fromUs: number; toUs: number },
  wantedUs: number,
  nowUs: number,
  clients?: readonly number[],
): AskedColumns {
  const columnUs = columnWidth(metrics, fromUs, toUs, wantedUs);
  const first = Math.floor(Math.max(0, fromUs) / columnUs);
  const columns: AskedColumns = {
    fromUs: first * columnUs,
    columnUs,
    asked: [],
    answered: [],
    givenUp: [],
  };
  for (let i = first; i * columnUs < toUs && i * columnUs <= nowUs; i++) {
    const sums = (clients ?? [undefined]).map((node) =>
      askedBetween(metrics, i * columnUs, (i + 1) * columnUs, node),
    );
    for (const part of ['asked', 'answered', 'givenUp'] as const)
      columns[part].push(sums.reduce((sum, one) => sum + one[part], 0));
  }
  return columns;
}

/** The width that is wanted, or the next one into which the longest window of the stretch fits whole times. */
function columnWidth({ fast }: Metrics, fromUs: number, toUs: number, wantedUs: number): number {
  let longestUs = 0;
  for (let i = firstWindowAfter(fast, fromUs); i < fast.length && fast[i].fromUs < toUs; i++)
    longestUs = Math.max(longestUs, fast[i].toUs - fast[i].fromUs);
  return longestUs === 0 ? wantedUs : Math.ceil(wantedUs / longestUs) * longestUs;
}
