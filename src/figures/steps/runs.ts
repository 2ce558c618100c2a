/** The steps of a lab or an outage as runs, each with the sentence that the page says there and a link to it. */
import { withKeyNames } from '../../drawing/text/key-names';
import { lessonStepSentence } from '../../drawing/text/lesson-narration';
import type { Input } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import { loadLesson } from '../../labs/lessons';
import { loadGuide } from '../../labs/guides';
import { labEntries, loadLab } from '../../labs/index';
import { createStepRunner, stageLessonStep, type StagedLessonStep } from '../../run/lesson/stage';
import { factHolds } from '../../run/grading/facts';
import { createLog } from '../../run/shared/log';
import { textOf } from '../../run/shared/narration-parts';
import { Session, type RunSpec } from '../../run/session';
import { lessonStepsOf, ownPress, type Lesson } from '../../scenario/lab/lesson';
import type { KnobValues } from '../../scenario/model/build';
import { stopSetup, stopUs, type Guide } from '../../scenario/formats/guides/guide';
import { builtIn, loadParts } from '../../scenario/model/parts';
import type { Lab } from '../../scenario/lab/types';
import { OUTAGE_LAB } from '../../scenario/system/types';
import { linkTo } from '../link';

export interface StepRun {
  title: string;
  setup?: string;
  says: string;
  href: string;
  answer?: string;
  /** The lab with the picture of this step. */
  lab: Lab;
  /** The run at the moment of the step. */
  session: Session;
  of: { lesson: Lesson | null; staged: StagedLessonStep | null } | { guide: Guide; index: number };
  /** It is the run with which its lesson step is compared. */
  isComparison?: boolean;
}

/**
 * The steps come one by one: a run can be large, and only the last few runs of lesson steps are cached.
 * @param first the steps before it are not run
 */
export async function* runsOfSteps(id: string, first = 0): AsyncGenerator<StepRun> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  await loadParts(lab.scenario, lab.invariants);
  const guide = id.startsWith(OUTAGE_LAB) ? await loadGuide(id, 'tour') : null;
  yield* guide ? runsOfStops(id, lab, guide, first) : runsOfLesson(id, lab, await loadLesson(id), first);
}

/**
 * The baseline run is paused where the first lesson step starts, so that a reader who goes on from its link gets the
 * numbers of the story.
 */
export async function* runsOfLesson(
  id: string,
  lab: Lab,
  lesson: Lesson | null,
  first = 0,
): AsyncGenerator<StepRun> {
  const { scenario, invariants } = lab;
  const press = ownPress(lab);
  const pressUs = Math.round(press.atSec * US_PER_S);
  const setup = { scenario, invariants, seed: press.seed };
  const opening = lesson?.picture?.opening ?? lab.opening;
  const pasts = new Map<string, Session>();
  /** All runs with the same knobs share the time before the press. */
  const pastWith = (knobs: KnobValues): Session => {
    const key = JSON.stringify(knobs);
    const past = pasts.get(key) ?? runTo({ ...setup, knobs }, [], pressUs);
    if (!pasts.has(key)) past.saveCheckpoint();
    pasts.set(key, past);
    return past;
  };
  const baseline = first === 0 && pastWith(lesson?.opening ?? {});
  const invitation = lesson ? lesson.invitation : lab.invitation;
  if (baseline)
    yield {
      title: 'Before the fault',
      setup: invitation?.is ?? labEntries.find((one) => one.id === id)?.summary,
      says: lesson
        ? 'This is the system before step 1. Every step starts from this time.'
        : 'Nothing is broken yet.',
      href: await linkTo(id, baseline, lesson ? { beat: 0 } : {}),
      lab: { ...lab, opening },
      session: baseline,
      of: { lesson, staged: null },
    };
  if (!lesson) return;
  for (const [index, lessonStep] of lessonStepsOf(lesson).entries()) {
    if (index + 1 < first) continue;
    const [ask, past] = [{ lesson, index, press }, pastWith(lessonStep.now.knobs)];
    createStepRunner(pastWith(lessonStep.before.knobs), ask, () => undefined)('before');
    const staged = stageLessonStep(past, ask, () => undefined);
    const line = lessonStepSentence(lesson, staged, staged.toldUs);
    if (!staged.held || !line)
      throw new Error(
        `The run does not bear out the step “${lessonStep.button}” of src/labs/${id}/lesson.ts, with seed ${press.seed} and the press at ${press.atSec} s.`,
      );
    // Cards read the recent trace, which a run lacks that begins at a checkpoint.
    const session = runTo(past.spec, staged.now.inputs, staged.toldUs);
    yield {
      title: lessonStep.button,
      setup: withKeyNames(setupOf(lesson, staged), lab.names?.keys),
      says: withKeyNames(textOf(line.parts), lab.names?.keys),
      href: await linkTo(id, session, { beat: index + 1, pressUs }),
      lab: { ...lab, opening: lessonStep.words?.picture?.opening ?? opening },
      session,
      of: { lesson, staged },
    };
  }
}

/** The narration at the start of a lesson step, without its sentences that count: their numbers are still zero. */
function setupOf(lesson: Lesson, staged: StagedLessonStep): string {
  const parts = lessonStepSentence(lesson, staged, staged.now.atUs)?.parts ?? [];
  const count = '{#}';
  return textOf(parts.map((part) => (part.mark === undefined ? part : { text: count })))
    .split(/(?<=\.) /)
    .filter((sentence) => !sentence.includes(count))
    .join(' ');
}

/** A link cannot name a stop of a guide, so it opens the run at the moment of the stop. */
export async function* runsOfStops(id: string, lab: Lab, guide: Guide, first = 0): AsyncGenerator<StepRun> {
  for (const [index, stop] of guide.stops.entries()) {
    if (index < first) continue;
    const { inputs, ...setup } = stopSetup(lab, guide, index);
    const session = runTo(setup, inputs, stopUs(stop));
    if (!(stop.shows ?? []).every((fact) => factHolds(session, fact)))
      throw new Error(`The run does not bear out slide ${index + 1} of src/labs/${id}/guide.ts.`);
    const asked = index > 0 ? guide.stops[index - 1].question : undefined;
    yield {
      title: stop.clock ?? '',
      says: stop.caption,
      answer: asked?.answers.find(({ when }) => when.every((fact) => factHolds(session, fact)))?.text,
      href: await linkTo(id, session),
      lab: { ...lab, opening: stop.look?.picture ?? lab.opening },
      session,
      of: { guide, index },
    };
  }
}

export function runTo(setup: Omit<RunSpec, 'log'>, inputs: readonly Input[], us: number): Session {
  const session = new Session(builtIn, { ...setup, log: createLog(inputs) }, { clockMs: () => 0 });
  session.advance(us);
  return session;
}
