import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Quorum store',
  family: 'replication',
  summary: 'Store every key on N replicas, and wait for responses from R or W of them.',
  question: 'How many replicas must respond?',
  order: 2,
};
