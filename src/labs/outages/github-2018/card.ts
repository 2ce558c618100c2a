import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'GitHub, 21 October 2018',
  symptom: 'A data centre is offline for 43 seconds',
  summary: 'A failover with no way back',
};
