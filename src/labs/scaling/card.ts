import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Scaling',
  family: 'traffic',
  summary: 'Compare one large server with several small ones under the same traffic.',
  question: 'One more server. Why am I logged out?',
  order: 2,
};
