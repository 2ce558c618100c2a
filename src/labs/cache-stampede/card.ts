import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Cache stampede',
  family: 'caching',
  summary: 'A popular key expires, and all its readers query the database for it at once.',
  question: 'What if one hot key expires?',
  order: 5,
};
