import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Multi-region',
  family: 'systems',
  summary: 'Lose a whole region, and measure the recovery time and the lost writes.',
  question: 'What if a whole region goes down?',
  order: 5,
};
