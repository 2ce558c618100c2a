import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Social feed',
  family: 'systems',
  summary: 'Fan each photo out to all followers, even when one author has 100,000 of them.',
  question: 'How does a post reach 100,000 feeds?',
  order: 1,
};
