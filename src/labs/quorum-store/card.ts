import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Quorum store',
  family: 'replication',
  summary: 'Store every key on N replicas, and wait for answers from R or W of them.',
  question: 'How many copies must answer?',
  order: 2,
};
