import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'Google Cloud, 12 June 2025',
  symptom: 'API checks crash on a new policy',
  summary: 'A crash loop, then a thundering herd',
};
