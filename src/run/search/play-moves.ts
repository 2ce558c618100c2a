/**
 * Injects targeted faults into a running cluster. A seed yields moves, such as "partition the next leader", whose time
 * and nodes depend on what the run does. Each is resolved to an ordinary input during the run, and those inputs alone
 * reproduce it.
 */
import type { Input } from '../../kernel/shared/input';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_MS } from '../../kernel/shared/time';
import type { Aim } from '../../scenario/lab/outcome';
import type { Move } from './move-generator';
import { ClusterObserver } from './cluster-observer';

/** A delayed message arrives at most this long after the last fault, so that the nodes have time to recover. */
const MAX_LATE_ARRIVAL_US = 1_000 * US_PER_MS;
/** The maximum forward clock skew. The clock jumps back when the fault ends, and code that waits on it must recover. */
const MAX_FORWARD_SKEW_US = 1_000 * US_PER_MS;

/** Runs up to the last move, or until an invariant is violated. @returns the inputs that were injected */
export function playMoves(sim: Simulation, aim: Aim, moves: readonly Move[]): Input[] {
  const observer = new ClusterObserver(sim, aim);
  const inputs: Input[] = [];
  let order = aim.nodes;
  for (const move of moves) {
    const { cue, at, action } = move;
    observer.advanceBy((move.restMs ?? 0) * US_PER_MS);
    const cuedNodes = cue
      ? observer.waitFor(cue, at === 'same' && cue !== 'leader' ? order[0] : undefined)
      : [];
    observer.advanceBy(move.afterMs * US_PER_MS);
    const atUs = observer.nowUs;
    if (observer.isOver) break;
    if (at !== 'same') {
      const first = cuedNodes.length > 0 ? cuedNodes : [observer.leader ?? move.order[0]];
      order = [...new Set([...(at === 'cued' ? first : []), ...move.order])];
    }
    const untilUs = Math.min(aim.untilUs, atUs + move.forMs * US_PER_MS);
    const target = move.target.replace(/\$(\d+)/g, (_, index: string) => order[Number(index)]);
    let { args } = move;
    if (action === 'latency') args = [Math.min(args[0], aim.untilUs + MAX_LATE_ARRIVAL_US - untilUs)];
    if (action === 'skew') args = [skewOf(move, target, observer)];
    inputs.push({ id: `f${inputs.length + 1}`, atUs, untilUs, action, target, args, muted: false });
    sim.setInputs(inputs);
  }
  sim.onSend = null;
  return inputs;
}

/** The clock offset for a skew move, clamped so that no clock shows a time before 0. */
function skewOf({ args, repeatsClock, at }: Move, node: string, observer: ClusterObserver): number {
  const clamp = (us: number): number => Math.min(MAX_FORWARD_SKEW_US, Math.max(-observer.clockOf(node), us));
  const requests = observer.requests.filter((one) => at !== 'same' || one.node === node).slice(-2);
  const [before, now] = requests;
  if (!repeatsClock || requests.length < 2 || now.node !== node) return clamp(args[0]);
  const us = clamp(before.clockUs - now.clockUs);
  now.clockUs += us;
  return us;
}
