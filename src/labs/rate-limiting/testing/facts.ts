import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['429', 'HTTP 429 Too Many Requests', 'ratelimit', 'noisy neighbor', 'throttling'],
  storyNumbers: ({ open, base, variant }) => [
    `In the experiments, the API serves ${base.capacity('api')} req/s`,
    `here ${open('gateways.limiterLimit')} times in ${open.sec('gateways.limiterWindowMs')} s`,
    `count every ${open.sec('gateways.limiterWindowMs')} seconds`,
    `then ${open('gateways.limiterLimit') / open.sec('gateways.limiterWindowMs')} req/s`,
    `round trip of ${open.roundTripMs('g1', 'store')} ms`,
    `has ${variant('leaky-bucket')('gateways.limiterBurst')} slots in the diagram`,
  ],
  otherStoryNumbers: `20 one, 60 req, 429 and, 6 algorithms, 2 counters, 2 windows, fourth gateway, 2 times,
    2017 cloudflare, 0.003 %, 3 bugs, 4.5 s, 7, 4.6 s, 5.2 s, 8.0 s, 2 windows, thousand clients, 2026, 503,
    5 is, 6 here, 6, 2026, 5000 rest, 100 at, 100 at, 2 windows, 2 counters, 20 in`,
  cardsAtSteps: (broken, cured, price) => {
    const reply = ({ arrows }: StepScene) => arrows.find(({ to }) => to === 'lb')?.text.split('|')[0];
    expect([broken, cured, price].map(reply)).toEqual(['rejected', '429 for bot', '429 for clients']);
    expect(cured.of('vessel', 'gateways')[0].level).toBeLessThan(3);
    expect(price.said('api', 'g1')).toEqual([]);
  },
};
