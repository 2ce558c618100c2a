/** The detail view of a lock service: who has held the lock, and who holds it until when. */
import { majorityOf } from '../../../patterns/lease/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import type { Lease, LeaseSpan } from '../../display/details/lease';
import { NO_NUMBER } from '../../display/details/log';
import { areConnected } from '../../display/details/reach';
import { roughly } from '../../display/details/times';
import { LEASE_CANDIDATE, LOCK_SERVICE } from '../kinds';
import {
  asksSeveralServers,
  casesFromUs,
  forEach,
  grantedBy,
  holdersIn,
  leaseOf,
  showsTokens,
  type Granted,
} from '../timeline';
import type { LockServiceState } from './state';

function nounOf(seen: Watched): string {
  return holdersIn(seen).some(({ kind }) => kind === LEASE_CANDIDATE) ? 'lease' : 'lock';
}

function lease(seen: Watched): Lease {
  const { node, world, nowUs } = seen;
  const [all, noun] = [grantedBy(node, seen), asksSeveralServers(seen) ? 'grant' : nounOf(seen)];
  const hasRunOut = ({ isCut, untilUs }: Granted): boolean => !isCut && untilUs <= nowUs;
  const spans = all.map((one): LeaseSpan => {
    const { holder, token, fromUs, untilUs, isRenewed } = one;
    const left = roughly(Math.max(0, untilUs - nowUs));
    const renews = isRenewed && untilUs > nowUs && areConnected(world, holder, node.id);
    return {
      token,
      fromUs,
      untilUs,
      says: [
        ...(renews ? [`${holder} holds the ${noun}, and renews it`] : []),
        `${holder} holds the ${noun}`,
        holder,
      ],
      ahead:
        node.up || seen.members.length < 2
          ? [`${holder}: ${left} left`, `${holder}: ${left}`, left]
          : ['is down', 'down'],
      ...(hasRunOut(one) && { end: 'expired' }),
    };
  });
  const first = all.find((one) => hasRunOut(one) && one.untilUs > casesFromUs(seen));
  // The expiry of one grant among several does not end the lock.
  const followed = first && noun !== 'grant' ? { atUs: first.untilUs, untilUs: first.untilUs } : undefined;
  return leaseOf(seen, { side: 'truth', spans, idle: 'nobody holds it', followed });
}

function settingOf(seen: Watched): string {
  const { length } = seen.members;
  if (length > 1) return `a holder needs ${majorityOf(length)} of ${length} grants`;
  if (asksSeveralServers(seen)) return 'whom this server has granted it';
  return showsTokens(seen) ? 'who really holds it, and with which token' : 'who really holds the lease';
}

export const detail = defineDetail<LockServiceState, unknown>({
  kind: LOCK_SERVICE,
  head: (seen) => ({
    ...(seen.members.length < 2 && { noun: nounOf(seen) === 'lock' ? 'lock server' : 'lease' }),
    setting: settingOf(seen),
    said: NO_NUMBER,
  }),
  lasting: { lease: (seen) => forEach(seen, lease) },
});
