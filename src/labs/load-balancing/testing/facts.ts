import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'nginx',
    'HAProxy',
    'loadbalancer',
    'load bal',
    'round-robin',
    'one of our servers gets all the traffic',
  ],
  storyNumbers: ({ open, base }) => [
    `can serve ${open.capacity('s1')} req/s; the clients send ${open('clients.ratePerSec')}`,
    `there are ${open('servers.present')} servers`,
    `${1 / open.sec('lb.probeIntervalMs')} times a second a health check`,
    `After ${open('lb.unhealthyThreshold')} consecutive failures`,
    `at most ${base.sec('lb.probeIntervalMs') * base('lb.unhealthyThreshold') + base.sec('lb.probeTimeoutMs')} s after the crash`,
  ],
  otherStoryNumbers: `2 choices, 2 servers, third health, 5 times, quarter of, 10 servers, 90 %, 10 service,
    5.7 with, 3.0 with, 2 choices, 1.9 with, 2 choices, 80 %, 3 servers, 4, 2 bugs, 2 times, 2 draws,
    7 that, 1.3 s, 7 a, 9.5 s, 2 choices, 3.4, 2 choices, 3.3, 2 s, 3 failures, 2 successes, 2 random,
    2 random`,
  essayNumbers: ({ figure }) => [
    `It has ${figure('one-server')('s1.workers')} workers`,
    `That takes ${figure('one-server').sec('s1.serviceTimeMs')} seconds`,
    `another ${figure('one-server').roundTripMs('clients', 's1') / 1000} seconds`,
    `serve ${figure('round-robin')('clients.ratePerSec')} requests`,
    `a request after ${figure('health-checks').sec('lb.serverTimeoutMs')} seconds`,
    `takes ${figure('health-checks')('lb.unhealthyThreshold')} in a row`,
    `after ${figure('ejection')('lb.failuresInARow')} errors`,
    `timeout is now ${figure('together').sec('lb.serverTimeoutMs')} seconds`,
  ],
  otherEssayNumbers: `4 servers, quarter of, 0.5 of, 3.6 seconds, 2, 4 servers, 5 times, quarter of, 3 have,
    fourth user, 2 strategies, tenth of, 4 equally, 5 seconds, 12 seconds, 5 times, 2 at, 2, 5 second,
    2 choices, 2 random, quarter of, 3 seconds, 7 requests, 3, fourth request, quarter of, 40 %,
    0.8 seconds, 2.8, 10 %, 4, 2 random, 2 and, 0.5 requests, 3 servers, 3 times, 3 faults, 3, 2 choices`,
  laptopCaption: 'workers busy',
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.shares('lb')[2].share).toBeCloseTo(0.25, 1);
    expect(cured.shares('lb')[2].share).toBeLessThan(0.15);
    expect(price.shares('lb')[1].share).toBeGreaterThan(0.3);
  },
};
