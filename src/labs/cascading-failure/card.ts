import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Cascading failure',
  family: 'resilience',
  summary: 'One slow dependency stops all services that wait for it, unless bulkheads isolate them.',
  question: 'How can reviews stop the checkout?',
  order: 3,
};
