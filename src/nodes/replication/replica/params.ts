import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { cvParam, shapeParam } from '../../toolkit/params/distribution';
import { stationParams } from '../../toolkit/params/station';
import { overloadParams } from '../../toolkit/params/overload';

const MANY_MS = { min: 0, max: 600_000, unit: 'ms', logScale: true } as const;

export const replicaParams = {
  group: ref({
    title: 'Group',
    help: 'The group of all replicas of the data. The first member is the primary at the start. Empty means its own group.',
    isOwnGroup: true,
    restarts: true,
  }),
  witness: ref({
    title: 'Witness',
    help: 'The node that grants the lease of the primary. Without a witness, the first primary never changes.',
    restarts: true,
  }),
  waitsFor: choice({
    title: 'Replication mode',
    help: 'Number of replicas that must have a write before it is acknowledged.',
    options: [
      { value: 'none', title: 'async', help: 'asynchronous: acknowledged at once, replicated later' },
      {
        value: 'some',
        title: 'semi-sync',
        help: 'semi-synchronous: the fastest replicas, as many as must acknowledge',
      },
      { value: 'all', title: 'sync', help: 'synchronous: all replicas, including the slowest one' },
    ],
    default: 'none',
  }),
  waitsForCount: int({
    title: 'Required acks',
    help: 'Number of replicas that must have a write.',
    unit: '',
    min: 1,
    max: 100,
    default: 1,
    low: 'without waiting for a replica, replication is asynchronous.',
    when: { param: 'waitsFor', is: ['some'] },
  }),
  confirms: choice({
    title: 'Replicas ack on',
    help: 'What a replica has done when it acknowledges a write.',
    options: [
      {
        value: 'received',
        title: 'received writes',
        help: 'the write is in the log, but readers may not see it yet',
      },
      { value: 'applied', title: 'applied writes', help: 'readers can see the write' },
    ],
    default: 'received',
  }),
  flushMs: real({
    ...MANY_MS,
    title: 'Replica flush time',
    help: 'Time that a replica needs to write received entries to its disk, before it acknowledges them. PostgreSQL and MySQL wait for that.',
    default: 1,
  }),
  hidesWaiting: onOff({
    title: 'Hide unacknowledged writes',
    help: 'On: readers at the primary see a write only when it is acknowledged, as in PostgreSQL. Off: they can read a write that a failover loses.',
    default: true,
    when: { param: 'waitsFor', is: ['some', 'all'] },
  }),
  fallsBackMs: int({
    ...MANY_MS,
    title: 'Fall back to async after',
    help: 'When no replica responds for this time, the primary continues without replicas. 0 never does this.',
    default: 0,
    when: { param: 'waitsFor', is: ['some', 'all'] },
    advice: [{ above: 0, says: 'Writes acknowledged in that time exist on one machine only.' }],
  }),
  shipEveryMs: int({
    ...MANY_MS,
    title: 'Log shipping interval',
    help: 'How often the primary sends new writes to the replicas. 0 sends each write at once.',
    default: 0,
    high: 'a crash of the primary would lose ten minutes of writes.',
  }),
  shipEntries: int({
    title: 'Shipment size',
    help: 'The most log entries that the primary sends to a replica at a time. With the interval, it limits the writes that are replicated per second.',
    unit: 'entries',
    min: 1,
    max: 1_000_000,
    default: 20_000,
    logScale: true,
  }),
  applyTimeMs: real({
    ...MANY_MS,
    title: 'Apply time',
    help: 'Mean time that a replica needs to make one write visible. It applies one write after the other.',
    default: 0.05,
  }),
  applyShape: shapeParam('Apply time distribution', 'exponential'),
  applyCv: cvParam('Apply time variation', 'applyShape'),
  warmUpMs: int({
    ...MANY_MS,
    title: 'Warm-up',
    help: 'Time that a new primary needs before it accepts writes, in addition to applying its log.',
    default: 400,
  }),
  ...stationParams,
  workers: { ...stationParams.workers, default: 4 },
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
  ...overloadParams,
  renewEveryMs: int({
    title: 'Lease renewal interval',
    help: 'How often the primary renews its lease.',
    unit: 'ms',
    min: 10,
    max: 60_000,
    default: 400,
    low: 'the primary would do little else.',
    high: 'most leases would expire before their renewal.',
    logScale: true,
  }),
  outlivesWitness: onOff({
    title: 'Continue without the witness',
    help: 'While the witness is unreachable, the primary keeps its lease as long as all replicas confirm it.',
    default: true,
  }),
  keepsDiverged: onOff({
    title: 'Keep diverged writes',
    help: 'On: a replica with writes that the new primary lacks keeps them, and stops replicating until it is rebuilt. Off: it deletes them.',
    default: false,
  }),
  ignoresLease: onOff({
    title: 'Ignore the lease',
    help: 'A primary still acknowledges writes after its lease has expired.',
    default: false,
    breaks: 'an isolated old primary works alongside the new one, and its acknowledged writes are lost',
  }),
};
