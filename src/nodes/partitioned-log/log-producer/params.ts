import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { sourceParams } from '../../serving/traffic-source/params';

/** The most batches in flight per partition among which brokers recognise repetitions. */
export const KNOWN_APART = 5;

const { ratePerSec, arrivals, shape, peak, periodSec, keys, keySkew } = sourceParams;

export const producerParams = {
  brokers: ref({
    title: 'Brokers',
    help: 'The group of brokers to which the producer writes.',
    restarts: true,
  }),
  ratePerSec: { ...ratePerSec, help: 'Records produced per second.', when: [] },
  arrivals: { ...arrivals, when: [] },
  shape: { ...shape, when: [] },
  peak,
  periodSec,
  keys: { ...keys, help: 'Number of different record keys.' },
  keySkew,
  acks: choice({
    title: 'Acks',
    help: 'When a record counts as written.',
    options: [
      { value: 'none', title: '0', help: 'as soon as it is sent' },
      { value: 'leader', title: '1', help: 'when the leader has written it' },
      { value: 'all', title: 'all', help: 'when all in-sync replicas have written it' },
    ],
    default: 'all',
    advice: [
      {
        is: ['none', 'leader'],
        when: { param: 'idempotent', is: [true] },
        says: 'Idempotence is off because it needs acks=all.',
      },
    ],
  }),
  byKey: onOff({
    title: 'Partition by key',
    help: 'On: records with the same key go to the same partition. Off: the partitions get records in turn.',
    default: true,
    breaks: 'Records with one key go to different partitions, so their order is lost.',
  }),
  idempotent: onOff({
    title: 'Idempotent',
    help: 'Brokers recognise a duplicate batch and accept batches only in their order.',
    default: true,
    breaks: 'A duplicate batch can be written twice or in the wrong order.',
    when: { param: 'acks', is: ['all'] },
  }),
  inFlight: int({
    title: 'Max in flight',
    help: 'Batches per partition that can be unacknowledged at the same time.',
    unit: 'batches',
    min: 1,
    max: 100,
    default: 5,
    high: 'a broker would have to remember hundreds of batches to recognise duplicate ones.',
    advice: [
      {
        above: KNOWN_APART,
        when: [
          { param: 'acks', is: ['all'] },
          { param: 'idempotent', is: [true] },
        ],
        says: `Idempotence is off because a broker remembers only the last ${KNOWN_APART} batches of a producer.`,
      },
    ],
  }),
  lingerMs: real({
    title: 'Linger',
    help: 'How long a batch waits for more records before it is sent.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 5,
    high: 'records would be old before they are sent.',
  }),
  batchRecords: int({
    title: 'Batch size',
    help: 'Number of records in a full batch. A full batch is sent at once.',
    unit: 'records',
    min: 1,
    max: 100_000,
    default: 500,
    high: 'one batch would occupy the link for seconds.',
    logScale: true,
  }),
  requestTimeoutMs: real({
    title: 'Request timeout',
    help: 'How long the producer waits for a response before it retries a batch.',
    unit: 'ms',
    min: 20,
    max: 600_000,
    default: 30_000,
    low: 'responses would arrive too late, and every batch would be sent twice.',
    high: 'a lost response would delay a partition for too long.',
    logScale: true,
  }),
  retryMs: real({
    title: 'Retry backoff',
    help: 'Time from a failed attempt to the next one.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 100,
    low: 'the producer would send requests without a pause.',
    high: 'the producer would not notice soon enough that the leader is back.',
    logScale: true,
  }),
  deliveryTimeoutMs: real({
    title: 'Delivery timeout',
    help: 'A record that is not written within this time has failed.',
    unit: 'ms',
    min: 20,
    max: 3_600_000,
    default: 120_000,
    logScale: true,
  }),
};

const { brokers, acks, idempotent, inFlight, lingerMs, batchRecords } = producerParams;
const { requestTimeoutMs, retryMs, deliveryTimeoutMs } = producerParams;

/** The parameters that any node needs to write to the log. */
export const writerParams = {
  brokers,
  acks,
  idempotent,
  inFlight,
  lingerMs,
  batchRecords,
  requestTimeoutMs,
  retryMs,
  deliveryTimeoutMs,
};
