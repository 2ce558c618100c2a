import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Multi-level cache',
  family: 'caching',
  summary: 'Chain several caches, from the browser to the disk, and see which of them are useful.',
  question: 'How many reads get through to the disk?',
  order: 3,
};
