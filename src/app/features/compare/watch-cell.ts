/** Opens the run behind a cell of the matrix. */
import type { Cell } from '../../../compare/shared/cells';
import type { CellRun, Plan } from '../../../compare/shared/comparison';
import type { Column } from '../../../compare/shared/matrix';
import { capitalised } from '../../../compare/shared/figure-text';
import { US_PER_S } from '../../../kernel/shared/time';
import type { RunSpec } from '../../../protocol/messages';
import { createLog } from '../../../run/shared/log';
import type { SituationFigure, StandardFigure } from '../../../scenario/lab/situations';
import type { SignalChartId } from '../../../scenario/lab/signals';
import { needsId, type ChartedChoice, type Variant } from '../../../scenario/lab/variants';
import { noteWatchedCell, pushRunEntry, watchedCell } from '../../state/compare-tab';
import { useGuide } from '../../state/guide';
import { offerLesson } from '../../state/lesson/store';
import { setOpenViews } from '../../state/open-views';
import { controller } from '../../state/run/controller';
import { NONE, notify, replaceLab, useLab } from '../../state/run/store';
import { withGuides } from '../guide/with-guides';

/** The run opens this long before its fault, at the lab's pace. */
const LEAD_SEC = 1;

const CHART_OF: Readonly<Record<StandardFigure['signal'], SignalChartId>> = {
  p50Ms: 'latency',
  p99Ms: 'latency',
  errorRate: 'throughput',
  throughput: 'throughput',
  hitRatio: 'hit-ratio',
};

function chartOf(
  variant: Variant,
  figure: SituationFigure,
  { metric, per, faultUs }: CellRun,
): ChartedChoice {
  if ('signal' in figure)
    return { figure: variant.figure, metric: variant.metric, first: { id: CHART_OF[figure.signal] } };
  const { name, stat, unit, fromSec = 0, better } = figure;
  return {
    figure: {
      ...{ title: capitalised(name), metric: metric ?? figure.metric, stat },
      says: unit === 'ratio' ? '%' : (unit ?? name),
      per,
      ...(better === 'higher' && { isCost: true }),
    },
    first: { id: 'lesson', sinceUs: faultUs + Math.round(fromSec * US_PER_S) },
  };
}

/** The run gets a history entry of its own, so that Back returns to the matrix and to the user's run. */
export async function watchCell(
  plan: Plan,
  { situation, figure }: Column,
  { variant, run }: Cell,
): Promise<void> {
  if (!run) return;
  if (controller.leaveReplay) await controller.leaveReplay();
  // Otherwise Back would begin the guide of an outage again.
  if (useGuide.getState().guide)
    await withGuides(({ leaveGuide }) => {
      leaveGuide();
    });
  const { scenario, invariants, lesson } = plan.comparison;
  const [{ labId }, { knobs, seed, inputs, faultUs, untilUs, victim }] = [useLab.getState(), run];
  const log = createLog(inputs);
  const spec: RunSpec = {
    scenario,
    invariants,
    knobs,
    seed,
    log,
    ...(lesson?.variants && needsId(variant) && { variant: variant.id }),
  };
  const us = Math.max(0, faultUs - Math.round(LEAD_SEC * scenario.pace * US_PER_S));
  pushRunEntry();
  const cell = { plan, run, chart: chartOf(variant, figure, run) };
  noteWatchedCell(spec, cell);
  const at = { branch: log.current, us, events: Number.MAX_SAFE_INTEGER };
  if (!(await controller.openUndoable(`watch “${variant.title}”`, { spec, at }))) return;
  replaceLab(plan.comparison.lab);
  setOpenViews(labId, NONE);
  if (lesson) offerLesson(null);
  // At this time the first chart shows the figure of this seed.
  controller.callAt(untilUs, () => {
    if (watchedCell(useLab.getState()) === cell) controller.pause();
  });
  const ofVictim = victim === undefined ? '' : `, in which the fault hits ${victim}`;
  notify(`${situation.title}: the run with seed ${seed}${ofVictim}.`, 'calm', undefined, 'compare');
}
