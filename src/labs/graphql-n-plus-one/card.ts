import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'GraphQL N+1',
  family: 'services',
  summary: 'Serve one GraphQL query with three SQL queries instead of forty-one.',
  question: 'Why does one page make 41 queries?',
  order: 6,
};
