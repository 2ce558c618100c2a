import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Service discovery',
  family: 'services',
  summary: 'Find the instances of a service through a registry, whose list is always slightly stale.',
  question: 'Why do we call a server that is gone?',
  order: 1,
};
