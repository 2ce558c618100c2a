/** Runs a copy of a session ahead, with or without further user actions. The session itself does not change. */
import { Simulation } from '../../kernel/simulation';
import { copyWorld } from '../../kernel/world';
import { logWithAction } from '../history/action';
import { currentBranch } from '../shared/log';
import type { ActionRequest, Session } from '../session';
import type { ReplayableRun } from './exact-count';

const SLICE_EVENTS = 500;

export function beginForecast(session: Session, actions: readonly ActionRequest[]): ReplayableRun {
  const { model, playheadUs } = session;
  const branch = currentBranch(
    actions.reduce((log, action) => logWithAction({ model, playheadUs, log }, action).log, session.log),
  );
  const sim = new Simulation(model, { world: copyWorld(session.sim.world), without: ['hash'] });
  sim.setInputs(branch.inputs);
  return { model, sim, playheadUs, branch, kept: session.kept.filter(({ nowUs }) => nowUs <= playheadUs) };
}

/** Continues towards a time, in slices, until `hasTime` returns false. */
export function advanceForecast(run: ReplayableRun, untilUs: number, hasTime: () => boolean): void {
  while (run.playheadUs < untilUs) {
    const isReached = run.sim.advance(untilUs, SLICE_EVENTS) < SLICE_EVENTS;
    run.playheadUs = isReached ? untilUs : run.sim.world.nowUs;
    if (!hasTime()) return;
  }
}
