import type { Claims, RunView } from '../../scenario/lab/types';
import { seconds } from '../claim-words';
import { LIMITS } from './experiments';

const STAGES = ['reader', 'parser', 'writer'];

/** Items lost in any stage because a buffer was full. */
function lost(run: RunView, how: 'dropped' | 'refused'): number {
  return STAGES.reduce((sum, id) => sum + run.count(`${id}.${how}`), 0);
}

function ageSec(run: RunView, fromSec: number, toSec: number): number {
  return run.mean('writer.ageMs', fromSec, toSec) / 1000;
}

const finished = (run: RunView): number => run.count('writer.finished');
const restarts = (run: RunView): number => run.count('writer.restarts');

export const claims: Claims = {
  'without-bound': (run, other) => {
    const [early, late] = [ageSec(run, 14, 16), ageSec(run, 28, 30)];
    const oldest = other.quantile('writer.ageMs', 1) / 1000;
    const perSec = (late - early) / 14;
    return {
      held:
        Math.abs(perSec - LIMITS.latencyGrowthSec) < 0.03 &&
        Math.abs(late - LIMITS.unboundedLatencySec) < 1 &&
        oldest < LIMITS.boundedLatencySec,
      says: `Latency grew by ${perSec.toFixed(2)} s every second, to ${seconds(late)} at the end. With bounded buffers it never exceeded ${seconds(oldest)}.`,
    };
  },
  'out-of-memory': (run, other) => {
    const firstBackSec = [11, 12, 13].find((sec) => run.count('writer.restarts', 0, sec) > 0) ?? -1;
    return {
      held: firstBackSec === 13 && restarts(run) >= 3 && restarts(other) === 0,
      says: `The writer restarted ${restarts(run)} times, the first time in second ${firstBackSec}; with bounded buffers ${restarts(other)} times.`,
    };
  },
  spike: (run, other) => {
    const [gone, none] = [run, other].map((view) => view.count('reader.taken') - finished(view));
    const waiting = run.mean('writer.buffered', 45, 50);
    return {
      held:
        restarts(run) === 1 &&
        restarts(other) === 0 &&
        gone > LIMITS.lostItems &&
        none === 0 &&
        waiting === 0,
      says: `${restarts(run)} crash, ${gone} items lost, and ${waiting.toFixed(0)} queued at the end; with bounded buffers ${none} items lost.`,
    };
  },
  'hundred-items': (run, other) => {
    const lastSec = run.lastSec('writer.finished');
    const silent = lost(other, 'dropped');
    return {
      held:
        finished(run) === 100 &&
        Math.abs(lastSec - 20.3) < 0.5 &&
        finished(other) < 50 &&
        silent === 100 - finished(other),
      says: `${finished(run)} items were finished, the last after ${seconds(lastSec)}. With drop newest ${finished(other)} were finished and ${silent} dropped.`,
    };
  },
  'which-to-drop': (run, other) => {
    const [own, instead] = [run, other].map((view) => ageSec(view, 40, 60));
    const [share, otherShare] = [run, other].map(
      (view) => view.rate('writer.dropped', 20, 60) / view.rate('writer.worked', 20, 60),
    );
    return {
      // A third of all items is half the number of finished items.
      held: instead - own > 1 && Math.abs(share - 0.5) < 0.05 && Math.abs(otherShare - 0.5) < 0.05,
      says: `Finished items were ${seconds(own)} old instead of ${seconds(instead)}. For each finished item ${share.toFixed(2)} were dropped, and ${otherShare.toFixed(2)}.`,
    };
  },
  'to-the-edge': (run, other) => {
    const givenUp = run.count('clients.requests.timedOut');
    const answerMs = other.quantile('responseTimeMs', 1);
    const [own, instead] = [run, other].map((view) => view.rate('writer.finished', 10, 40));
    const refused = other.count('clients.requests.rejected');
    return {
      held:
        givenUp > LIMITS.timedOutClients &&
        answerMs < 2000 &&
        other.count('clients.requests.timedOut') === 0 &&
        Math.abs(own - instead) < 1,
      says: `${givenUp} clients timed out. With shedding ${refused} were rejected, and all got a response within ${answerMs.toFixed(0)} ms. The writer finished ${own.toFixed(1)} and ${instead.toFixed(1)} items/s.`,
    };
  },
  'wasted-work': (run, other) => {
    const share = run.count('parser.refusedDownstream', 10, 40) / run.count('parser.worked', 10, 40);
    const [, none] = [run, other].map((view) => view.count('parser.refusedDownstream'));
    return {
      held: Math.abs(share - LIMITS.wastedShare) < 0.04 && none === 0,
      says: `${(share * 100).toFixed(0)} % of the parser’s items were rejected later; with rejection at the first stage, ${none} items.`,
    };
  },
  'round-trip': (run, other) => {
    const [own, more] = [run, other].map((view) => view.rate('writer.finished', 10, 60));
    const busy = run.mean('writer.busyWorkers', 10, 60) / 2;
    return {
      held:
        Math.abs(own - LIMITS.fewCreditsPerSec) < 0.2 &&
        Math.abs(more - LIMITS.manyCreditsPerSec) < 0.3 &&
        Math.abs(busy - LIMITS.busyShare) < 0.05,
      says: `The writer finished ${own.toFixed(1)} items per second and was busy ${(busy * 100).toFixed(0)} % of the time. With 20 credits it finished ${more.toFixed(1)}.`,
    };
  },
  'ignores-demand': (run, other) => {
    const [inVain, none] = [run, other].map((view) => view.count('parser.refusedDownstream'));
    const [own, heeds] = [run, other].map((view) => view.held('no-more-than-requested'));
    return {
      held: !own && heeds && inVain > LIMITS.rejectedItems && none === 0,
      says: `${inVain} items were rejected after the parser had processed them; with demand respected, ${none}.`,
    };
  },
  'forgets-requested': (run, other) => {
    const [own, counts] = [run, other].map((view) => view.mean('writer.buffered', 14.5, 15));
    const held = !run.held('bounded-buffer') && other.held('bounded-buffer');
    return {
      held: held && own > LIMITS.floodedItems && counts <= LIMITS.queuedItems,
      says: `${own.toFixed(0)} items were queued for ten slots; with a correct count, ${counts.toFixed(1)}.`,
    };
  },
};
