import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { shapeParam } from '../../toolkit/params/distribution';
import { splitParams } from './split-params';

const levels = [
  { value: 'one', title: 'ONE', help: 'one replica' },
  { value: 'quorum', title: 'QUORUM', help: 'more than half of the replicas' },
  { value: 'all', title: 'ALL', help: 'every replica' },
  { value: 'count', title: 'a number', help: 'the number of replicas set below' },
] as const;

const MISSES = 'R + W is not greater than N, so a read can miss the last write.';
const UNDER_WAY =
  'R is not more than half of N: one read can see a write in flight and the next read can miss it, even with repair.';
const TWO_SIDES =
  'W is not more than half of N: both sides of a network partition accept writes, and the later timestamp overwrites one of them.';
const STAMPS = { param: 'conflicts', is: ['lastWriteWins'] };

/** Levels with which reads and writes always have a common replica. */
const overlapping = [
  { param: 'readLevel', is: ['quorum', 'all'] },
  { param: 'writeLevel', is: ['quorum', 'all'] },
];

const quorumParams = {
  group: ref({
    title: 'Nodes',
    help: 'The group of nodes that store the keys, including this one. Empty means its own group.',
    isOwnGroup: true,
    restarts: true,
  }),
  replicas: int({
    title: 'Replication factor (N)',
    help: 'Number of nodes that store each key: the first ones on the ring.',
    unit: '',
    min: 1,
    max: 9,
    default: 3,
    high: 'more than nine replicas cost more than they help.',
    restarts: true,
  }),
  zoneAware: onOff({
    title: 'Zone-aware placement',
    help: 'The replicas of a key go to different zones, as far as there are enough zones.',
    default: true,
    restarts: true,
  }),
  readLevel: choice({
    title: 'Read consistency level',
    help: 'Number of replicas that must respond before the client gets its result.',
    options: levels,
    default: 'quorum',
    advice: [
      { is: ['one'], when: { param: 'writeLevel', is: ['one', 'quorum'] }, says: MISSES },
      { is: ['quorum'], when: { param: 'writeLevel', is: ['one'] }, says: MISSES },
      { is: ['one'], when: { param: 'writeLevel', is: ['all'] }, says: UNDER_WAY },
    ],
  }),
  readCount: int({
    title: 'Read quorum (R)',
    help: 'Number of responses that a read waits for.',
    unit: '',
    min: 1,
    max: 9,
    default: 2,
    when: { param: 'readLevel', is: ['count'] },
    atMost: { param: 'replicas', why: 'a read cannot wait for more replicas than there are' },
    advice: [
      {
        sum: { with: ['writeCount'], atMost: 'replicas' },
        when: { param: 'writeLevel', is: ['count'] },
        says: MISSES,
      },
      { below: 2, when: { param: 'writeLevel', is: ['one', 'quorum'] }, says: MISSES },
      { below: 2, when: { param: 'writeLevel', is: ['all'] }, says: UNDER_WAY },
    ],
  }),
  writeLevel: choice({
    title: 'Write consistency level',
    help: 'Number of replicas that must store a write before the client gets its acknowledgement.',
    options: levels,
    default: 'quorum',
    advice: [{ is: ['one'], when: STAMPS, says: TWO_SIDES }],
  }),
  writeCount: int({
    title: 'Write quorum (W)',
    help: 'Number of acknowledgements that a write waits for.',
    unit: '',
    min: 1,
    max: 9,
    default: 2,
    when: { param: 'writeLevel', is: ['count'] },
    atMost: { param: 'replicas', why: 'a write cannot wait for more replicas than there are' },
    advice: [
      { sum: { with: ['writeCount'], atMost: 'replicas' }, when: STAMPS, says: TWO_SIDES },
      { below: 2, when: { param: 'readLevel', is: ['one', 'quorum'] }, says: MISSES },
    ],
  }),
  sendTo: choice({
    title: 'Contacted replicas',
    help: 'To which replicas a coordinator sends a read or write.',
    options: [
      {
        value: 'all',
        title: 'all replicas',
        help: 'all replicas get the request, and the fastest responses count',
      },
      {
        value: 'needed',
        title: 'only as many as needed',
        help: 'random replicas get the request; the others get writes only by repair',
      },
    ],
    default: 'all',
  }),
  conflicts: choice({
    title: 'Conflict resolution',
    help: 'What happens to versions that were written concurrently.',
    options: [
      {
        value: 'lastWriteWins',
        title: 'last write wins',
        help: 'the later timestamp wins, by the clocks of the coordinators',
      },
      {
        value: 'vectorClocks',
        title: 'vector clocks',
        help: 'both stay as siblings, unless one writer had seen the other version',
      },
    ],
    default: 'lastWriteWins',
  }),
};

