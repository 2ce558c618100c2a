import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Chat',
  family: 'systems',
  summary:
    'Show every message once and in one order, while connections break and thousands of clients come back at once.',
  question: 'What if all reconnect at once?',
  order: 4,
};
