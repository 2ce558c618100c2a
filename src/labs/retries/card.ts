import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Retries',
  family: 'resilience',
  summary: 'Retry failed requests without a retry storm that keeps the service overloaded.',
  question: 'It is fixed. Why is it still down?',
  order: 2,
};
