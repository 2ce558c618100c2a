import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['pubsub', 'MQTT', 'subscribers miss messages'],
  otherStoryNumbers: 'fifth, 5 seconds, 2 bugs, 7.2 s, 7, 2.4 s',
  lastingLoss: ['screen.missed', '4s..8s crash screen'],
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.cells('screen', 0, 'gap')).toBe(broken.count('screen.missed'));
    expect(cured.cells('screen', 0, 'gap')).toBe(0);
    expect(price.cells('broker', 1, 'waits')).toBe(price.gauge('broker.waiting'));
  },
};
