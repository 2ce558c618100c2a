import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Idempotency',
  family: 'resilience',
  summary: 'Charge every order once, although responses are lost and clients retry.',
  question: 'Why was I charged twice?',
  order: 6,
};
