import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Cache invalidation',
  family: 'caching',
  summary: 'Tell every cache that a value has changed, and see what happens when the message is lost.',
  question: 'Why do I still see the old price?',
  order: 4,
};
