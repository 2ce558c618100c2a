import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Load balancing',
  family: 'traffic',
  summary: 'Distribute requests over servers, and try to avoid those that are dead or slow.',
  question: 'Who notices a slow server?',
  order: 1,
};
