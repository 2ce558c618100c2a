import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Cache eviction',
  family: 'caching',
  summary:
    'Compare eleven ways to choose the entry that a full cache removes, on the same reads, with the optimum.',
  question: 'What should a full cache forget?',
  order: 1,
};
