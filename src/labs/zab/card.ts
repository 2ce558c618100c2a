import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Zab',
  family: 'consensus',
  summary:
    'The protocol of ZooKeeper: a new leader first syncs its whole log to a majority, and only then accepts writes.',
  question: 'Does the order survive a new leader?',
  order: 3,
};
