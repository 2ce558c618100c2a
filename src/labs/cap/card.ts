import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'CAP',
  family: 'replication',
  summary: 'Partition one network under three stores: one refuses requests, one merges conflicts, one stops.',
  question: 'Network split: old data or none?',
  order: 3,
};
