import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Tail latency',
  family: 'resilience',
  summary: 'A request fans out to many servers, and the slowest one decides its latency.',
  question: 'Why is it slow when most servers are fast?',
  order: 4,
};
