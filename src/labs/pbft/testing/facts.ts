import type { LabFacts } from '../../testing/lab-facts';
import { speedOf } from '../../testing/story-numbers';

export const facts: LabFacts = {
  searchPhrases: ['byzantine', 'blockchain'],
  storyNumbers: ({ open, experiment, slowdown }) => [
    speedOf(slowdown),
    `Every ${open('replicas.checkpointEvery')} requests`,
    `too many for ${experiment('accomplice')('replicas.present')} replicas`,
  ],
  otherStoryNumbers: `3f, 1 replicas, 2f, 1 matching, 2f, 1 commits, 1 matching, 2f, 1, 2 such, 1 replicas,
    2 rows, 2 requests, 2f, 1 replicas, 2 false, 2 times, 29 messages, 4 replicas, 92 with, 7, 191 with, 10,
    3f, 2 quorums, 3f, 1 replicas, 4 for, 3 replicas, 2 signatures, 2 such, 2f, 1 commits`,
};
