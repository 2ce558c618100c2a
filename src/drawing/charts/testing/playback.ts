/** Builds rows of charts as the page does while a lab plays, without a browser. */
import { US_PER_MS } from '../../../kernel/shared/time';
import { loadLesson } from '../../../labs/lessons';
import { labsForLaws } from '../../../labs/testing/free-play';
import { sessionOf } from '../../../labs/testing/runs';
import { clipsOf, createLog } from '../../../run/shared/log';
import { createStepRunner, stageLessonStep } from '../../../run/lesson/stage';
import { chartRowData } from '../../../run/metrics/row';
import { narrate } from '../../../run/narration/index';
import { Session } from '../../../run/session';
import type { Lesson } from '../../../scenario/lab/lesson';
import type { Lab } from '../../../scenario/lab/types';
import { describeRun } from '../../../frames/opened';
import { titledClips } from '../bands';
import type { FixedAxes } from '../axes';
import type { Chart } from '../chart';
import { effectFor } from '../effect';
import { rangeAt } from '../ranges';
import { chartScope, comparisonRequestOf, outcomeRequestOf, rowRequestOf, type RowConfig } from '../request';
import { hasOutage } from '../../../scenario/lab/signals';
import { stepAxesOf, type Row, type RowInput } from '../row';
import { SteadyCharts } from '../steady';
import { subjectOf, type Subject } from '../subject';

export const ROW_INTERVAL_MS = 250;

export const labs = await Promise.all(
  (await labsForLaws()).map(async (one) => ({ ...one, lesson: await loadLesson(one.id) })),
);

/** The input for all charts of a run at its playhead, with the first server selected. */
export function rowInputAt(
  session: Session,
  lab: Lab,
  subject: Subject,
  firstRun?: Session,
  steady = (told: RowConfig['effect'], _inputCount: number): RowConfig['effect'] => told,
): RowInput {
  const { model, playheadUs, branch, marks, sim } = session;
  // In free play the user adds each input at its time.
  const inputs = branch.inputs.filter(({ atUs }) => subject.step !== null || atUs <= playheadUs + 1);
  const config: RowConfig = {
    lab,
    opened: describeRun(model, []),
    subject,
    shown: lab.opening?.cards ?? null,
    isAfterOutage: hasOutage(inputs),
    charts: 'all',
    node: model.nodes.find(({ kind }) => !kind.isSource)?.id,
  };
  const narration = subject.step ? null : narrate(session, { scope: chartScope(config), step: null });
  config.effect = steady(effectFor(subject, narration), inputs.length);
  const range = rangeAt(subject, playheadUs);
  const request = rowRequestOf(config, range, playheadUs);
  const naming = { ...describeRun(model, []), knobs: lab.knobs, shown: config.shown };
  const { step } = subject;
  const compared = firstRun && step && chartRowData(firstRun, comparisonRequestOf(request, step));
  return {
    ...{ ...config, range, marks, data: chartRowData(session, request) },
    absent: new Set(sim.world.nodes.filter(({ present }) => !present).map(({ id }) => id)),
    clips: titledClips(clipsOf(inputs, marks), naming),
    other: compared ? { name: 'first run', data: compared, isFirstRun: true } : undefined,
  };
}

/** A row on screen, and the real time at which it appeared. */
export interface ShownRow extends Row {
  ms: number;
  inputCount: number;
  input: RowInput;
}

interface Playback {
  session: Session;
  inputAt: (steady?: Parameters<typeof rowInputAt>[4]) => RowInput;
  untilUs: number;
  /** Simulated seconds per real second. */
  speed: number;
  fixed?: FixedAxes;
}

function play({ session, inputAt, untilUs, speed, fixed = [] }: Playback): ShownRow[] {
  const [charts, fromUs] = [new SteadyCharts(), session.playheadUs];
  const rows: ShownRow[] = [];
  for (let ms = 0; rows.at(-1)?.atUs !== untilUs; ms += ROW_INTERVAL_MS) {
    session.advance(Math.min(untilUs, fromUs + Math.round(ms * speed * US_PER_MS)));
    const input = inputAt((told, inputCount) => charts.nextEffect(told, inputCount, session.playheadUs, ms));
    rows.push({ ...charts.nextRow(input, ms, fixed), ms, inputCount: input.clips.length, input });
  }
  return rows;
}

/** The rows of free play, from shortly after the start. */
export function playFreely(
  { lab, lesson }: { lab: Lab; lesson: Lesson | null },
  inputs: readonly string[],
  untilUs: number,
  speed = lab.scenario.pace,
): ShownRow[] {
  const session = sessionOf(lab, { inputs, knobs: lesson?.opening });
  const subject = subjectOf(lab, lesson, null);
  session.advance(37_000);
  return play({
    session,
    inputAt: (steady) => rowInputAt(session, lab, subject, undefined, steady),
    untilUs,
    speed,
  });
}

/** The rows of a lesson step, from the press to the outcome. */
export function playStep(lab: Lab, lesson: Lesson, index: number, speed = lab.scenario.pace): ShownRow[] {
  const ask = { lesson, index, press: { seed: lab.scenario.seed, atSec: 5.13 } };
  const shown = sessionOf(lab);
  const staged = stageLessonStep(shown, ask, () => undefined);
  const subject = subjectOf(lab, lesson, staged);
  const runs = createStepRunner(shown, ask, () => undefined);
  const { step } = subject;
  if (!step) throw new Error(`There is no step ${index}.`);
  const spec = { ...runs('now').session.spec, log: createLog(staged.now.inputs) };
  const session = new Session(shown.catalogue, spec, { clockMs: () => 0 });
  session.advance(5_130_000);
  const inputAt = (): RowInput =>
    rowInputAt(session, lab, subject, step.firstRun ? runs('before').session : undefined);
  const first = inputAt();
  const fixed = stepAxesOf(first, step, chartRowData(runs('now').session, outcomeRequestOf(first, step)));
  return play({ session, inputAt, untilUs: staged.toldUs, speed, fixed });
}

/** Each chart of the rows over time. */
export function chartsOverTime(rows: readonly ShownRow[]): (Chart & { row: ShownRow })[][] {
  const all = rows.flatMap((row) => [...row.first, ...row.more].map((chart) => ({ ...chart, row })));
  return [...new Set(all.map(({ id }) => id))].map((id) => all.filter((chart) => chart.id === id));
}
