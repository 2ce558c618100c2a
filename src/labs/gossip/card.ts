import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Gossip',
  family: 'consensus',
  summary: 'Thirty members find out who is dead, without a leader and with one probe a second each.',
  question: 'Is it dead, or is that only a rumour?',
  order: 5,
};
