import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Cache eviction',
  family: 'caching',
  summary: 'Compare eleven eviction policies on the same reads, and against the optimum.',
  question: 'What should a full cache evict?',
  order: 1,
};
