import type { LabFacts } from '../../testing/lab-facts';
import { speedOf } from '../../testing/story-numbers';

export const facts: LabFacts = {
  searchPhrases: ['zookeeper', 'zoo keeper', 'zookeper'],
  storyNumbers: ({ open, slowdown }) => [
    speedOf(slowdown),
    `counter has ${open('servers.counterBits')} bits`,
  ],
  otherStoryNumbers: '8, 2.17 for, 17 of, 2, 2 message, 4 at, 3 messages, 5 more, 4 bugs',
};
