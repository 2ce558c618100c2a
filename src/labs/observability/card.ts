import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Observability',
  family: 'services',
  summary: 'Find the slow service in a trace, get an alert in time, and see where monitoring misleads you.',
  question: 'Why is there no trace of my error?',
  order: 7,
};
