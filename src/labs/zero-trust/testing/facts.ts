import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['jwt', 'OAuth', 'somebody stole a token', 'authorization'],
  storyNumbers: ({ open, base }) => [
    `${base('auth.tokenSec')} s in the experiments`,
    `costs ${open.roundTripMs('gateway', 'policy') + open('policy.serviceTimeMs')} ms`,
    `last only ${open.sec('gateway.decisionMs')} s`,
  ],
  otherStoryNumbers: '401, 403, 8 bad, 7009, 3, 9700, 2, 503, 3 variants',
  laptopCaption: 'Long-lived tokens',
  cardsAtSteps: (_, cured) => {
    const [token, other] = cured.of('lease', 'auth')[0].spans;
    expect(other).toBeUndefined();
    // A token tells its end in whole seconds.
    expect(Math.abs(token.untilUs - token.fromUs - 3e6)).toBeLessThanOrEqual(1e6);
  },
  cardsAfterFault: {
    rule: 'a gateway shows no request of a sender that is cut off, and rejects none that passed all checks',
    targets: ['gateway', 'app'],
    check: ({ cards, target, words }) => {
      const lanes = (cards.gateway?.widgets ?? []).flatMap((one) => (one.is === 'gates' ? one.lanes : []));
      expect(lanes.length === 0).toBe(target === 'gateway');
      expect(words('gateway')).not.toMatch(/rejected: (timeout|no server)/);
    },
  },
};
