import { stateOf, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { LockTable } from '../../../patterns/lease/index';
import { withDisplay, type DowntimeContext, type NodeSummary } from '../../display/index';
import { busyMeter, waitingCount } from '../../toolkit/station';
import { LEASE_CANDIDATE } from '../kinds';
import type { LockServiceState } from './state';
import { kind, nameOf, type ServiceContext } from './index';

function leaseSummary({ locks }: LockTable, clockUs: number): NodeSummary {
  const lock = [...locks.values()].at(0);
  const leftSec = lock ? Math.max(0, lock.untilUs - clockUs) / US_PER_S : 0;
  return {
    headline: {
      value: leftSec.toFixed(1),
      unit: 's left',
      help: 'time until the lease expires, unless it is renewed',
    },
    chip: lock ? { text: `held by ${nameOf(lock.owner)}`, tone: 'calm' } : { text: 'free', tone: 'warn' },
    meters: [{ label: 'token', text: lock ? String(lock.token) : '–' }],
  };
}

function summary({ durable }: LockServiceState, params: ServiceContext['params']): NodeSummary {
  const held = [...durable.locks.values()];
  const [lock] = held;
  return {
    headline:
      held.length > 1
        ? { value: held.length, unit: 'locks held', help: 'locks held by clients' }
        : {
            value: held.length === 1 ? nameOf(lock.owner) : 'nobody',
            unit: 'has the lock',
            help: 'the client that has the lock',
          },
    chip: held.length === 1 ? { text: `token ${lock.token}`, tone: 'good' } : { text: 'free', tone: 'muted' },
    meters: [
      busyMeter(params.workers),
      { label: 'rejected', text: { metric: 'denied', stat: 'rate' }, unit: '/s' },
    ],
  };
}

function recklessLeader(nodes: DowntimeContext['nodes']): string | undefined {
  return nodes.find(
    (node) =>
      node.params.ignoresClock === true && stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding',
  )?.id;
}

function missed(nodes: DowntimeContext['nodes']): string {
  const leader = recklessLeader(nodes);
  return leader === undefined
    ? 'nobody can acquire or renew the lock, so whoever obeys it stops working'
    : `nobody can renew the lease, but {${leader}} ignores its expiry and stays leader`;
}

function whileGone({ gone, nodes }: DowntimeContext): string | null {
  const leader = recklessLeader(nodes);
  if (leader !== undefined)
    return `nobody can renew the lease, but {${leader}} ignores its expiry and keeps sending writes`;
  return gone.params.showsLease === true ? 'nobody can renew or acquire the lease' : null;
}

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary: (state: LockServiceState, params, _policies, _nodes, clockUs = 0) =>
    params.showsLease ? leaseSummary(state.durable, clockUs) : summary(state, params),
  narration: {
    whileGone,
    missed,
    spare: 'a majority of the lock servers is enough',
  },
  inspect: ({ station, durable }: LockServiceState, _params, clockUs) => ({
    lastToken: durable.lastToken,
    lastGrantAgoMs: Math.round((clockUs - durable.lastGrantUs) / US_PER_MS),
    waiting: waitingCount(station),
    locks: Object.fromEntries(
      [...durable.locks].map(([name, { owner, token, untilUs }]) => [
        name,
        { owner, token, endsInMs: Math.round((untilUs - clockUs) / US_PER_MS) },
      ]),
    ),
  }),
  steps: {
    messages: { acquire: 'request for the lock', renew: 'renewal', unlock: 'release of the lock' },
    events: { 'runs out': '{me} checks whether a lock has expired' },
  },
});
