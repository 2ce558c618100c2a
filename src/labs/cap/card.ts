import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'CAP',
  family: 'replication',
  summary: 'Partition one network under three stores: one rejects requests, one merges conflicts, one stops.',
  question: 'Partition: stale data or no data?',
  order: 3,
};
