import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'CQRS',
  family: 'messaging',
  summary: 'Write to one model and read from others: each is simple and fast, but reads can be stale.',
  question: 'I saved it. Why can’t I see it?',
  order: 5,
};
