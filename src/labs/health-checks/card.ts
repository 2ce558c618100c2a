import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Health checks',
  family: 'resilience',
  summary: 'Check whether servers can serve, take out those that cannot, and restart only dead ones.',
  question: 'Who takes a stuck server out?',
  order: 5,
};
