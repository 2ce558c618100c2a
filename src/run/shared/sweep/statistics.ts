/**
 * Statistics of a number that was measured in several runs: its mean, its spread, and the uncertainty of the mean.
 */
import { pow } from '../../../kernel/shared/maths';

/** Statistics of some numbers. A value is NaN when there are too few numbers for it. */
export interface SampleStatistics {
  /** The number of values. NaN values are left out. */
  count: number;
  mean: number;
  /** Sample standard deviation; needs at least two numbers. */
  deviation: number;
  /** Half the width of the 95 % confidence interval of the mean (mean ± margin); needs at least two numbers. */
  margin: number;
  /** Nine of ten values are between `p5` and `p95`. */
  p5: number;
  p95: number;
}

/**
 * Statistics of independent numbers. The interval is Student's: for 95 of 100 such samples it contains the true mean.
 * This needs numbers that are about normally distributed, or many of them.
 */
export function sampleStatistics(numbers: readonly number[]): SampleStatistics {
  const values = sortedValues(numbers);
  const count = values.length;
  const mean = count > 0 ? sumOf(values) / count : NaN;
  // Computed from the mean in a second pass, because the difference of two large sums would lose all digits.
  const deviation =
    count > 1 ? Math.sqrt(sumOf(values.map((x) => (x - mean) * (x - mean))) / (count - 1)) : NaN;
  const margin = count > 1 ? (studentFactor(count - 1) * deviation) / Math.sqrt(count) : NaN;
  return { count, mean, deviation, margin, p5: quantileOf(values, 0.05), p95: quantileOf(values, 0.95) };
}

/** The least and the greatest of some numbers, without NaN values. Both are NaN when there is no other. */
export function sampleRange(numbers: readonly number[]): { min: number; max: number } {
  const values = sortedValues(numbers);
  return { min: values.at(0) ?? NaN, max: values.at(-1) ?? NaN };
}

function sortedValues(numbers: readonly number[]): Float64Array {
  return Float64Array.from(numbers.filter((value) => !Number.isNaN(value))).sort();
}

function sumOf(values: Float64Array): number {
  return values.reduce((sum, value) => sum + value, 0);
}

/**
 * A quantile of sorted values, with linear interpolation between the two nearest: type 7 of R. NaN when there are no
 * values.
 * @see Hyndman and Fan, Sample Quantiles in Statistical Packages, 1996
 */
function quantileOf(sorted: Float64Array, q: number): number {
  if (sorted.length === 0) return NaN;
  const position = (sorted.length - 1) * q;
  const below = Math.floor(position);
  const above = Math.min(below + 1, sorted.length - 1);
  return sorted[below] + (position - below) * (sorted[above] - sorted[below]);
}

/** Student's factor for 1 to 10 degrees of freedom, for which the series is not exact enough. */
const FIRST_FACTORS = [
  12.706204736, 4.30265273, 3.182446305, 2.776445105, 2.570581836, 2.446911851, 2.364624252, 2.306004135,
  2.262157163, 2.228138852,
];

/** The factor of the normal distribution, for any number of degrees of freedom. */
const NORMAL_FACTOR = 1.959963984540054;

/**
 * Half the width of the 95 % confidence interval of a mean, in standard errors: the 97.5 % quantile of Student's
 * distribution. Five digits are correct.
 * @param degreesOfFreedom degrees of freedom, a whole number from 1
 * @see Abramowitz and Stegun, Handbook of Mathematical Functions, 26.7.5
 */
export function studentFactor(degreesOfFreedom: number): number {
  if (degreesOfFreedom <= FIRST_FACTORS.length) return FIRST_FACTORS[degreesOfFreedom - 1];
  const x = (power: number): number => pow(NORMAL_FACTOR, power);
  const terms = [
    x(1),
    (x(3) + x(1)) / 4,
    (5 * x(5) + 16 * x(3) + 3 * x(1)) / 96,
    (3 * x(7) + 19 * x(5) + 17 * x(3) - 15 * x(1)) / 384,
    (79 * x(9) + 776 * x(7) + 1482 * x(5) - 1920 * x(3) - 945 * x(1)) / 92160,
  ];
  return terms.reduceRight((sum, term) => sum / degreesOfFreedom + term, 0);
}
