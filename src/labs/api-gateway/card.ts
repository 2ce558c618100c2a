import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'API gateway',
  family: 'services',
  summary: 'Check every request at one entry point, in the right order, and say exactly why one is rejected.',
  question: 'Which check should come first?',
  order: 2,
};
