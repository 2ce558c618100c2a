import { expect } from 'vitest';
import { usersAt } from '../../../nodes/replication/region-users/addresses';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['disaster recovery', 'us-east-1 is down', 'data center outage'],
  storyNumbers: ({ open, base }) => [
    `${open('users.present') * open('users.ratePerSec')} req/s, ${10 * open('users.writeRatio')} in 10`,
    `sees ${open('dns.failedChecks')} health checks`,
    `after ${open('dns.failedChecks') - 0.5} check intervals`,
    `The experiments run this ${60 / base.sec('dns.ttlMs')} times as fast`,
  ],
  otherStoryNumbers: `2 objectives, 5 minutes, 20 s, 0.5 of, 4 steps, third site, 0.5 the, 43 seconds,
    2 writes, 2, 53, 2026, 30 s, 3 failures, 60 s, 53 has, 18 %, 120 %, 2 regions, 50 %, 3 below, 67 %,
    2 times`,
  laptopCaption: 'servers up: overloaded',
  cardsAtSteps: (broken, cured) => {
    expect([broken, cured].map(({ of }) => of('crowd', 'west')[0].parts[0])).toMatchObject([
      { count: 4, says: ['servers up: overloaded', 'overloaded', 'up'] },
      { count: 8, says: ['servers up', 'up'] },
    ]);
    const [lost] = cured.of('log', 'east');
    expect(lost).toMatchObject({ said: { value: cured.count('lostWrites'), stress: 'hurts' } });
  },
  cardsAfterFault: {
    rule: 'users fail at a region that they cannot reach',
    targets: ['east', 'west', 'east-users'],
    check: ({ words, target, action, nodes }) => {
      const isFailing = target === 'east-users' ? action === 'isolate' : usersAt(nodes, target) > 0;
      expect(words('users').includes(`still call ${target.slice(0, 4)}, and fail`)).toBe(isFailing);
    },
  },
};
