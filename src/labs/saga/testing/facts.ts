import { expect } from 'vitest';
import { diskOf } from '../../../kernel/index';
import { SAGA_PARTICIPANT } from '../../../nodes/saga/kinds';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['temporal', 'roll back across microservices', 'compensating transactions'],
  otherStoryNumbers: `4 services, 3 steps, third of, 6 bugs, 7, 3.0 s, 7.9 s, 3.7 s, 3.4 s, 3.3 s, 7.6 s,
    0.5 finished, 2.2 has`,
  lastingLoss: ['orchestrator.abandoned', '4s..8s set shipping.refusalRatio 1'],
  cardsAtSteps: (...steps) => {
    expect(steps.map((one) => one.between('orchestrator', 'payments'))).toEqual([
      ['hold'],
      ['hold', 'undo'],
      ['hold', 'undo: turned-back'],
    ]);
    expect(steps.map((one) => one.phone('web').verdict?.stress)).toEqual(['hurts', 'calm', 'hurts']);
  },
  cardsAfterFault: {
    rule: 'a participant and the buyer show what the books hold, whatever the orchestrator believes',
    targets: ['payments', 'inventory', 'shipping', 'orchestrator'],
    check: ({ cards, node, entries, words }) => {
      const order = Number(cards.orchestrator?.follows?.split(' ')[1]);
      const held = (id: string) => diskOf(node(id), SAGA_PARTICIPANT)?.books.holdings.get(order)?.state;
      expect(order).toBeGreaterThan(0);
      for (const id of ['orders', 'payments', 'inventory', 'shipping'])
        expect(entries(id)[0].state === 'due', id).toBe(held(id) === undefined);
      expect(/still held|held for now/.test(words('web'))).toBe(held('payments') === 'held');
    },
  },
};
