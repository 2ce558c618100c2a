/** The runs that the control of a step's figure chooses between, and the time that each plays. */
import { capitalize } from '../../scenario/text/wording';
import { runLabelsOf } from '../../drawing/text/lesson-narration';
import type { Input } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import { stageLessonStep, type StagedLessonStep } from '../../run/lesson/stage';
import type { KnobValues } from '../../scenario/model/build';
import { stopUs } from '../../scenario/formats/guides/guide';
import { lessonStepsOf, type Lesson } from '../../scenario/lab/lesson';
import type { Control } from '../messages';
import type { StepRun } from './runs';

/** In real seconds: before a fault, of a run without one, and of the longest run. */
const PLAYS_SEC = { lead: 1, calm: 6, most: 12 };

/** A step before it is run. */
export interface Take extends Pick<StepRun, 'lab' | 'of' | 'isComparison'> {
  knobs: KnobValues;
  inputs: readonly Input[];
  fromUs: number;
  endUs: number;
  /** Simulated seconds per real second. */
  pace: number;
}

/** The run of the still, from shortly before its fault. */
export function takeOf({ lab, of, session }: StepRun): Take {
  const endUs = session.playheadUs;
  const stopBefore = 'guide' in of && of.index > 0 ? of.guide.stops[of.index - 1] : undefined;
  const pace = stopBefore?.pace ?? lab.scenario.pace;
  const before = (us: number, sec: number): number => Math.max(0, us - Math.round(sec * pace * US_PER_S));
  const faultUs = 'lesson' in of ? of.staged?.now.atUs : stopBefore && stopUs(stopBefore);
  const fromUs =
    faultUs !== undefined && faultUs < endUs
      ? before(faultUs, PLAYS_SEC.lead)
      : before(endUs, PLAYS_SEC.calm);
  return {
    ...{ lab, of, fromUs, endUs, knobs: session.spec.knobs, inputs: session.branch.inputs },
    pace: Math.max(pace, (endUs - fromUs) / US_PER_S / PLAYS_SEC.most),
  };
}

/** Where the fix is a second system beside the first, both runs of a step are the same. */
const isOneRun = ({ now, before }: StagedLessonStep): boolean =>
  JSON.stringify([now.knobs, now.inputs]) === JSON.stringify([before.knobs, before.inputs]);

function withoutFaults(lesson: Lesson): Lesson {
  if (!('impact' in lesson)) return lesson;
  const { break: fault, price } = lesson;
  return { ...lesson, break: { ...fault, inputs: [] }, price: { ...price, inputs: price.inputs && [] } };
}

/** The run with which a lesson step is compared, or else the step without its fault. It is as long as the step. */
export function comparisonTakeOf(step: StepRun): Take | null {
  const { lesson, staged } = 'lesson' in step.of ? step.of : {};
  if (!lesson || !staged || !controlOfStep(step)) return null;
  const ask = { lesson: withoutFaults(lesson), index: staged.index, press: staged.press };
  const calm = isOneRun(staged) ? stageLessonStep(step.session, ask, () => undefined) : null;
  const now = calm?.now ?? staged.before;
  const [own, laterUs] = [takeOf(step), now.atUs - staged.now.atUs];
  const times = { toldUs: staged.toldUs + laterUs, endUs: staged.endUs + laterUs };
  return {
    ...own,
    of: calm ? { lesson: ask.lesson, staged: calm } : { lesson, staged: { ...staged, ...times, now } },
    isComparison: !calm,
    knobs: now.knobs,
    inputs: now.inputs,
    fromUs: Math.max(0, own.fromUs + laterUs),
    endUs: times.toldUs,
  };
}

/** None for the slide of an outage, which can only be played again. */
export function controlOfStep({ of }: StepRun): Control | undefined {
  if (!('lesson' in of) || !of.lesson) return undefined;
  const { lesson, staged } = of;
  const step = lessonStepsOf(lesson)[staged?.index ?? 0];
  if (!staged) return { is: 'button', label: step.button, undo: 'Undo' };
  if (isOneRun(staged) && staged.now.inputs.length === 0) return undefined;
  const choice = (label: string, options: string[]): Control => ({
    is: 'choice',
    label,
    options,
    initial: 1,
  });
  if (isOneRun(staged) || step.id === 'break')
    return choice('Fault', ['Without the fault', 'With the fault']);
  if (step.claim === 'stops') return choice('Fault', ['The fault of step 1', 'This fault']);
  const { before, now } = runLabelsOf(lesson, step);
  return choice('Setting', [before, now].map(capitalize));
}
