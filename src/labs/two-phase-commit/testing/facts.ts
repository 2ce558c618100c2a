import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['2PC', 'XA transactions', 'locks are not released'],
  storyNumbers: ({ open }) => [`All ${open('participants.present')} must be booked`],
  otherStoryNumbers: `2 steps, 3 phases, 2 round, 2 at, 3 messages, third phase, 7, 6 experiments, 0.8 s,
    3 phases, 12.1 s, 8.3 s, 0.6 s, 11.5 s, 11.9 s, 3 participants, 12044 states, 2 times, 3 phases`,
};
