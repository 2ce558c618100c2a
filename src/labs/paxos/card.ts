import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Paxos',
  family: 'consensus',
  summary: 'Any server may propose a value, and still only one is ever chosen.',
  question: 'How is only one value ever chosen?',
  order: 2,
};
