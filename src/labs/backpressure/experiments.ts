import type { Experiment } from '../../scenario/lab/types';
import { fraction, spelled } from '../claim-words';
import { REJECT_AT_EDGE } from './variants';

export const LIMITS = {
  latencyGrowthSec: 1 / 3,
  unboundedLatencySec: 10,
  boundedLatencySec: 3,
  lostItems: 70,
  timedOutClients: 100,
  wastedShare: 1 / 3,
  fewCreditsPerSec: 10,
  manyCreditsPerSec: 14,
  busyShare: 0.5,
  rejectedItems: 100,
  floodedItems: 100,
  queuedItems: 10,
};

/** One and a half times the capacity of the writer, at even intervals. */
const OVERLOAD = { 'clients.ratePerSec': 30, 'clients.arrivals': 'even' };
const UNBOUNDED = { 'reader.policy': 'unbounded', 'inner.policy': 'unbounded' };

export const experiments: readonly Experiment[] = [
  {
    id: 'without-bound',
    title: 'An unbounded queue',
    expect: `Each second 30 items arrive and 20 are finished. With an unbounded queue, latency grows by ${fraction(LIMITS.latencyGrowthSec)} of a second every second, and is ${LIMITS.unboundedLatencySec} s after half a minute. When the first stage rejects items, it never exceeds ${LIMITS.boundedLatencySec} s.`,
    knobs: { ...OVERLOAD, ...UNBOUNDED, 'writer.memoryMb': 1000 },
    beside: { title: 'credits, reject at the first stage', knobs: REJECT_AT_EDGE },
    untilSec: 30,
    pace: 2,
    nodes: ['writer'],
  },
  {
    id: 'out-of-memory',
    title: 'Out of memory',
    expect:
      'Ten items per second too many, with 100 kB each, fill 10 MB in ten seconds. The writer crashes, restarts two seconds later, and crashes at least twice more within a minute. With bounded buffers it does not crash.',
    knobs: { ...OVERLOAD, ...UNBOUNDED, 'writer.memoryMb': 10 },
    beside: { title: 'credits, reject at the first stage', knobs: REJECT_AT_EDGE },
    untilSec: 60,
    pace: 4,
    nodes: ['writer'],
  },
  {
    id: 'spike',
    title: 'One crash, then recovery',
    expect: `A spike of ten seconds fills 8 MB within nine seconds, and a writer with an unbounded queue crashes once. It recovers, but more than ${LIMITS.lostItems} accepted items are lost. With bounded buffers every accepted item is finished.`,
    knobs: { ...UNBOUNDED, 'clients.ratePerSec': 15, 'clients.arrivals': 'even', 'writer.memoryMb': 8 },
    inputs: ['5s spike clients 2x 10s', '30s spike clients 0x 60s'],
    beside: { title: 'credits, reject at the first stage', knobs: REJECT_AT_EDGE },
    untilSec: 50,
    pace: 2,
    nodes: ['writer'],
  },
  {
    id: 'hundred-items',
    title: 'A hundred items at once',
    expect:
      'A hundred items arrive within two seconds, and the writer needs 200 ms for each. With blocking all of them are finished, the last after 20 s. With drop newest fewer than half are, and the senders are not told.',
    knobs: {
      'clients.ratePerSec': 100,
      'clients.arrivals': 'even',
      'clients.timeoutMs': 0,
      'reader.policy': 'block',
      'reader.bound': 10,
      'inner.policy': 'block',
      'writer.workers': 1,
      'writer.serviceTimeMs': 200,
    },
    inputs: ['1005ms spike clients 0x 60s'],
    beside: { title: 'drop newest', knobs: { 'reader.policy': 'dropNewest', 'inner.policy': 'dropNewest' } },
    untilSec: 30,
    pace: 2,
    nodes: ['clients', 'writer'],
  },
  {
    id: 'which-to-drop',
    title: 'Drop the oldest or the newest',
    expect:
      'The writer has a buffer of 100 slots, and a third of the items is lost with either strategy. When the oldest are dropped, finished items are at least a second younger than when the newest are.',
    knobs: { ...OVERLOAD, 'inner.policy': 'dropOldest', 'writer.bound': 100 },
    beside: { title: 'drop newest', knobs: { 'inner.policy': 'dropNewest' } },
    untilSec: 60,
    pace: 4,
    nodes: ['writer'],
  },
  {
    id: 'to-the-edge',
    title: 'Blocking up to the clients',
    expect: `When all stages block, clients wait, and more than ${LIMITS.timedOutClients} time out. When the first stage rejects items, all clients get a response within a second, and as many items are finished.`,
    knobs: { ...OVERLOAD, 'reader.policy': 'block', 'inner.policy': 'block' },
    beside: { title: 'reject at the first stage', knobs: { 'reader.policy': 'shed' } },
    untilSec: 40,
    pace: 2,
    nodes: ['clients', 'reader'],
  },
  {
    id: 'wasted-work',
    title: 'Rejected too late',
    expect: `The writer rejects items when its buffer is full, so the stages before it waste their work on ${fraction(LIMITS.wastedShare)} of the items. With credits between the stages and rejection at the first one, no work is wasted.`,
    knobs: { ...OVERLOAD, 'reader.policy': 'block', 'parser.policy': 'block', 'writer.policy': 'shed' },
    beside: {
      title: 'reject at the first stage',
      knobs: REJECT_AT_EDGE,
    },
    untilSec: 40,
    pace: 2,
    nodes: ['parser', 'writer'],
  },
  {
    id: 'round-trip',
    title: 'Too few credits for the round trip',
    expect: `With 5 credits and a round trip of half a second at most ${LIMITS.fewCreditsPerSec} items per second get through, and the writer is idle ${fraction(1 - LIMITS.busyShare)} of the time. With 20 credits all ${LIMITS.manyCreditsPerSec} do.`,
    knobs: { 'links.latencyMs': 250, 'inner.bound': 5, 'clients.arrivals': 'even' },
    beside: { title: '20 credits', knobs: { 'inner.bound': 20 } },
    untilSec: 60,
    pace: 2,
    nodes: ['parser', 'writer'],
  },
  {
    id: 'ignores-demand',
    title: 'Deliberate bug: ignore demand',
    expect: `The parser sends more items than the writer has requested, and more than ${LIMITS.rejectedItems} are rejected after it has processed them. When it respects demand, none is.`,
    knobs: { ...OVERLOAD, 'parser.ignoresDemand': true },
    beside: { title: 'respects demand', knobs: { 'parser.ignoresDemand': false } },
    untilSec: 30,
    pace: 2,
    nodes: ['parser', 'writer'],
  },
  {
    id: 'forgets-requested',
    title: 'Deliberate bug: request the same slot twice',
    expect: `The writer forgets the items that it has already requested, and requests more while it is idle. In a spike it gets more than ${LIMITS.floodedItems} items for ten slots. With a correct count never more than ${spelled(LIMITS.queuedItems)} are queued.`,
    knobs: { 'writer.forgetsRequested': true },
    inputs: ['5s spike clients 3x 10s'],
    beside: { title: 'correct count', knobs: { 'writer.forgetsRequested': false } },
    untilSec: 30,
    pace: 2,
    nodes: ['writer'],
  },
];
