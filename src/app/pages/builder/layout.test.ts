import { expect, it } from 'vitest';
import { cardsOf } from '../../../scenario/cards/cards';
import { check } from '../../../builder/check';
import { connect } from '../../../builder/connect';
import { copy, paste } from '../../../builder/copying';
import { remove, rename } from '../../../builder/edits';
import { lanesOf, placed } from '../../../builder/lanes';
import { setCount } from '../../../builder/members';
import { draw, made, SHOP } from '../../../builder/testing/draw';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { part, runSystem, systemOf } from '../../../labs/testing/own-system';
import { everyNth } from '../../../kernel/testing/effort';
import { kindNames } from '../../../nodes/index';
import { buildModel } from '../../../scenario/model/build';
import { builtIn as kinds } from '../../../scenario/model/parts';
import { arrangeInLanes } from './arrange';
import { updateLayoutInPlace, layOut, spotAt, type Layout } from './layout';

it.each(everyNth(testedLabs, 4, 2).map(({ id }) => id))(
  '%s opens in the builder with its hash, and can be edited',
  async (id) => {
    const { scenario } = (await openLab(id)).lab;
    const opened = arrangeInLanes(kinds, scenario);
    for (const isTurned of [false, true]) {
      const { cards, links } = layOut(kinds, opened, 900, isTurned);
      expect(cards.flatMap(({ card }) => card.nodes)).toHaveLength(scenario.nodes.length);
      expect(links.filter(({ path }) => /NaN|Infinity|undefined/.test(path))).toEqual([]);
      const meeting = cards.flatMap((a) =>
        cards.filter(
          (b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
        ),
      );
      expect(meeting).toHaveLength(cards.length);
    }
    expect(check(kinds, opened).about).not.toBe('gap');
    expect(runSystem(opened, 2).session.sim.hashHex()).toBe(runSystem(scenario, 2).session.sim.hashHex());
    for (const { name, count } of cardsOf(opened)) {
      const edits = [
        rename(kinds, opened, name, 'mine'),
        setCount(kinds, opened, name, count + 1),
        remove(kinds, opened, [name]),
        paste(kinds, opened, copy(opened, [name])),
      ];
      for (const edit of edits.filter(({ ok }) => ok)) buildModel(kinds, made(edit));
    }
  },
);

it('every kind has a card and a line', () => {
  for (const kind of kindNames) {
    const scenario = systemOf(part('one', kind));
    expect(layOut(kinds, scenario, 900, false).cards, kind).toHaveLength(1);
    expect(check(kinds, scenario).says, kind).not.toMatch(/NaN|undefined/);
  }
});

it('a part is dropped into a lane, or between two', () => {
  const shop = draw(SHOP);
  const layout = layOut(kinds, shop, 900, false);
  const { x, y } = layout.cards[1];
  const dropped = (dx: number, dy: number) =>
    placed(lanesOf(shop), 'new', spotAt(layout, { x: x + dx, y: y + dy }).spot).join(' ');
  expect([dropped(20, -20), dropped(20, 200), dropped(-20, 0), dropped(2000, 0)]).toEqual([
    'clients new,lb api db',
    'clients lb,new api db',
    'clients new lb api db',
    'clients lb api db new',
  ]);
});

function gapBefore({ cards, isTurned }: Layout, name: string): number {
  const own = cards.find(({ card }) => card.name === name);
  const ends = cards
    .filter(({ lane }) => lane + 1 === own?.lane)
    .map(({ x, y, width, height }) => (isTurned ? y + height : x + width));
  return ((isTurned ? own?.y : own?.x) ?? 0) - Math.max(0, ...ends);
}

it.each([
  [1400, false],
  [600, false],
  [375, true],
])('at %i px, a link to a later lane moves no card, but to make room for itself', (width, isTurned) => {
  const across = isTurned ? 'x' : 'y';
  let scenario = draw('clients balancer service service service cache database queue worker');
  const first = layOut(kinds, scenario, width, isTurned);
  let layout = first;
  for (const from of first.cards.toReversed())
    for (const to of first.cards.filter(({ lane }) => lane > from.lane)) {
      const edit = connect(kinds, scenario, from.card.name, null, to.card.name);
      if (!edit.ok) continue;
      scenario = edit.value;
      const before = layout;
      layout = updateLayoutInPlace(kinds, scenario, before) ?? layOut(kinds, scenario, width, isTurned);
      for (const now of layout.cards) {
        const old = before.cards.find(({ card }) => card.name === now.card.name) ?? now;
        expect(now[across]).toBe(old[across]);
        const growth = gapBefore(layout, now.card.name) - gapBefore(before, now.card.name);
        const { lane } = first.cards.find(({ card }) => card.name === now.card.name) ?? now;
        if (lane > from.lane && lane <= to.lane) expect(growth).toBeGreaterThanOrEqual(0);
        else expect(growth).toBe(0);
        expect(growth).toBeLessThan(isTurned ? now.height : now.width);
      }
    }
  expect(layout.vacated?.map(({ says }) => says)).toEqual(['api-b has joined api', 'api-c has joined api']);
  for (const next of [
    draw('cdn', scenario),
    draw('cache>db', scenario),
    made(remove(kinds, scenario, ['db'])),
  ])
    expect(updateLayoutInPlace(kinds, next, layout)).toBeNull();
});

it('the links of a chain move no card', () => {
  const unlinked = layOut(kinds, draw('clients balancer service*2 database'), 700, false);
  const places = (layout: Layout | null) => layout?.cards.map(({ x, y }) => [x, y]);
  expect(places(updateLayoutInPlace(kinds, draw(SHOP), unlinked))).toEqual(places(unlinked));
});
