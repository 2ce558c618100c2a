import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Sync or async',
  family: 'services',
  summary: 'Send the same order through a chain of calls and through a queue, and see what each survives.',
  question: 'Wait for it, or queue it?',
  order: 4,
};
