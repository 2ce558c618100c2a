import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Tail latency',
  family: 'resilience',
  summary: 'A request needs answers from many servers, and the slowest one decides the response time.',
  question: 'Why is it slow when most servers are fast?',
  order: 4,
};
