/**
 * Runs a guide headlessly, slide by slide (`stops`), and finds the correct answers to its questions. The work is
 * written as generators, so that a worker can handle messages between slices.
 */
import type { Catalogue } from '../../scenario/model/catalogue';
import { US_PER_S } from '../../kernel/shared/time';
import { stopSetup, stopUs, type Guide } from '../../scenario/formats/guides/guide';
import type { KnobValues } from '../../scenario/model/build';
import { ENDING, type GuideLab, type Rights } from '../../scenario/formats/guides/guide-goal';
import { factHolds } from './facts';
import { createLog } from '../shared/log';
import { Session } from '../session';

/** A computation that yields every few thousand events. */
export type Resumable<T> = Generator<void, T>;

/** Session options for headless runs. With a frozen clock, the session takes no further checkpoints. */
export const HEADLESS = { clockMs: () => 0, recorded: false };

/** Runs a computation to its end without pausing. */
export function runToCompletion<T>(steps: Resumable<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/**
 * Creates the session that leads to a slide, at time 0 and without the inputs that come after the slide.
 * @throws ScenarioProblem when a knob is invalid
 */
export function createSessionFor(
  catalogue: Catalogue,
  lab: GuideLab,
  guide: Guide,
  index: number,
  overrides: KnobValues = {},
): Session {
  const { inputs, knobs, ...setup } = stopSetup(lab, guide, index);
  const log = createLog(inputs.filter(({ atUs }) => atUs <= stopUs(guide.stops[index])));
  return new Session(catalogue, { ...setup, knobs: { ...knobs, ...overrides }, log }, HEADLESS);
}

/** Advances to a time, yielding after each slice. @returns false when the run exceeds `maxEvents` first */
export function* advanceInSlices(session: Session, us: number, maxEvents = Infinity): Resumable<boolean> {
  while (!session.advance(us, 0)) {
    if (session.sim.world.events > maxEvents) return false;
    yield;
  }
  return true;
}

/** Runs to each slide of a guide in turn, and calls `visit` there. */
export function* visitStops(
  catalogue: Catalogue,
  lab: GuideLab,
  guide: Guide,
  visit: (session: Session, index: number) => void,
): Resumable<void> {
  const { stops } = guide;
  let session: Session | null = null;
  for (const [index, slide] of stops.entries()) {
    if (!session || slide.run) {
      const nextRunIndex = stops.findIndex(({ run }, i) => i > index && run !== undefined);
      session = createSessionFor(catalogue, lab, guide, (nextRunIndex < 0 ? stops.length : nextRunIndex) - 1);
    }
    yield* advanceInSlices(session, stopUs(slide));
    visit(session, index);
  }
}

/**
 * The indices of the correct answers for each slide with a question. The key `ENDING` has the on-call actions that end
 * the outage.
 * @throws Error when the run lacks what a fact names
 */
export function* findCorrectAnswers(catalogue: Catalogue, lab: GuideLab, guide: Guide): Resumable<Rights> {
  const correctAnswers: Record<number, number[]> = {};
  if (guide.stops.every(({ question }) => !question)) return correctAnswers;
  yield* visitStops(catalogue, lab, guide, (session, index) => {
    const question = index > 0 && !guide.stops[index].run ? guide.stops[index - 1].question : undefined;
    if (question)
      correctAnswers[index - 1] = question.answers.flatMap(({ when }, i) =>
        when.every((fact) => factHolds(session, fact)) ? [i] : [],
      );
  });
  for (const [index, { onCall }] of guide.stops.entries()) {
    if (!onCall) continue;
    correctAnswers[ENDING] = [];
    for (const [i, act] of onCall.acts.entries()) {
      const { inputs, ...setup } = stopSetup(lab, guide, index, act);
      const session = new Session(catalogue, { ...setup, log: createLog(inputs) }, HEADLESS);
      yield* advanceInSlices(session, Math.round(onCall.untilSec * US_PER_S));
      if (onCall.over.every((fact) => factHolds(session, fact))) correctAnswers[ENDING].push(i);
    }
  }
  return correctAnswers;
}
