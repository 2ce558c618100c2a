import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Sharding',
  family: 'partitioning',
  summary: 'Distribute rows over several machines, and split an overloaded shard without an outage.',
  question: 'What if one shard gets all the traffic?',
  order: 2,
};
