import { expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { loadDetails } from '../../scenario/model/parts';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';
import { variants } from './variants';

/** A figure of each variant, in the order of the menu. */
function figures(options: Parameters<typeof playVariant>[3]): number[] {
  return variants.list.map(({ id }) => playVariant(lab, lesson, id, options).value);
}

it('loses updates to a pause unless tokens are checked', () => {
  expect(figures({ fault: lesson.break }).map(Boolean)).toEqual([true, false, true]);
});

it('goes on without a lock server only under Redlock, also without two', () => {
  const figure = { metric: 'storage.writes', fromSec: 1, toSec: 4 };
  expect(figures({ fault: { inputs: ['0s crash l1'] }, figure }).map(Boolean)).toEqual([false, false, true]);
  expect(playVariant(lab, lesson, 'redlock', { figure }).value).toBeGreaterThan(0);
});

it('draws no token under Redlock, even if the storage would check one', async () => {
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const { session } = playVariant(lab, lesson, 'redlock', { knobs: lesson.cure.knobs });
  const cards = ['l1', 'c1', 'storage'].map((id) => ({ id }));
  const drawn = JSON.stringify(viewOfDetails(session, { cards, names: {} }));
  expect(drawn).toContain('there are no tokens');
  expect(drawn).not.toMatch(/"token":|really holds/);
});
