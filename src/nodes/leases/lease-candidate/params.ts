import { onOff, real, ref } from '../../../kernel/index';
import { leaseParams } from '../lease-params';

const { locks, ttlMs, trustMs, renewMs, retryMs, lockTimeoutMs } = leaseParams;

export const candidateParams = {
  locks: { ...locks, title: 'Lease store', help: 'The node that stores the lease.' },
  ttlMs: {
    ...ttlMs,
    title: 'Lease TTL',
    help: 'After this time without a renewal, another node can become leader. If too short, a slow leader loses its lease; if too long, there is no leader for long after a crash.',
    default: 5000,
  },
  trustMs: {
    ...trustMs,
    title: 'Renew deadline',
    help: 'A leader steps down when its last renewal is this old by its own clock. The rest of the lease is a margin for clock errors.',
    default: 4000,
    atMost: { param: 'ttlMs', why: 'it would still be leader after its lease has expired' },
  },
  renewMs: {
    ...renewMs,
    help: 'Time from one renewal to the next. If too long, one lost message can end the leadership.',
    default: 2000,
    when: undefined,
  },
  retryMs: {
    ...retryMs,
    title: 'Retry interval',
    help: 'Time between two attempts to acquire the lease while another node holds it. If too short, the store gets many requests; if too long, there is no leader for longer.',
    default: 1000,
  },
  lockTimeoutMs: {
    ...lockTimeoutMs,
    title: 'Store timeout',
    help: 'How long the node waits for a response from the lease store.',
  },
  storage: ref({ title: 'Storage', help: 'The storage on which the leader runs its jobs.', restarts: true }),
  everyMs: real({
    title: 'Job interval',
    help: 'Time from one job of the leader to the next.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 200,
    low: 'the storage would do nothing else.',
    logScale: true,
  }),
  storageTimeoutMs: real({
    title: 'Storage timeout',
    help: 'How long the leader waits for the response to a job.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 1000,
    logScale: true,
  }),
  ignoresClock: onOff({
    title: 'Ignore lease expiry',
    help:
      'On: the leader ignores its clock, and does not step down when it cannot renew its lease. It waits ' +
      'until the store says that another node is leader.',
    default: false,
    breaks: 'two nodes are leader while the old leader cannot reach the store',
  }),
};
