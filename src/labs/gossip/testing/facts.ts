import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['SWIM', 'healthy nodes are declared dead'],
  storyNumbers: ({ open, base, result }) => [
    `asks ${open('members.helpers')} others`,
    ...result('crash')
      .slice(0, 3)
      .map((sec) => `| ${sec} s |`),
    `Among ${open('members.present')} members it lasts ${(open('members.suspicionFactor') * Math.log10(open('members.present'))).toFixed(1)} s`,
    `probe interval ${base.sec('members.periodMs')} s, timeout ${base('members.probeTimeoutMs')} ms, ${base('members.helpers')} indirect`,
    `multiplier ${base('members.suspicionFactor')}, a full state sync every ${base.sec('members.exchangeMs')} s`,
  ],
  otherStoryNumbers: `3 moments, 2008 a, 3 suspect, 35 s, fifth on, 5 servers, 0.6 for, 200 ms, 10 serf,
    0.15 s, 0.9 s, 2 messages, 9.8 %, 3 indirect, 4 paths, 0.06 %`,
  cardsAfterFault: {
    rule: 'the first line tells what has happened to the member, and nobody who knows that it is dead sends it requests',
    targets: ['m1', 'm3'],
    check: ({ words, action, target }) => {
      if (!words('members').includes('heard nothing')) expect(words('members')).not.toContain('a request is');
      expect(words('members')).toContain(
        action === 'isolate' ? `${target} is alive, but cut off` : `${target} is really down`,
      );
    },
  },
};
