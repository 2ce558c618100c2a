/** Why a node waits for a lock or a lease. */
import { diskOf, stateOf } from '../../kernel/index';
import type { Wait, WaitContext } from '../display/index';
import { majorityOf } from '../../patterns/lease/index';
import { waitForAbsent, waitForQuorum, type Surroundings } from '../display/waits';
import { LEASE_CANDIDATE, LOCK_CLIENT, LOCK_SERVICE } from './kinds';
import type { CandidateState } from './lease-candidate/state';
import type { LockClientState } from './lock-client/state';

type Params = { readonly locks: string };

/** What keeps the holder of a lock from using and releasing it; null when nothing does. */
function describeHolder({ nodes, reaches }: Surroundings, id: string, server: string): string | null {
  const holder = nodes.find((node) => node.id === id);
  if (!holder?.up) return 'is down';
  if (holder.pauses > 0 || stateOf(holder, LOCK_CLIENT)?.phase === 'stalled') return 'is paused';
  return reaches(server, id) ? null : 'is cut off';
}

export function waitForLock(context: Surroundings, locks: string, noun: 'lock' | 'lease'): Wait | null {
  const members = context.members(locks);
  const needed = majorityOf(members.length);
  const unreached =
    members.length > 1
      ? waitForQuorum(context, { members, needed, noun: 'lock servers', of: 'requests' })
      : waitForAbsent(context, members, {
          reason: 'lockServerAbsent',
          of: 'requests',
          says: `{${context.me.id}} cannot acquire the ${noun} without`,
        });
  if (unreached) return unreached;

  const servers = context.nodes.filter(({ id }) => members.includes(id) && context.reaches(id));
  const blocked = servers.flatMap((server) => {
    const owner = diskOf(server, LOCK_SERVICE)?.locks.values().next().value?.owner;
    const holder = owner?.split('#')[0];
    const trouble = holder === undefined ? null : describeHolder(context, holder, server.id);
    return trouble === null
      ? []
      : `{${holder ?? ''}} ${trouble} but holds the ${noun}, so the others wait until it expires`;
  });
  if (blocked.length === 0 || servers.length - blocked.length >= needed) return null;
  return { reason: 'holderAbsent', of: 'requests', says: blocked[0] };
}

export function whyClientWaits(context: WaitContext<LockClientState, Params>): Wait | null {
  const { phase } = context.state;
  return phase === 'locking' || phase === 'resting'
    ? waitForLock(context, context.params.locks, 'lock')
    : null;
}

/** To wait is the normal state of a candidate, as long as another one leads. */
export function whyCandidateWaits(context: WaitContext<CandidateState, Params>): Wait | null {
  const { locks } = context.params;
  const isLed = context.nodes.some(
    (node) =>
      node.params.locks === locks &&
      node.pauses === 0 &&
      stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding',
  );
  return isLed ? null : waitForLock(context, locks, 'lease');
}
