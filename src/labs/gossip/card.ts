import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Gossip',
  family: 'consensus',
  summary: 'Thirty members detect failures, without a leader and with one probe a second each.',
  question: 'Is it dead, or is that only a rumour?',
  order: 5,
};
