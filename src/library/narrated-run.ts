/** One run, with the narration that the page shows at its end. */
import { US_PER_S } from '../kernel/shared/time';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { Sweeper, type SweepRunResult } from '../run/sweep/sweep';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import { summarise } from '../run/metrics/view';
import type { Catalogue } from '../scenario/model/catalogue';
import type { SignalScope } from '../scenario/lab/signals';

/** The narration replays the moment of the first fault. A few checkpoints shorten that way. */
const CHECKPOINT_BYTES = 4 * 2 ** 20;
/** Checkpoints are taken by a clock that runs so much slower than the real one, and so they are rare. */
const RARER = 100;
/** The trace is emptied after each step of this length. */
const STEP_US = 5 * US_PER_S;

/**
 * Makes the first run of a plan. Its line is null when no input has happened.
 * @param events where a recording stands among the events of its last microsecond
 */
export function narratedRun(
  catalogue: Catalogue,
  plan: SweepPlan,
  events: number,
  scope: SignalScope,
): SweepRunResult & { told: string | null } {
  // Without an input there is nothing to tell, so the run stores no past.
  const hasInputs = plan.inputs.length > 0;
  if (!hasInputs && events === Infinity) return { ...new Sweeper(catalogue, plan).run(0), told: null };
  const { untilUs } = plan;
  const session = lightSession(catalogue, plan);
  if (events === Infinity) advanceLightly(session, untilUs);
  else advanceWithin(session, untilUs, events);
  const narration = hasInputs ? narrate(session, { scope, step: null }) : null;
  const { model, sim, spec } = session;
  return {
    summary: summarise({ model, sim, spec, playheadUs: untilUs }, plan.lab, plan.inputWords),
    refusals: session.refusals.take().map(({ sentence }) => sentence),
    told: narration && textOf(narration.parts),
  };
}

/** The first run of a plan, with few checkpoints. */
export function lightSession(catalogue: Catalogue, plan: SweepPlan): Session {
  const { scenario, knobs, invariants, seeds, inputs } = plan;
  return new Session(
    catalogue,
    { scenario, knobs, invariants, seed: seeds[0], log: createLog(inputs) },
    { clockMs: () => performance.now() / RARER, budgetBytes: () => CHECKPOINT_BYTES },
  );
}

/** The narration needs only the marks of the trace. Its other entries would keep old messages in memory. */
export function advanceLightly(session: Session, untilUs: number): void {
  while (session.playheadUs < untilUs) {
    session.advance(Math.min(untilUs, session.playheadUs + STEP_US));
    session.recorder?.subjects.fill(null);
  }
}

/** A recording may stand between two events of the same time. A number outside them was counted in another run. */
function advanceWithin(session: Session, untilUs: number, events: number): void {
  advanceLightly(session, untilUs - 1);
  const isThere = (): boolean => session.sim.world.events === events;
  if (session.sim.world.events < events) while (session.stepUntil(isThere, untilUs) === 'going');
  if (!isThere() || session.playheadUs < untilUs || session.sim.nextUs() > untilUs) session.advance(untilUs);
}
