import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Raft',
  family: 'consensus',
  summary: 'Servers elect a leader and agree on one log, as long as a majority of them can communicate.',
  question: 'How is a leader chosen?',
  order: 1,
};
