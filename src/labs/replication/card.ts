import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Replication',
  family: 'replication',
  summary: 'Copy a database, crash the primary, and count lost writes and the time without writes.',
  question: 'Where did my saved write go?',
  order: 1,
};
