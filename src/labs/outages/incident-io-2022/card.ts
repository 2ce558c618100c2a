import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'incident.io, 18 November 2022',
  symptom: 'The app crashes, and the team restarts it',
  summary: 'One message crashes the app again and again',
};
