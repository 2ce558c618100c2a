import type { LabFacts } from '../../testing/lab-facts';
import { speedOf } from '../../testing/story-numbers';

export const facts: LabFacts = {
  searchPhrases: ['multi paxos'],
  storyNumbers: ({ open, slowdown }) => [speedOf(slowdown), `among ${open('servers.present')} servers`],
  otherStoryNumbers: `2 phases, 2 majorities, 1 stays, 2, 2 proposers, 3 outcomes, 4 message, 2 proposers,
    2 phases, 2 quorums, 1 quorum, 1 brings, 2 values, 2006, 5 servers, 2012, 10 s, 5.0 runs, 2 majorities,
    2 values, 2 proposers, 2 times, 2 crashes, 3 down, 3 elect, 2 commit, 4 elect, 2 commit`,
};
