/** Computes the discrete values (stops) of a slider, so that an arrow key always changes the value. */
import type { NumberSpec } from '../../../protocol/messages';

const MAX_LINEAR_STEPS = 100;
/** The round numbers of a decade, each 4 to 10 % above the one before. */
const DECADE = Array.from({ length: 90 }, (_, i) => 10 + i).filter(
  (n) => n % (n < 20 ? 1 : n < 50 ? 2 : 5) === 0,
);

function linearStops({ min, max, integer }: NumberSpec): number[] {
  const minStep = Math.max((max - min) / MAX_LINEAR_STEPS, integer ? 1 : 0);
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = power * ([1, 2, 5].find((times) => times * power >= minStep) ?? 10);
  const first = Math.ceil(min / step);
  return Array.from({ length: MAX_LINEAR_STEPS + 1 }, (_, i) => (first + i) * step);
}

function logarithmicStops({ min, max }: NumberSpec): number[] {
  const low = min > 0 ? min : Math.max(max / 1e6, max < 100 ? 0.01 : 1);
  const [first, last] = [Math.floor(Math.log10(low)), Math.floor(Math.log10(max))];
  const powers = Array.from({ length: last - first + 1 }, (_, i) => 10 ** (first + i - 1));
  return powers.flatMap((power) => DECADE.map((n) => n * power));
}

/** Round values from the lowest to the highest, in rising order. */
export function sliderStops(spec: NumberSpec): number[] {
  const { min, max, integer, logScale } = spec;
  const between = (logScale === true && max > 0 ? logarithmicStops(spec) : linearStops(spec))
    .map((value) => Number(value.toPrecision(12)))
    .filter((value) => value > min && value < max && (!integer || Number.isInteger(value)));
  return [min, ...between, max];
}
