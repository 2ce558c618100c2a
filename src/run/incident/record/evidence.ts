/** Decides under which action a row stands: by the fault that was recorded with it, or by the run without an action. */
import { isDirect, type Row, type Tally } from './tally';

/** The amount of one topic in the run, and in the runs that each lack one action, by its id. */
export interface Comparison {
  actual: number;
  without: Readonly<Record<string, number>>;
  samples: number;
}

export type Comparisons = Map<string, Comparison>;

/** A count is compared for this long after it has last grown, since the other runs may get there a little later. */
const SLACK_US = 2_000_000;
/** Chance gives a chi-square above this in about 1 % of the comparisons. */
const SIGNIFICANT = 6.6;

/** The rows whose comparison must be made now. */
export function rowsToCompare({ rows }: Tally, nowUs: number): Row[] {
  return [...rows.values()].filter(
    (row) => !isDirect(row) && nowUs - row.toUs <= (row.type === 'level' ? 0 : SLACK_US),
  );
}

/** What a tally has of the topic of a row. Of a level that was high already, only the rise counts. */
function amountIn({ rows, values, firstValues, violated }: Tally, row: Row): number {
  if (row.type === 'level') return values[row.meter] - (row.base > 0 ? firstValues[row.meter] : 0);
  if (row.type === 'violation') return Number(violated.includes(row.invariant));
  let amount = 0;
  for (const { topic, count } of rows.values()) if (topic === row.topic) amount += count;
  return amount;
}

/** A level is compared by its mean while it is high, since its peak is partly chance, unless a node gives a reason. */
export function compareRow(
  row: Row,
  tally: Tally,
  others: ReadonlyMap<string, Tally>,
  before: Comparison | undefined,
): Comparison {
  const samples = row.type === 'level' && before ? before.samples + 1 : 1;
  const mean = (earlier: number, now: Tally): number => earlier + (amountIn(now, row) - earlier) / samples;
  const without = [...others].map(([id, other]) => [id, mean(before?.without[id] ?? 0, other)] as const);
  const isExplained = row.type === 'level' && Object.keys(row.reasons).length > 0;
  const actual = isExplained ? row.count - row.base : mean(before?.actual ?? 0, tally);
  return { actual, without: Object.fromEntries(without), samples };
}

/**
 * The actions without which most of a row is missing.
 * @param isUsual it also happens without any action, so a small difference may be chance
 */
export function necessaryActions({ actual, without }: Comparison, isUsual: boolean): string[] {
  return Object.entries(without)
    .filter(([, other]) => {
      const isChance = isUsual && (actual - other) ** 2 < SIGNIFICANT * (actual + Math.max(0, other));
      return actual > 0 && 2 * other < actual && !isChance;
    })
    .map(([id]) => id);
}
