import { expect } from 'vitest';
import { stateOf } from '../../../kernel/index';
import { CHAT_CROWD } from '../../../nodes/chat/kinds';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['whatsapp', 'websocket reconnects'],
  storyNumbers: ({ open }) => [
    `in ${open('writers.rooms')} rooms, and of ${open('crowds.present')} crowds of ${open('crowds.clients')} idle`,
    `${(open('crowds.present') * open('crowds.clients')) / open('gateways.present')} clients at ${open('gateways.handshakesPerSec')} a second`,
  ],
  otherStoryNumbers: `8 senders, 3 bounded, 2017, 10 million, 30 s, 20 s, 2 loses, hundred users, 100 ms,
    2 times, 10 million, 2000 messages, 9 of, 10, 20 s, 30 s`,
  laptopCaption: 'opens up to',
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured, price].map((one) => one.phone('crowds').verdict?.text)).toEqual([
      'You cannot connect.',
      'You wait for your turn.',
      'You wait for your turn.',
    ]);
    expect(broken.between('gateway2', 'crowd')).toEqual(['rejected']);
    expect([broken, cured].map(({ cards }) => cards.gateway2?.said?.value)).toEqual([
      broken.count('gateway2.refused').toLocaleString('en-US'),
      '0',
    ]);
  },
  cardsAfterFault: {
    rule: 'a gateway counts only its own clients, and nobody is rejected or paced without a cause',
    targets: ['gateway1', 'gateway2'],
    check: ({ cards, nodes, words, count }) => {
      const open = nodes
        .flatMap((node) => stateOf(node, CHAT_CROWD)?.shares ?? [])
        .reduce((sum, share) => sum + (share.gateway === 'gateway2' ? share.open : 0), 0);
      const shown = (cards.gateway2?.widgets ?? [])
        .flatMap((one) => (one.is === 'crowd' && one.form === 'fills' ? one.parts : []))
        .reduce((sum, part) => sum + part.count, 0);
      expect(shown).toBeLessThanOrEqual(open);
      expect(words('gateway2')).not.toMatch(/opens \d/);
      expect(words('gateway2') + words('crowds')).not.toMatch(/one by one|your turn/);
      if (count('gateway1.refused') + count('gateway2.refused') === 0)
        expect(words('crowds')).not.toContain('Rejected');
    },
  },
};
