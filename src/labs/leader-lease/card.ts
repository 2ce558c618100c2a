import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Leader lease',
  family: 'replication',
  summary: 'Crash, pause and isolate the leader of three nodes, and see when there is no leader, or two.',
  question: 'What if the old leader does not stop?',
  order: 7,
};
