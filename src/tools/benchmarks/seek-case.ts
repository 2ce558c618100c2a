/** Jumps in a long run: the slowest jump to any earlier moment, in milliseconds. */
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { loadLab } from '../../labs/index';
import { builtIn } from '../../scenario/model/parts';
import { check, sized } from './measure';

const EVENTS = 1_000_000;
const SEEKS = 200;

/** Runs a million events of the load-balancing lab and jumps to many moments. @returns the slowest jump, in ms */
export async function slowestSeek(): Promise<number> {
  const lab = await loadLab('load-balancing');
  if (!lab) throw new Error('The load-balancing lab is missing.');
  const { scenario } = lab;
  const spec = {
    scenario,
    knobs: { 'clients.ratePerSec': 45 },
    seed: 7,
    invariants: lab.invariants,
    log: createLog(),
  };
  const session = new Session(builtIn, spec, { clockMs: () => performance.now() });
  while (session.sim.world.events < sized(EVENTS)) session.advance(session.playheadUs + 10_000_000);
  return slowestJump(session);
}

/** @param look what is done after each jump, and timed with it */
export function slowestJump(session: Session, look?: () => void): number {
  const { events } = session.sim.world;
  let slowest = 0;
  for (let i = 0; i < sized(SEEKS); i++) {
    // A low-discrepancy sequence, which covers the whole run evenly.
    const target = Math.floor(((i * 0.6180339887) % 1) * events);
    const started = performance.now();
    session.seekEvent(target);
    look?.();
    slowest = Math.max(slowest, performance.now() - started);
    check(session.sim.world.events === target, 'A jump has missed its event.');
  }
  return slowest;
}
