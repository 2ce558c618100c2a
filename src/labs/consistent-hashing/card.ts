import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Consistent hashing',
  family: 'partitioning',
  summary: 'Assign keys to nodes so that few keys move when a node joins or leaves.',
  question: 'Which keys move when a node joins?',
  order: 1,
};
