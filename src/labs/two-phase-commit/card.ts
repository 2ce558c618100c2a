import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Two-phase commit',
  family: 'replication',
  summary: 'Book a flight, a hotel and a car, all or none, even when the coordinator crashes.',
  question: 'Why is everything locked?',
  order: 5,
};
