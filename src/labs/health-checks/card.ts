import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Health checks',
  family: 'resilience',
  summary: 'Check whether servers can serve, remove those that cannot, and restart only dead ones.',
  question: 'Who removes a stuck server?',
  order: 5,
};
