import type { Experiment } from '../../scenario/lab/types';

/** No new records until the end of the experiment, so that the consumers can finish the others. */
const stop = (fromSec: number, untilSec: number): string => `${fromSec}s..${untilSec}s spike producers 0x`;

const writing: readonly Experiment[] = [
  {
    id: 'leader-crash',
    title: 'A leader crashes',
    expect:
      'Broker b1 loses the connection to its followers and crashes a second later. With acks=1 the records of that second are acknowledged and lost. With acks=all no record is lost.',
    knobs: { 'producers.acks': 'leader' },
    beside: { title: 'acks=all', knobs: { 'producers.acks': 'all' } },
    inputs: ['6s..11s cut b1->b2', '6s..11s cut b1->b3', '7s..11s crash b1', stop(15, 22)],
    untilSec: 22,
    nodes: ['b1', 'producers'],
  },
  {
    id: 'too-few',
    title: 'Two of three brokers crash',
    expect:
      'With one broker down, writes continue. With two down, too few replicas are in sync, and no write is acknowledged until they are back. With a min ISR of one, writes continue with a single replica.',
    beside: { title: 'min ISR 1', knobs: { 'brokers.minInSync': 1 } },
    inputs: ['5s..18s crash b3', '9s..18s crash b2', stop(22, 30)],
    untilSec: 30,
    nodes: ['b2', 'b3'],
  },
  {
    id: 'unclean',
    title: 'Unclean leader election',
    expect:
      'Broker b3 restarts after four seconds, while the brokers with its missing records are down. With unclean elections b3 becomes leader, writes continue, and acknowledged records are lost. Without them writes block, and no record is lost.',
    knobs: { 'controller.unclean': true, 'brokers.minInSync': 1 },
    beside: { title: 'in-sync replicas only', knobs: { 'controller.unclean': false } },
    inputs: [
      '5s..10s crash b3',
      '8s spike producers 5x 1s',
      '9s..17s crash b1',
      '9s..17s crash b2',
      stop(21, 32),
    ],
    untilSec: 32,
    nodes: ['b3', 'controller'],
  },
  {
    id: 'sent-again',
    title: 'Acks are lost',
    expect:
      'Producers retry batches that time out. Some batches are then in the log twice, others behind newer ones. An idempotent producer writes each batch once and in order.',
    knobs: { 'producers.idempotent': false, 'producers.keys': 20 },
    beside: { title: 'idempotent', knobs: { 'producers.idempotent': true } },
    inputs: ['b1', 'b2', 'b3'].map((id) => `3s..12s loss producers<->${id} 25%`),
    untilSec: 20,
    nodes: ['producers'],
  },
  {
    id: 'no-keys',
    title: 'Records without keys',
    expect:
      'Without keys the records of one customer go to several partitions, and newer records can overtake older ones at a slow consumer. With partitions by key their order is kept.',
    knobs: { 'producers.byKey': false, 'producers.keys': 12 },
    beside: { title: 'by key', knobs: { 'producers.byKey': true } },
    inputs: ['4s slow c1 6'],
    untilSec: 16,
    nodes: ['producers', 'c1'],
  },
];

const reading: readonly Experiment[] = [
  {
    id: 'consumer-crash',
    title: 'A consumer crashes',
    expect:
      'After the session timeout the other consumers get its partitions. They reprocess what c1 had processed but not committed. With a commit before processing no record is processed twice, but some never are.',
    beside: { title: 'at-most-once', knobs: { 'consumers.commits': 'before' } },
    inputs: ['5s spike producers 5x 2s', '7.2s crash c1', stop(16, 26)],
    untilSec: 26,
    nodes: ['c1', 'group'],
  },
  {
    id: 'zombie',
    title: 'The zombie consumer',
    expect:
      'A consumer is paused for longer than its session timeout. Without a check it continues with stale offsets and sets the group’s offsets back. With a generation check (fencing) its commit is rejected.',
    knobs: { 'group.checksGeneration': false },
    beside: { title: 'generation checked', knobs: { 'group.checksGeneration': true } },
    inputs: ['6s..11s pause c1'],
    untilSec: 18,
    nodes: ['c1', 'group'],
  },
  {
    id: 'one-more',
    title: 'One more consumer',
    expect:
      'When c4 joins an eager group, all six partitions stop until every consumer has joined again. In a cooperative, sticky group only the partition that moves stops, and the rebalance takes two rounds.',
    beside: {
      title: 'cooperative, sticky',
      knobs: { 'group.rebalance': 'cooperative', 'group.assignor': 'sticky' },
    },
    inputs: ['6s join c4'],
    untilSec: 12,
    nodes: ['c4', 'group'],
  },
  {
    id: 'away',
    title: 'No consumer reads',
    expect:
      'All consumers are down for ten seconds, and writes continue. The lag reaches about 160 records. Within 15 seconds after the restart the group has read all of them.',
    inputs: ['6s..16s crash c1', '6s..16s crash c2', '6s..16s crash c3'],
    untilSec: 34,
    pace: 2,
    nodes: ['group'],
  },
  {
    id: 'hang',
    title: 'Alive but stuck',
    expect:
      'A consumer hangs on one record while it still sends heartbeats, so its session does not expire. Only the max poll interval of five seconds gives its partitions to others.',
    inputs: ['6s slow c1 1000'],
    untilSec: 24,
    nodes: ['c1'],
  },
];

const keeping: readonly Experiment[] = [
  {
    id: 'replay',
    title: 'Replay the log',
    expect:
      'Reading removes no record from the log. When its offsets are reset to the start, the group processes all records a second time.',
    inputs: ['12s do group replay'],
    untilSec: 34,
    pace: 2,
    nodes: ['group'],
  },
  {
    id: 'compaction',
    title: 'Log compaction',
    expect:
      'A compacted log keeps the newest record of each key. Reading it again takes less than half as many records as the whole log.',
    knobs: { 'brokers.cleanup': 'compact', 'producers.keys': 24 },
    beside: { title: 'all records kept', knobs: { 'brokers.cleanup': 'delete' } },
    inputs: ['20s do group replay'],
    untilSec: 44,
    pace: 4,
    nodes: ['b1'],
  },
  {
    id: 'too-late',
    title: 'Retention that is too short',
    expect:
      'The log keeps records for five seconds, and for twenty seconds no consumer reads. Some records are deleted before they are read. When records are kept for an hour, all are still there.',
    knobs: { 'brokers.retentionSec': 5 },
    beside: { title: 'kept for an hour', knobs: { 'brokers.retentionSec': 3600 } },
    inputs: ['4s..24s crash c1', '4s..24s crash c2', '4s..24s crash c3', stop(28, 50)],
    untilSec: 50,
    pace: 4,
    nodes: ['b1', 'group'],
  },
];

export const experiments: readonly Experiment[] = [...reading, ...writing, ...keeping];
