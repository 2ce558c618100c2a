import type { Claims, RunView } from '../../scenario/lab/types';
import { counted } from '../claim-words';

function lost(run: RunView): number {
  return run.count('storage.updatesLost');
}

function done(run: RunView, fromSec?: number, toSec?: number): number {
  return run.count('storage.writes', fromSec, toSec);
}

const holders = (run: RunView): string =>
  run.held('one-lease-holder') ? 'never two holders at once' : 'two holders at once';

export const claims: Claims = {
  pause: (run, other) => ({
    held: lost(run) === 0 && lost(other) > 0 && run.count('storage.fencedOff') > 0,
    says: `Fencing rejected ${run.count('storage.fencedOff')} request, and ${counted(lost(run), 'update')} were lost; without it, ${counted(lost(other), 'update')}.`,
  }),
  dies: (run, other) => {
    const [after, never] = [run, other].map((view) => done(view, 12, view.untilSec));
    const hadLock = run.mean('c1.holding', 6.3, 6.4) === 1;
    return {
      held:
        hadLock && after > 10 && never === 0 && run.held('locks-come-free') && !other.held('locks-come-free'),
      says: `Client c1 ${hadLock ? 'had' : 'did not have'} the lock just before 6.5 s. From 12 s on ${counted(after, 'update')} completed; with a lock that never expires, ${counted(never, 'update')}.`,
    };
  },
  blind: (run, other) => ({
    held: !run.held('one-lease-holder') && other.held('one-lease-holder'),
    says: `Without an owner check there were ${holders(run)}; with one, ${holders(other)}.`,
  }),
  reads: (run, other) => ({
    held: lost(run) > 0 && lost(other) === 0,
    says: `${counted(lost(run), 'update')} were lost when only writes raised the token, and ${counted(lost(other), 'update')} when reads did too.`,
  }),
  clock: (run, other) => ({
    held: lost(run) > 0 && lost(other) === 0,
    says: `${counted(lost(run), 'update')} were lost although clients checked their clock; with fencing, ${counted(lost(other), 'update')}.`,
  }),
  'long-work': (run, other) => ({
    held: done(run) < done(other) / 10,
    says: `${counted(done(run), 'update')} completed without renewal, and ${counted(done(other), 'update')} with it.`,
  }),
  forgets: (run, other) => {
    const [out, kept] = [run, other].map((view) => view.count('storage.fencedOff'));
    return {
      held: !run.held('one-lease-holder') && other.held('one-lease-holder') && out > 2 && kept === 0,
      says: `Without a disk there were ${holders(run)}, and the storage rejected ${out} requests; with one, ${holders(other)}, and it rejected ${kept}.`,
    };
  },
  five: (run, other) => {
    const [five, one] = [run, other].map((view) => done(view, 7, 15));
    return {
      held: five > 0 && one === 0,
      says: `While the server was down ${counted(five, 'update')} completed with five servers, and ${counted(one, 'update')} with one.`,
    };
  },
  jump: (run) => ({
    held: !run.held('one-lease-holder') && lost(run) > 0,
    says: `There were ${holders(run)}, and ${counted(lost(run), 'update')} were lost.`,
  }),
};
