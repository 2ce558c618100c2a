import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Event sourcing',
  family: 'messaging',
  summary: 'Store every change as an event, and compute the state from them, today’s or an earlier one.',
  question: 'Must a restart replay every event?',
  order: 4,
};
