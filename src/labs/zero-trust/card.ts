import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Zero trust',
  family: 'services',
  summary: 'Check the token, the device and the risk of every request, and record what was decided.',
  question: 'What can a stolen token do?',
  order: 8,
};
