/** Reads the `vary` of a comparison: `load`, or `load=10%,20%`. */
import { findAxis, type Axis } from '../compare/shared/axes';
import type { Plan } from '../compare/shared/comparison';
import { curvePlanOf, type CurvePlan } from '../compare/shared/curve';
import { checkNumber, formatNumber, numberReader } from '../compare/shared/numbers';
import { selectingSettings } from '../compare/shared/settings';
import type { Host } from './host';
import { readVaried, splitVaried, type Varied } from './knobs';
import { UsageError } from './usage-error';

/** `ComparisonResults` keeps the runs of 200 columns, and each value may need a second one without its fault. */
const MAX_VALUES = 50;

function readValues(
  host: Host,
  { comparison }: Plan,
  axis: Axis,
  list: string | readonly string[],
): number[] {
  const values = readVaried(host, numberReader(axis.id, axis), list);
  if (values.length < 2 || values.length > MAX_VALUES)
    throw new UsageError(`A curve takes 2 to ${MAX_VALUES} values, not ${values.length}.`);
  return values.map((value) => {
    const read = checkNumber(axis, Number(value), String(list));
    if (!read.ok) throw new UsageError(read.problem);
    if (selectingSettings(comparison, { [axis.id]: read.value }).length > 0)
      throw new UsageError(
        `${axis.id}=${read.value} would turn one variant into another, so leave that value out.`,
      );
    return read.value;
  });
}

/** A value is fitted to its setting, such as a whole number of users, so two can become one point. */
function checkDistinct({ axis, at, onlyValues = [] }: CurvePlan): void {
  const points = onlyValues.map((value) => at(value).value);
  const second = points.findIndex((point, index) => points.indexOf(point) < index);
  if (second < 0) return;
  const both = [points.indexOf(points[second]), second].map((i) => formatNumber(axis.unit, onlyValues[i]));
  throw new UsageError(`For ${axis.id}, ${both.join(' and ')} give the same run, so leave one of them out.`);
}

/** A curve for each situation that has the number or setting. */
export function readCurves(host: Host, plan: Plan, words: readonly Varied[] = []): CurvePlan[] {
  if (words.length === 0) return [];
  if (words.length > 1) throw new UsageError(`compare varies one number or setting, not ${words.length}.`);
  const [over, list] = splitVaried(words[0]);
  const axes = plan.comparison.situations.map((situation) => ({
    situation,
    axis: findAxis(plan, situation, over),
  }));
  const hasAny = axes.some(({ axis }) => axis.ok);
  return axes.flatMap(({ situation, axis }) => {
    if (!axis.ok && hasAny) {
      host.note(`${situation.id} has no curve over ${over}.`);
      return [];
    }
    if (!axis.ok) throw new UsageError(axis.problem);
    const values = list === undefined ? undefined : readValues(host, plan, axis.value, list);
    const curve = curvePlanOf(plan, { situation: situation.id, over }, values);
    if (!curve.ok) throw new UsageError(curve.problem);
    checkDistinct(curve.value);
    return curve.value;
  });
}
