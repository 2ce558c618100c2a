import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Replication',
  family: 'replication',
  summary: 'Replicate a database, crash the primary, and count lost writes and write downtime.',
  question: 'Where did my saved write go?',
  order: 1,
};
