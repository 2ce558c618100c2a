import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Saga',
  family: 'messaging',
  summary:
    'Process an order in four services without a transaction, and compensate its steps when one service rejects it.',
  question: 'How do I undo half an order?',
  order: 6,
};
