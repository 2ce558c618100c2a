import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Rate limiting',
  family: 'traffic',
  summary: 'Limit how often each client may send requests, and reject the others early.',
  question: 'How do I stop one greedy client?',
  order: 3,
};
