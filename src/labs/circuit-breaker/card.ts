import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Circuit breaker',
  family: 'resilience',
  summary: 'Stop calling a dependency that keeps failing, and test it again a little later.',
  question: 'When should I stop calling?',
  order: 1,
};
