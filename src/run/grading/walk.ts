/**
 * Runs a guide headlessly, slide by slide (`stops`), and finds the correct answers to its questions. The work is
 * written as generators, so that a worker can handle messages between slices.
 */
import type { Catalogue } from '../../scenario/catalogue';
import { US_PER_S } from '../../kernel/time';
import { stopSetup, stopUs, type Guide } from '../../scenario/guide';
import type { KnobValues } from '../../scenario/build';
import { ENDING, type GuideLab, type Rights } from '../../scenario/guide-goal';
import { holds } from './facts';
import { createLog } from '../history/log';
import { Session } from '../session';

/** A computation that yields every few thousand events. */
export type Steps<T> = Generator<void, T>;

/** Session options for headless runs. With a frozen clock, the session takes no further checkpoints. */
const UNSEEN = { clockMs: () => 0, recorded: false };

/** Runs a computation to its end without pausing. */
export function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/**
 * Creates the session that leads to a slide, at time 0 and without the inputs that come after the slide.
 * @throws ScenarioProblem when a knob is invalid
 */
export function runTo(
  catalogue: Catalogue,
  lab: GuideLab,
  guide: Guide,
  index: number,
  turned: KnobValues = {},
): Session {
  const { inputs, knobs, ...setup } = stopSetup(lab, guide, index);
  const log = createLog(inputs.filter(({ atUs }) => atUs <= stopUs(guide.stops[index])));
  return new Session(catalogue, { ...setup, knobs: { ...knobs, ...turned }, log }, UNSEEN);
}

/** Advances to a time, yielding after each slice. @returns false when the run exceeds `maxEvents` first */
export function* advance(session: Session, us: number, mostEvents = Infinity): Steps<boolean> {
  while (!session.advance(us, 0)) {
    if (session.sim.world.events > mostEvents) return false;
    yield;
  }
  return true;
}

/** Runs to each slide of a guide in turn, and calls `visit` there. */
export function* walk(
  catalogue: Catalogue,
  lab: GuideLab,
  guide: Guide,
  at: (session: Session, index: number) => void,
): Steps<void> {
  const { stops } = guide;
  let session: Session | null = null;
  for (const [index, stop] of stops.entries()) {
    if (!session || stop.run) {
      const next = stops.findIndex(({ run }, i) => i > index && run !== undefined);
      session = runTo(catalogue, lab, guide, (next < 0 ? stops.length : next) - 1);
    }
    yield* advance(session, stopUs(stop));
    at(session, index);
  }
}

/**
 * The indices of the correct answers for each slide with a question. The key `ENDING` has the on-call actions that end
 * the outage.
 * @throws Error when the run lacks what a fact names
 */
export function* rightsOf(catalogue: Catalogue, lab: GuideLab, guide: Guide): Steps<Rights> {
  const rights: Record<number, number[]> = {};
  if (guide.stops.every(({ question }) => !question)) return rights;
  yield* walk(catalogue, lab, guide, (session, index) => {
    const asked = index > 0 && !guide.stops[index].run ? guide.stops[index - 1].question : undefined;
    if (asked)
      rights[index - 1] = asked.answers.flatMap(({ when }, i) =>
        when.every((fact) => holds(session, fact)) ? [i] : [],
      );
  });
  for (const [index, { onCall }] of guide.stops.entries()) {
    if (!onCall) continue;
    rights[ENDING] = [];
    for (const [i, act] of onCall.acts.entries()) {
      const { inputs, ...setup } = stopSetup(lab, guide, index, act);
      const session = new Session(catalogue, { ...setup, log: createLog(inputs) }, UNSEEN);
      yield* advance(session, Math.round(onCall.untilSec * US_PER_S));
      if (onCall.over.every((fact) => holds(session, fact))) rights[ENDING].push(i);
    }
  }
  return rights;
}
