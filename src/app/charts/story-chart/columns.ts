/** Reads the columns of requests: what stands where, and how many were answered a second. */
import type { AskedColumns } from '../../../protocol/messages';

const US_PER_S = 1_000_000;
/** Rates are read over so much time. */
const RATE_US = 2 * US_PER_S;
/** Columns of so much time may still be undecided: they are left out of the rate. */
const OPEN_US = US_PER_S;

/** Requests of one column. */
export interface Column {
  atUs: number;
  answered: number;
  undecided: number;
  givenUp: number;
}

function columnAt({ fromUs, columnUs, asked, answered, givenUp }: AskedColumns, i: number): Column {
  const [all, good, bad] = [asked[i] ?? 0, answered[i] ?? 0, givenUp[i] ?? 0];
  return { atUs: fromUs + i * columnUs, answered: good, undecided: all - good - bad, givenUp: bad };
}

export function columnsOf(columns: AskedColumns): Column[] {
  return columns.asked.map((_, i) => columnAt(columns, i));
}

/** Requests asked a second in the columns that are complete; null when there are too few. */
export function askedPerSec({ asked, columnUs }: AskedColumns): number | null {
  const complete = asked.slice(0, -1);
  const spanUs = complete.length * columnUs;
  if (spanUs < RATE_US) return null;
  return (complete.reduce((sum, count) => sum + count, 0) * US_PER_S) / spanUs;
}

/** Requests answered a second until a time, by when they were asked. The last ones, still undecided, are left out. @param sinceUs a trouble: once it is a second old, no earlier request counts */
export function answeredPerSec(columns: AskedColumns, us: number, sinceUs = Infinity): number | null {
  const { columnUs, fromUs } = columns;
  let end = Math.min(columns.asked.length, Math.floor((us - fromUs) / columnUs));
  const latest = end;
  while (end > 0 && (latest - end) * columnUs < OPEN_US && columnAt(columns, end - 1).undecided > 0) end--;
  const since = us - sinceUs >= OPEN_US ? Math.ceil((sinceUs - 1 - fromUs) / columnUs) : 0;
  if (end <= since) end = latest;
  const first = Math.max(0, since, end - Math.ceil(RATE_US / columnUs));
  if (end <= first) return null;
  const answered = columns.answered.slice(first, end).reduce((sum, count) => sum + count, 0);
  return (answered * US_PER_S) / ((end - first) * columnUs);
}
