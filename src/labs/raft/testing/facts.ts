import type { LabFacts } from '../../testing/lab-facts';
import { speedOf } from '../../testing/story-numbers';

export const facts: LabFacts = {
  searchPhrases: ['etcd', 'our cluster has no leader', 'raft'],
  storyNumbers: ({ open, slowdown }) => [
    speedOf(slowdown),
    `this lab | ${open('servers.electionTimeoutMinMs')}–${open('servers.electionTimeoutMaxMs')} ms | ${open('servers.heartbeatIntervalMs')} ms`,
  ],
  otherStoryNumbers: `2 clients, 2 servers, 2 majorities, 2 different, 2 leaders, 7 and, 8 of, 2 messages,
    7 each, 2 times, 0.5 is, 3 continents, 2 leaders, 2 of, 3 and, 3 of, 5 need, 2 members, 8, 3 parts,
    2 nodes, 2 out, 5, 2 servers`,
  essayNumbers: ({ figure }) => [
    `Every message takes ${figure('election').roundTripMs('s1', 's2') / 2} ms`,
    `heartbeat, every ${figure('election')('servers.heartbeatIntervalMs')} ms`,
    `We have ${figure('overlap')('servers.present')} servers`,
  ],
  otherEssayNumbers: `3 in, 2 things, tenth of, 2 more, 2 of, 3, 2 down, 2 majorities, 2 of, 3 servers,
    2 again, 2 times, 2 of, 3, 2, 0.5 a, 2 winners, 2 majorities, 2 times, 2 leaders, 2 rings, 2 healthy,
    5 servers, 10 seconds, 5 ms, 287 ms, 2, 3 and, 4, 3 writes, 2 servers, 3, 2, 2 raft, 3, 2, 3 and, 4 are,
    3, 2 of, 3 running, 2 outlines, 2 majorities, 2 votes, third would, 3 votes, 3 and, 3 don, 5 without,
    2 hold, 3 votes, 3 writes, 3 servers, 5, 4 need, 3 for, 3 do, 2 sites, 0.5 of, 10 times`,
};
