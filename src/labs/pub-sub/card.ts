import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Publish and subscribe',
  family: 'messaging',
  summary:
    'Send each message to all subscribers, and decide what happens to messages for those that are offline.',
  question: 'What do I miss while I am offline?',
  order: 2,
};
