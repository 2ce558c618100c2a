import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Chat',
  family: 'systems',
  summary:
    'Show every message once and in order, while connections break and thousands of clients reconnect at once.',
  question: 'What if all reconnect at once?',
  order: 4,
};
