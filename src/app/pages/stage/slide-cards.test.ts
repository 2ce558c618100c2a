import { expect, it } from 'vitest';
import { nodesMentionedBy, rowLayout, withCards } from './slide-cards';

const nodes = [
  { id: 'clients', group: '', isSource: true },
  { id: 'lb', group: '', isSource: false },
  { id: 's1', group: 'servers', isSource: false },
  { id: 's10', group: 'servers', isSource: false },
];

it('finds whole names, and a member in place of its group', () => {
  expect(nodesMentionedBy({ atSec: 0, caption: 'Clients ask the servers.' }, nodes)).toEqual([
    'clients',
    'servers',
  ]);
  const stop = { atSec: 0, caption: 'Of the servers, s10 is slow.', look: { nodes: ['lb'] } };
  expect(nodesMentionedBy(stop, nodes)).toEqual(['lb', 's10']);
});

it('links only neighbours in a row', () => {
  expect(rowLayout(['clients', 'lb', 's1'], nodes).unused).toEqual([['clients', 's1']]);
});

it('adds the cards that a picture lacks, sources at the left', () => {
  const opening = { cards: ['lb'], columns: [1] };
  expect(withCards(opening, ['lb'], nodes)).toBe(opening);
  expect(withCards(opening, ['s1', 'clients'], nodes)).toEqual({
    cards: ['clients', 'lb', 's1'],
    columns: [1, 1, 1],
  });
});
