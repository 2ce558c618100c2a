import type { Claims, RunView } from '../../scenario/types';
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
    says: `The fence refused ${run.count('storage.fencedOff')} request, and ${counted(lost(run), 'update')} got lost; without it, ${counted(lost(other), 'update')}.`,
  }),
  dies: (run, other) => {
    const [after, never] = [run, other].map((view) => done(view, 12, view.untilSec));
    return {
      held: after > 10 && never === 0 && run.held('locks-come-free') && !other.held('locks-come-free'),
      says: `From 12 s on ${counted(after, 'update')} were done; with a lock that never expires, ${counted(never, 'update')}.`,
    };
  },
  blind: (run, other) => ({
    held: !run.held('one-lease-holder') && other.held('one-lease-holder'),
    says: `Without a check of the owner there were ${holders(run)}; with one, ${holders(other)}.`,
  }),
  reads: (run, other) => ({
    held: lost(run) > 0 && lost(other) === 0,
    says: `${counted(lost(run), 'update')} got lost when only writes raised the token, and ${counted(lost(other), 'update')} when reads did too.`,
  }),
  clock: (run, other) => ({
    held: lost(run) > 0 && lost(other) === 0,
    says: `${counted(lost(run), 'update')} got lost although clients checked their clock; with a fence, ${counted(lost(other), 'update')}.`,
  }),
  'long-work': (run, other) => ({
    held: done(run) < done(other) / 10,
    says: `${counted(done(run), 'update')} were done without renewal, and ${counted(done(other), 'update')} with it.`,
  }),
  forgets: (run, other) => {
    const [out, kept] = [run, other].map((view) => view.count('storage.fencedOff'));
    return {
      held: !run.held('one-lease-holder') && other.held('one-lease-holder') && out > 2 && kept === 0,
      says: `Without a disk there were ${holders(run)}, and the storage refused ${out} requests; with one, ${holders(other)}, and it refused ${kept}.`,
    };
  },
  five: (run, other) => {
    const [five, one] = [run, other].map((view) => done(view, 7, 15));
    return {
      held: five > 8 && one === 0,
      says: `While the server was down ${counted(five, 'update')} were done with five servers, and ${counted(one, 'update')} with one.`,
    };
  },
  jump: (run) => ({
    held: !run.held('one-lease-holder') && lost(run) > 0,
    says: `There were ${holders(run)}, and ${counted(lost(run), 'update')} got lost.`,
  }),
};
