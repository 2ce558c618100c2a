import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'DynamoDB, 19 and 20 October 2025',
  symptom: 'A routine DNS update runs late',
  summary: 'A race leaves the DNS record empty',
};
