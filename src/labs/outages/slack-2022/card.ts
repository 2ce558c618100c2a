import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'Slack, 22 February 2022',
  symptom: 'Routine restarts reach the cache nodes',
  summary: 'A cold cache cannot refill',
};
