import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Cache patterns',
  family: 'caching',
  summary: 'Use a cache with a database, and see what a crash or a race does to reads and writes.',
  question: 'Write to the cache, or to the database?',
  order: 2,
};
