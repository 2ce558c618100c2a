import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Work queue',
  family: 'messaging',
  summary: 'Give each job to one of many consumers, and lose no job when a consumer fails.',
  question: 'What if a worker dies halfway?',
  order: 1,
};
