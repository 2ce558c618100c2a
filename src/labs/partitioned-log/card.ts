import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Partitioned log',
  family: 'messaging',
  summary: 'Brokers store records in order, and groups of consumers read them at their own speed.',
  question: 'A consumer dies. What is skipped?',
  order: 3,
};
