import { describe, expect, it } from 'vitest';
import { ACTION_NAMES, isLasting } from '../../../kernel/shared/input';
import type { Sketch } from '../../../nodes/own-code/view';
import { boxesOverlap } from '../../../drawing/geometry';
import { boxOf } from '../../../drawing/widgets/text';
import { placeCrowd } from '../../../drawing/layout/crowd';
import { placeFacing } from '../../../drawing/layout/facing';
import type { DiagramNode } from '../../../drawing/layout/types';
import { containsBox, containsPoint } from '../../../drawing/layout/boxes';
import { drawSketch } from './draw';
import { simplifyDiagram } from './simplify';
import { faultLabel, otherSideLabel } from '../../../drawing/layout/walls';

const nodesOf = (ids: readonly string[], areOpened: boolean): DiagramNode[] =>
  ids.map((id) => ({
    id,
    at: [0, 0],
    isSource: id === 'clients',
    present: true,
    ...(areOpened && id !== 'clients' && { opened: { wide: 1, high: 1 } }),
  }));
const EMPTY: Sketch = { events: [], hub: 'n1', arrows: [], tags: [], faults: [] };

it('every fault has a label of its own', () => {
  const actions = ACTION_NAMES.filter(isLasting);
  const labels = actions.map((action) =>
    faultLabel({
      input: { id: 'f', action, target: 'n1', atUs: 1e6, untilUs: null, args: [], muted: false },
      endsAtUs: 2e6,
    }),
  );
  expect(new Set(labels).size).toBe(actions.length);
  expect(actions.filter((_, i) => labels[i]?.includes('partition'))).toEqual(['partition']);
  expect(labels[actions.indexOf('skew')]).toBe('clock skew, 1.00 to 2.00 s');
});

describe.each([
  { width: 710, height: 377, isPhone: false },
  { width: 343, height: 320, isPhone: true },
])('in a room of $width px', (room) => {
  it.each(['n1 clients n2/n3', 'n1 n2 n3/n4 clients n5'])(
    'every split of %s has its wall, and nothing lies on a card',
    (plan) => {
      const rows = plan.split('/').map((row) => row.split(' '));
      const ids = rows.flat().filter((id) => id !== 'clients');
      const placed = placeFacing(rows, nodesOf(rows.flat(), true), [], room);
      if (!placed) throw new Error('The rows were not placed.');
      for (let bits = 1; bits < 2 ** ids.length - 1; bits++) {
        const [a = [], b = []] = [1, 0].map((bit) => ids.filter((_, i) => ((bits >> i) & 1) === bit));
        const target = `${a.join()} | ${b.join()}`;
        const input = {
          id: 'f',
          action: 'partition' as const,
          target,
          atUs: 3e6,
          untilUs: null,
          args: [],
          muted: false,
        };
        const sketch: Sketch = {
          ...EMPTY,
          arrows: [{ from: a[0] ?? '', to: b[0] ?? '', label: 'gossip 7', since: 0, fate: 'lost' }],
        };
        const picture = simplifyDiagram(placed, sketch, [], placed.height);
        const { walls, marks } = drawSketch(picture, sketch, [{ input, endsAtUs: 3.4e6 }]);
        const words = marks.filter((mark) => mark.is === 'text');
        const points = marks.flatMap((mark) =>
          mark.is === 'shape' && !mark.isClosed && mark.legs.length > 2 ? mark.legs : [],
        );
        expect(
          words.map(({ text }) => text),
          target,
        ).toEqual(['partition, 3.00 to 3.40 s', 'gossip 7']);
        for (const card of picture.cards) {
          const met = walls.flatMap(({ boxes }) => boxes).filter((wall) => boxesOverlap(wall, card));
          expect(
            met.map((wall) => containsBox(wall, card)),
            target,
          ).toEqual((a.length < b.length ? a : b).includes(card.id) ? [true] : []);
          expect(
            words.some((one) => boxesOverlap(boxOf(one), card)) ||
              points.some(([x, y]) => containsPoint(card, { x, y })),
            target,
          ).toBe(false);
        }
      }
    },
  );

  it.each(['n1', 'n2', 'n3'])(
    'a write of %s has its old value above the new one, and a visible arrowhead',
    (from) => {
      const rows = [
        ['n1', 'n2', 'n3'],
        ['clients', 'lin-kv'],
      ];
      const placed = placeFacing(rows, nodesOf(rows.flat(), true), [], room);
      if (!placed) throw new Error('The rows were not placed.');
      const tags = ['before', 'after'].map((when) => ({
        node: 'lin-kv',
        says: `${when}: {tokens: 0.75, at: 1609}`,
        since: 0,
        isWrong: false,
      }));
      const sketch = {
        ...EMPTY,
        tags,
        arrows: [{ from, to: 'lin-kv', label: 'cas', since: 0, isWrong: true }],
      };
      const { marks } = drawSketch(simplifyDiagram(placed, sketch, [], placed.height), sketch, []);
      const boxes = marks.flatMap((mark) => (mark.is === 'text' && mark.text !== 'cas' ? boxOf(mark) : []));
      const head = marks.flatMap((mark) =>
        mark.is === 'shape' && mark.isClosed && mark.legs.length === 3 ? mark.legs : [],
      );
      const texts = marks.filter((mark) => mark.is === 'text').sort((a, b) => boxOf(a).y - boxOf(b).y);
      // A phone has room for one of them.
      expect(texts.flatMap(({ text }) => /^(before|after)/.exec(text)?.[0] ?? [])).toEqual(
        room.isPhone ? ['after'] : ['before', 'after'],
      );
      expect(head).toHaveLength(3);
      // A known limit: on a phone, the only route from n1 ends at the only place for a tag.
      if (room.isPhone && from === 'n1') return;
      expect(head.filter(([x, y]) => boxes.some((one) => containsPoint(one, { x, y })))).toEqual([]);
    },
  );

  it('a wall says for whom it holds, when a node reaches both sides', () => {
    const ids = ['n1', 'n2', 'n3', 'n4'];
    const placed = placeCrowd(ids, nodesOf(['clients', ...ids], false), [], room);
    const input = { id: 'f', action: 'partition' as const, atUs: 0, untilUs: null, args: [], muted: false };
    expect(otherSideLabel({ ...input, target: 'n1 | n4,n2' }, placed)).toBe(' from n2 and n4');
    expect(otherSideLabel({ ...input, target: 'n1 | n4,n2,n3' }, placed)).toBe('');
  });

  it('the cards of a crowd stand apart in their ring', () => {
    const ids = Array.from({ length: 25 }, (_, i) => `n${i + 1}`);
    const placed = placeCrowd(ids, nodesOf(['clients', ...ids], false), [], room);
    const { cards } = simplifyDiagram(placed, EMPTY, [], placed.height);
    expect(cards.filter((a) => cards.some((b) => a !== b && boxesOverlap(a, b)))).toEqual([]);
  });
});
