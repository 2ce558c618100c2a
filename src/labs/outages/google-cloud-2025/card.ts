import type { OutageCard } from '../../../scenario/types';

export const card: OutageCard = {
  title: 'Google Cloud, 12 June 2025',
  summary: 'A crash loop, then a thundering herd',
};
