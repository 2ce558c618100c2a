import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'API gateway',
  family: 'services',
  summary: 'Check every request at one door, in the right order, and say exactly why one is refused.',
  question: 'Which check should come first?',
  order: 2,
};
