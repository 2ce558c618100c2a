/** The detail view of a lock client: when it believes that it holds the lock, and when it is paused. */
import { stateOf, type Timer } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import type { Lease, LeaseNote } from '../../display/details/lease';
import { NO_NUMBER } from '../../display/details/log';
import { entriesOf } from '../../display/details/own-entries';
import { lasting } from '../../wording/phrases';
import { LOCK_CLIENT } from '../kinds';
import { beliefsOf, forEach, leaseOf } from '../timeline';
import type { LockClientState } from './state';

const WORDS = {
  holds: ['“I hold the lock”', '“mine”'],
  stale: ['“I still hold the lock”', '“I still hold it”', '“still mine”', '“mine”'],
  past: ['“I hold the lock”'],
};

/** The last long pause. It begins when the work of an update ends. */
function pauseOf({ node, recent, nowUs }: Watched, isStalled: boolean): LeaseNote | undefined {
  let [workedUs, pause] = [recent().at(0)?.atUs ?? 0, [] as number[]];
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    if (kind === 'work') workedUs = atUs;
    else if (kind === 'timer' && (subject as Timer).name === 'wakes') pause = [workedUs, atUs];
  }
  if (isStalled) pause = [workedUs, nowUs];
  if (pause.length === 0) return undefined;
  const [fromUs, untilUs] = pause;
  const paused = `paused for ${lasting(untilUs - fromUs)}`;
  const says = [`${paused}, ${isStalled ? 'and does not know it' : 'then wakes up and writes'}`, paused];
  return { fromUs, untilUs, says, is: 'fault' };
}

function lease(seen: Watched): Lease {
  const state = stateOf(seen.node, LOCK_CLIENT);
  return leaseOf(seen, {
    ...beliefsOf(seen, state?.leasing.lease ?? null, WORDS),
    note: pauseOf(seen, state?.phase === 'stalled'),
    ...(state?.phase === 'locking' && { idle: 'waits for the lock' }),
    ...(state?.phase === 'resting' && { idle: 'idle' }),
  });
}

export const detail = defineDetail<LockClientState, unknown>({
  kind: LOCK_CLIENT,
  head: ({ members }) => ({
    setting: `what ${members.length > 1 ? 'each' : 'it'} believes`,
    said: NO_NUMBER,
  }),
  lasting: { lease: (seen) => forEach(seen, lease) },
});
