import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Outbox and inbox',
  family: 'messaging',
  summary: 'Change your own data and publish an event about it: always both, or neither.',
  question: 'Saved, but never published?',
  order: 7,
};
