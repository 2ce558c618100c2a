import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import { stateOf } from '../../../kernel/index';
import { LEASE_CANDIDATE } from '../../../nodes/leases/kinds';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['we have two leaders', 'kubernetes leader election'],
  storyNumbers: ({ open }) => [
    `${open('nodes.present')} nodes can run`,
    `lead for ${open.sec('nodes.ttlMs')} seconds`,
    `renews it every ${open.sec('nodes.renewMs')} seconds`,
    `began ${open.sec('nodes.trustMs')} seconds ago`,
    `Here that is ${open('nodes.ttlMs') / open('nodes.trustMs')}`,
  ],
  otherStoryNumbers: '2 do, fifth second, 2 at, 2, 1, 60 %, 8, 11.4 s, 11.6 s, 13.4 s, 2',
  lastingLoss: ['storage.updatesLost', '4s..12s cut n1<->store'],
  cardsAtSteps: (broken, cured, price) => {
    const writes = ({ arrows }: StepScene) =>
      arrows.flatMap(({ to, look }) => (to === 'storage' ? look : []));
    expect(writes(broken).sort()).toEqual(['asks', 'wrong']);
    expect(writes(cured)).toEqual(['asks']);
    expect([broken.fates, cured.fates]).toEqual([['lost'], ['lost']]);
    const { fromUs = 0, untilUs = 0, says = [] } = price.of('lease', 'nodes')[0].vacancy ?? {};
    const countedMs = ['n1', 'n2', 'n3'].reduce((sum, id) => sum + price.count(`${id}.leaderlessMs`), 0);
    expect(says[0]).toBe(`${Math.round(countedMs).toLocaleString('en-US')} ms without a leader`);
    expect(untilUs - fromUs).toBeGreaterThanOrEqual(countedMs * 1000 - 1000);
  },
  cardsAfterFault: {
    rule: 'the storage says that there is no leader only when there is none, and an expired lease is no lease',
    targets: ['storage', 'n1', 'store'],
    check: ({ nodes, words, arrows, target }) => {
      if (target === 'store' && words('store').includes('expired'))
        expect(arrows.map(({ note }) => note)).not.toContain('with the lease');
      const isLed = nodes.some((node) => stateOf(node, LEASE_CANDIDATE)?.leasing.lease.mode === 'holding');
      expect(isLed && words('storage').includes('No leader')).toBe(false);
    },
  },
};
