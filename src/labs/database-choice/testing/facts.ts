import { expect } from 'vitest';
import type { WidgetData } from '../../../drawing/widgets/renderers';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['sql vs nosql', 'mongo', 'which db should I use?'],
  storyNumbers: ({ open }) => [
    `on ${open('databases.present')} families`,
    `over ${open('shards.present')} shards. Here they share ${open('shards.present')} machines`,
  ],
  otherStoryNumbers: `4 tasks, 2 more, 2 writes, 1 the, 2, 20 one, 2 shards, 4 guarantees, 2 records,
    2 single, 4 families, 2 round`,
  lastingLoss: ['app.halfTransfers', '4s..6s crash shard2'],
  cardsAtSteps: (...steps) => {
    const fates = steps.map(({ cards }) => (cards['key-value']?.widgets[0] as WidgetData<'coins'>).are);
    expect(fates).toEqual(['lost', 'kept', 'given']);
  },
  cardsAfterFault: {
    rule: 'a database that is down or cut off carries out no transfer',
    targets: ['relational', 'key-value'],
    check: ({ cards, target }) => {
      expect(cards[target]?.widgets).toMatchObject([{ steps: [{ items: [] }, { items: [] }] }]);
    },
  },
};
