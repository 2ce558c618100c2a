import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Publish and subscribe',
  family: 'messaging',
  summary:
    'Send each message to all subscribers, and decide what happens to messages for those that are away.',
  question: 'What do I miss while I am away?',
  order: 2,
};
