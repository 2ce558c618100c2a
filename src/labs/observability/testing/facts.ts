import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['prometheus', 'otel', 'open telemetry', 'too many alerts'],
  storyNumbers: ({ open }) => [
    `through ${open('services.present')} services`,
    `them ${1 / open.sec('metrics.scrapeMs')} times a second`,
    `${100 * (1 - open('metrics.allowedRatio'))} % of requests`,
    `above ${open('metrics.burnLimit')}`,
    `here: ${open('metrics.windowSec')} s and ${open('metrics.windowSec') / 12} s`,
  ],
  otherStoryNumbers: `3 signals, 30 days, 5 minutes, 2021 roblox, 73 hours, 2022, 100 ms, 2, 7,
    3.14 scrapes, fourth signal, 4`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured].map((one) => one.pile('front').level)).toEqual([
      broken.count('front.untracedErrors'),
      0,
    ]);
    expect(cured.pile('collector', -1).level).toBeGreaterThan(3 * broken.pile('collector', -1).level);
    const kept = cured.pile('collector', -1);
    expect(kept.level + (parseInt(kept.note?.words[0] ?? '') || 0)).toBe(
      broken.pile('front').level + broken.pile('collector', -1).level,
    );
    expect(price.pile('collector').level).toBe(price.gauge('collector.undecided'));
  },
  cardsAfterFault: {
    rule: 'a trace from before the fault is not shown',
    targets: ['front'],
    check: ({ words }) => {
      expect(words('collector')).toMatch(/No new trace|It has no trace/);
    },
  },
};
