/** Measures the chart's values before and after the user's response to an outage. */
import { US_PER_S } from '../../../kernel/shared/time';
import { linesOf, pointsOf } from '../../../drawing/charts/lab-chart';
import { displayUnit } from '../../../drawing/charts/units';
import { formatGlance } from '../../../drawing/text/format';
import type { ActOutcome } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { NONE, useLab } from '../../state/run/store';

/** Rates are averaged over this many seconds, because a single second is mostly noise. */
export const RATE_WINDOW_SEC = 3;

/** The value of each line of a chart at two times of the run on screen. */
export async function valuesBeforeAndAfter(
  chart: string | undefined,
  beforeUs: number,
  afterUs: number,
): Promise<ActOutcome['figures']> {
  const { lab, opened } = useLab.getState();
  const spec = chart === undefined ? undefined : lab?.charts.find(({ id }) => id === chart);
  const range = { fromUs: 0, toUs: afterUs };
  const data =
    spec && (await controller.tryRequest('charts', { specs: [spec], ...range, stepUs: US_PER_S }))?.[0];
  if (!spec || !data) return [];
  const unit = displayUnit(spec);
  return linesOf(spec, opened?.nodes ?? NONE).map((line) => {
    const { label, series } = line;
    const points = pointsOf(spec, data, line, afterUs - (afterUs % US_PER_S));
    const isRate = series.stat === 'rate';
    const valueAt = (us: number): number => {
      const values = points.filter((point) => point.us <= us).slice(isRate ? -RATE_WINDOW_SEC : -1);
      const mean = values.reduce((sum, { value }) => sum + value, 0) / values.length;
      return Math.abs(mean) >= 1 ? Number(mean.toFixed(1)) : Number(mean.toPrecision(1));
    };
    const after = formatGlance(valueAt(afterUs), unit).replace(' /', '/');
    return { label, before: formatGlance(valueAt(beforeUs), unit === 'ms' ? unit : ''), after };
  });
}
