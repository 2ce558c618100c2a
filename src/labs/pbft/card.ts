import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'PBFT',
  family: 'consensus',
  summary: 'Four replicas agree on one order, although one of them is Byzantine: it lies.',
  question: 'Can we agree when one of us lies?',
  order: 4,
};
