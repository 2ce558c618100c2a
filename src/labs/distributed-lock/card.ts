import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Distributed lock',
  family: 'replication',
  summary:
    'Pause a client that holds the lock, and see which updates are lost with and without fencing tokens.',
  question: 'Can two clients hold the same lock?',
  order: 6,
};
