import { diskOf } from '../../../kernel/index';
import { withDisplay, type DowntimeContext } from '../../display/index';
import { inspectLease, leaseMachines } from '../leasing';
import { LOCK_SERVICE } from '../kinds';
import { whyClientWaits } from '../waits';
import { summary } from './summary';
import type { LockClientState } from './state';
import { kind } from './index';

/** The stall behind a holder that cannot release its lock. An owner is a client's id, `#`, and a number. */
function whileGone({ gone, nodes }: DowntimeContext): string | null {
  // A server that is down does not delete the locks that expire.
  const locks = nodes
    .filter(({ up }) => up)
    .flatMap((node) => [...(diskOf(node, LOCK_SERVICE)?.locks.values() ?? [])]);
  if (locks.some(({ owner }) => owner.startsWith(`${gone.id}#`)))
    return 'it still holds the lock, so the others wait until its lease expires';
  const isRestUp = nodes.every((node) => node.up || node.id === gone.id);
  const hasOthers = nodes.some(({ id, kind }) => kind === gone.kind && id !== gone.id);
  return isRestUp && hasOthers ? 'it does not hold the lock, so it blocks no other client' : null;
}

export const displayed = withDisplay(kind, {
  glyph: 'clients',
  narration: { whyWaiting: whyClientWaits, whileGone },
  summary,
  machines: ({ leasing }: LockClientState) => leaseMachines(leasing),
  inspect: ({ leasing, phase, read, done }: LockClientState, _params, clockUs) => ({
    updatesDone: done,
    phase,
    read: read === null ? null : { ...read },
    lock: inspectLease(leasing, clockUs),
  }),
  steps: {
    events: {
      next: '{me} is ready for its next update',
      update: '{me} has computed its update',
      wakes: '{me} wakes up from its pause',
      'gives up': '{me} has waited too long for the lock',
    },
  },
});
