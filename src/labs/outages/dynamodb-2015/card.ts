import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'DynamoDB, 20 September 2015',
  symptom: 'A brief network fault hits storage servers',
  summary: 'Retries keep the metadata service down',
};
