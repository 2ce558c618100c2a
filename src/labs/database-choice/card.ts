import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Database choice',
  family: 'services',
  summary: 'Run the same tasks on six families of databases, and count what each task costs.',
  question: 'Which database keeps a transfer atomic?',
  order: 10,
};
