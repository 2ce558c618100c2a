import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'Slack, 4 January 2021',
  symptom: 'The network drops packets as work resumes',
  summary: 'Scaling fails on a lossy network',
};
