import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'API design',
  family: 'services',
  summary: 'Choose statuses, pages, tags and versions that stay right while things change and fail.',
  question: 'Can a 200 be a failure?',
  order: 5,
};
