import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Consistency models',
  family: 'replication',
  summary: 'See what each consistency model guarantees to clients that move between replicas.',
  question: 'I reloaded. Where is my bid?',
  order: 4,
};
