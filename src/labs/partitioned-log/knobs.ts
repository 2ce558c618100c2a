import type { LabKnob, LabPreset } from '../../scenario/lab/types';

export const knobs: readonly LabKnob[] = [
  { target: 'producers.acks', section: 'Producing' },
  { target: 'brokers.minInSync', range: [1, 3], section: 'Producing' },
  { target: 'controller.unclean', section: 'Producing' },
  { target: 'producers.byKey', section: 'Producing' },
  { target: 'producers.idempotent', section: 'Producing' },
  { target: 'producers.inFlight', range: [1, 10], section: 'Producing' },
  { target: 'producers.lingerMs', range: [0, 1000], section: 'Producing' },
  { target: 'group.assignor', section: 'Consumer group' },
  { target: 'group.rebalance', section: 'Consumer group' },
  { target: 'group.sessionTimeoutMs', range: [500, 60_000], section: 'Consumer group' },
  { target: 'group.checksGeneration', section: 'Consumer group' },
  { target: 'consumers.present', title: 'Consumers', section: 'Consumer group' },
  { target: 'consumers.commits', section: 'Consuming' },
  { target: 'consumers.commitEveryMs', range: [0, 10_000], section: 'Consuming' },
  { target: 'consumers.serviceTimeMs', range: [1, 2000], section: 'Consuming' },
  { target: 'consumers.pollRecords', range: [1, 500], section: 'Consuming' },
  { target: 'consumers.pollLimitMs', range: [500, 300_000], section: 'Consuming' },
  { target: 'brokers.cleanup', section: 'Retention' },
  { target: 'brokers.retentionSec', range: [0, 604_800], section: 'Retention' },
  { target: 'brokers.segmentRecords', range: [1, 1000], section: 'Retention' },
  { target: 'controller.partitions', range: [1, 12], section: 'Brokers' },
  { target: 'brokers.replicaLagMs', range: [200, 30_000], section: 'Brokers' },
  { target: 'controller.sessionTimeoutMs', range: [500, 30_000], section: 'Brokers' },
  { target: 'producers.ratePerSec', range: [0, 200], section: 'Traffic' },
  { target: 'producers.shape', section: 'Traffic' },
  { target: 'producers.keys', range: [1, 1000], section: 'Traffic' },
];

export const presets: readonly LabPreset[] = [
  {
    id: 'kafka',
    title: 'Apache Kafka with its defaults',
    help: 'Uses acks=all with a min ISR of 1, a session timeout of 45 s, a commit every 5 s, and followers out of sync after 30 s. The lab keeps its three replicas.',
    knobs: {
      'brokers.minInSync': 1,
      'brokers.replicaLagMs': 30_000,
      'controller.sessionTimeoutMs': 9000,
      'group.sessionTimeoutMs': 45_000,
      'consumers.commitEveryMs': 5000,
      'consumers.pollLimitMs': 300_000,
    },
  },
  {
    id: 'careful',
    title: 'No loss, short pauses',
    help: 'Uses acks=all with a min ISR of 2, a commit after every poll, and rebalances that move as few partitions as possible.',
    knobs: {
      'consumers.commitEveryMs': 0,
      'group.rebalance': 'cooperative',
      'group.assignor': 'sticky',
    },
  },
  {
    id: 'loose',
    title: 'Fast, with losses',
    help: 'For counts that may be slightly wrong: acks=0, and a commit before processing.',
    knobs: { 'producers.acks': 'none', 'consumers.commits': 'before' },
  },
];
