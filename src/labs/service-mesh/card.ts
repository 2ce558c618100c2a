import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Service mesh',
  family: 'services',
  summary:
    'Put a proxy beside every instance, and set routes, retries and certificates for all from one place.',
  question: 'What if every proxy retries?',
  order: 3,
};
