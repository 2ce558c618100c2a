import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Live voting',
  family: 'systems',
  summary: 'Accept a spike of votes, count each voter once, and know when the result is final.',
  question: 'How do we count a spike of votes?',
  order: 3,
};