const healingParams = {
  readRepair: choice({
    title: 'Read repair',
    help: 'When replicas with stale data get the newest version that a read has found.',
    options: [
      { value: 'beforeReply', title: 'blocking', help: 'the client waits until the repair is done' },
      { value: 'afterReply', title: 'in the background', help: 'the client does not wait for the repair' },
      { value: 'off', title: 'off', help: 'reads repair no replicas' },
    ],
    default: 'beforeReply',
    advice: [
      {
        is: ['afterReply', 'off'],
        when: overlapping,
        says: 'R + W > N, but reads are still not linearizable: one read can see a write in progress and a later read can miss it.',
      },
    ],
  }),
  handoff: choice({
    title: 'Hinted handoff',
    help: 'What happens to a write for a replica that cannot be reached.',
    options: [
      { value: 'off', title: 'off', help: 'the replica misses the write' },
      {
        value: 'hints',
        title: 'kept by the coordinator',
        help: 'the coordinator sends the write later; it does not count for W',
      },
      {
        value: 'sloppy',
        title: 'sloppy quorum',
        help: 'a fallback node stores the write, and counts for W: any N reachable nodes count',
      },
    ],
    default: 'hints',
    advice: [
      {
        is: ['sloppy'],
        when: overlapping,
        says: 'When fallback nodes count, R + W > N guarantees nothing: reads can miss the writes that fallback nodes have.',
      },
    ],
  }),
  handoffEveryMs: int({
    title: 'Handoff interval',
    help: 'How often a node tries to send hints to their owners.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 1000,
    low: 'nodes would do nothing else.',
    logScale: true,
    when: { param: 'handoff', is: ['hints', 'sloppy'] },
  }),
  hintWindowMs: int({
    title: 'Hint window',
    help: 'When a replica has not responded for this time, coordinators store no more hints for it until it responds again. Existing hints stay until they are sent. 0 sets no limit.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 0,
    logScale: true,
    when: { param: 'handoff', is: ['hints'] },
  }),
  graceMs: int({
    title: 'Tombstone lifetime',
    help: 'How long a node remembers a delete. Then it removes the tombstone and hints of the same age. A replica that was down for longer brings the deleted value back. 0 sets no limit.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 0,
    logScale: true,
  }),
  antiEntropyMs: int({
    title: 'Anti-entropy interval',
    help: 'How often a node compares its keys with another node, using Merkle trees; 0 switches this off.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 0,
    logScale: true,
    advice: [
      {
        is: [0],
        when: [
          { param: 'handoff', is: ['off'] },
          { param: 'readRepair', is: ['off'] },
        ],
        says: 'Without repair, a replica that misses a write never gets it.',
      },
    ],
  }),
};

const timeParams = {
  replicaTimeoutMs: int({
    title: 'Replica timeout',
    help: 'How long a coordinator waits for a replica.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 400,
    logScale: true,
  }),
  suspectForMs: int({
    title: 'Mark-down duration',
    help: 'How long a replica that did not respond gets no requests, unless it sends a message earlier. 0 switches this off.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 2000,
    logScale: true,
  }),
  writeTimeMs: real({
    title: 'Disk write latency',
    help: 'Mean time of one write. A replica writes one after the other and acknowledges a write when it is on disk.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 0.1,
    logScale: true,
  }),
  writeShape: shapeParam('Disk latency distribution', 'constant'),
};

const brokenRules = {
  firstAckCounts: onOff({
    title: 'Acknowledge after one replica',
    help: 'A write is acknowledged when the first replica has it, whatever W is.',
    default: false,
    breaks: 'a read can miss the write, and a single disk failure can lose it',
  }),
  losesDisk: onOff({
    title: 'Lose the disk',
    help: 'A node that restarts has an empty disk.',
    default: false,
    breaks: 'quorums rely on disks: after a restart, only W − 1 replicas have a write that W replicas had',
  }),
  clocksOnly: onOff({
    title: 'Version vectors without dots',
    help: 'Two concurrent writes through one coordinator look as if one followed the other.',
    default: false,
    breaks: 'the first of the two writes is lost without a warning',
    when: { param: 'conflicts', is: ['vectorClocks'] },
  }),
};

export const quorumNodeParams = {
  ...quorumParams,
  ...healingParams,
  ...timeParams,
  ...splitParams,
  ...brokenRules,
};
