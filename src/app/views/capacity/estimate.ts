/** The arithmetic of a capacity estimate, and the measurements of the run to compare it with. */
import type { ResponseOf, Requests } from '../../../protocol/messages';
import { US_PER_S } from '../../../kernel/shared/time';
import { readAmount } from '../../../scenario/text/number';
import type { Capacity, CapacityRow } from '../../../scenario/lab/capacity';

/** Numbers by the ids of their rows. */
export type Values = Readonly<Record<string, number>>;

/** A measurement agrees with the estimate if it differs by at most this fraction. */
export const TOLERANCE = 0.1;
/** The longest measurement window. The first `START_SEC` seconds are left out, because the system starts empty. */
export const MEASURED_SEC = 10;
const START_SEC = 2;
const [MIN_VALUE, MAX_VALUE] = [1e-9, 1e15];

export function capacityRows({ steps }: Capacity): CapacityRow[] {
  return steps.flatMap(({ rows }) => rows);
}

/** Computes the value of every row. A number that the user has typed overrides its row, even a computed one. */
export function computeEstimate(capacity: Capacity, overrides: Values = {}): Values {
  const values: Record<string, number> = {};
  const product = (terms: readonly (string | number)[] = []): number =>
    terms.reduce<number>((all, term) => all * (typeof term === 'number' ? term : (values[term] ?? NaN)), 1);
  const valueOf = ({ is }: CapacityRow): number => {
    if (typeof is === 'number') return is;
    if ('sum' in is) return is.sum.reduce((sum, id) => sum + (values[id] ?? NaN), 0);
    const value = product(is.times) / product(is.over);
    return is.roundsUp ? Math.ceil(value) : value;
  };
  for (const row of capacityRows(capacity)) values[row.id] = overrides[row.id] ?? valueOf(row);
  return values;
}

/** How a row is computed, in words; empty for an assumption. */
export function formulaOf(capacity: Capacity, { is }: CapacityRow): string {
  if (typeof is === 'number') return '';
  const formatTerm = (term: string | number): string =>
    typeof term === 'number'
      ? formatEstimate(term)
      : (capacityRows(capacity).find(({ id }) => id === term)?.title ?? term);
  if ('sum' in is) return is.sum.map(formatTerm).join(' + ');
  return [is.times.map(formatTerm).join(' × '), ...(is.over ?? []).map(formatTerm)].join(' ÷ ');
}

/** Formats a number with thousands separators, or with three significant digits if it is below 100. */
export function formatEstimate(value: number): string {
  if (!Number.isFinite(value)) return '–';
  return value.toLocaleString(
    'en-US',
    value < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );
}

/** Parses a number that the user has typed. Returns an error message if it is invalid. */
export function parseEstimate(text: string): number | string {
  const { value } = readAmount(text, { unit: '' }, '.');
  if (value > MAX_VALUE) return `Type a number up to ${formatEstimate(MAX_VALUE)}.`;
  return value >= MIN_VALUE ? value : 'Type a number above 0, such as 2.5, 1,000 or 50M.';
}

/** The request for the measured rows at a time of the run; null while it is too early. */
export function measurementQuery(capacity: Capacity, sec: number): Requests['charts']['ask'] | null {
  if (sec < MEASURED_SEC) return null;
  const specs = capacityRows(capacity).flatMap(({ id, title, measured }) =>
    measured
      ? [
          {
            id,
            title,
            unit: '',
            help: '',
            series: [{ label: id, metric: measured.metric, stat: measured.stat }],
          },
        ]
      : [],
  );
  return {
    specs,
    fromUs: Math.max(START_SEC, sec - MEASURED_SEC) * US_PER_S,
    toUs: sec * US_PER_S,
    stepUs: US_PER_S,
  };
}

/** The mean that the run has measured for a row, before it is scaled up; null for none. */
export function measuredMean(
  { id, measured }: CapacityRow,
  charts: ResponseOf<'charts'> | null,
): number | null {
  const points = charts?.find((chart) => chart.id === id)?.lines[0]?.points ?? [];
  const values = Array.from(points).filter((value, index) => index % 2 === 1 && Number.isFinite(value));
  if (values.length === 0) return null;
  return (values.reduce((sum, value) => sum + value, 0) / values.length) * (measured?.times ?? 1);
}
