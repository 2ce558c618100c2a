import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Retries',
  family: 'resilience',
  summary: 'Repeat failed requests without a storm of retries that keeps the service overloaded.',
  question: 'It is fixed. Why is it still down?',
  order: 2,
};
