import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'API design',
  family: 'services',
  summary: 'Choose status codes, pagination, ETags and versions that stay correct under change and failure.',
  question: 'Can a 200 be a failure?',
  order: 5,
};
