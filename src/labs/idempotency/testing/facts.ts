import { expect } from 'vitest';
import type { WidgetData } from '../../../drawing/widgets/renderers';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'my customers were charged twice',
    'charged twice',
    'double charges',
    'a customer got billed two times',
    'chraged twice',
    'users pay more than once',
    'stripe',
    'idempotant',
    'duplicate payments',
  ],
  storyNumbers: ({ experiment }) => [`See it with ${experiment('short-keys')('clients.keyBits')} bits`],
  otherStoryNumbers: `2 cases, 2 times, 2 times, 409, 422, 5 bugs, 7, 1.2 s, 1.2 s, 5.4 s, 1.3 s, 1.3 s,
    2 times, 2, 2 orders, 2, 32 bits, 77000 orders, 0.5, 2 times`,
  essayNumbers: ({ figure }) => [`${figure('bad-day')('apps.users')} customers keep`],
  otherEssayNumbers: `2 times, 5 different, 2 unlucky, 2 customers, 2 times, 2 times, 2 policies, 2 times,
    4 characters, 2 losses, 1 of, 2 does, 2 times, 2 keys, 2 payments, 409 conflict, 2 unlucky, 2 disks,
    2 times, 2 writes, 2 places, 2 crashes, 409 as, 15%, 2 times, 1, 2 times, 2 times, 24 hours`,
  lastingLoss: ['ledger.chargedAgain', '4s..6s cut pay1->clients'],
  cardsAtSteps: (...steps) => {
    expect(steps.map((one) => one.between('pay', 'ledger').slice(1))).toEqual([
      ['charge again'],
      ['same key'],
      ['charge again'],
    ]);
    const below = (card: string) =>
      steps.map((one) => (one.all(card)[0] as Extract<WidgetData<'log'>, { form: 'list' }>).below?.state);
    expect(below('pay1')).toEqual(['harm', 'good', 'harm']);
    expect(below('ledger')).toEqual(['harm', 'due', 'harm']);
  },
};
