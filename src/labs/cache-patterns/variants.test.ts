/** What the story says of each variant, and the paths that the diagram draws. */
import { describe, expect, it } from 'vitest';
import type { Slots } from '../../nodes/display/details/slots';
import { viewOfDetails, type DetailsView } from '../../run/cards/details';
import type { Session } from '../../run/session';
import type { KnobValues } from '../../scenario/model/build';
import type { Figure } from '../../scenario/lab/lesson';
import { loadDetails } from '../../scenario/model/parts';
import { openLab } from '../testing/open-lab';
import { runFor } from '../testing/runs';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('cache-patterns');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

describe.each([1, 2, 3])('with seed %i', (seed) => {
  const measure = (id: string, metric: string, stat: Figure['stat'], knobs?: KnobValues): number =>
    playVariant(lab, lesson, id, { seed, knobs, fault: { inputs: [] }, figure: { metric, stat } }).value;

  it('write-behind writes less than write-through', () => {
    expect(measure('write-behind', 'db.writes', 'count')).toBeLessThan(
      measure('write-through', 'db.writes', 'count'),
    );
  });

  it('write-around caches no write', () => {
    expect(measure('write-around', 'cache.entries', 'max', { 'clients.writeRatio': 1 })).toBe(0);
  });
});

const detailsOf = (session: Session): DetailsView =>
  viewOfDetails(session, { cards: lab.opening?.opened ?? [], names: {} });
const pathOf = (session: Session): string[] =>
  detailsOf(session).arrows.map(
    ({ from, to, text }) => `${from}>${to} ${text.replace('stale ', '').split(/[ |]/)[0]}`,
  );

const THROUGH = ['app>cache get', 'cache>db load', 'db>cache value', 'cache>app value'];
const HIT = ['app>cache get', 'cache>app hit'];
const INVALIDATE = ['app>db write', 'app>cache delete'];

it.each(
  Object.entries({
    'cache-aside': [
      'app>cache get',
      'cache>app miss',
      'app>db load',
      'db>app value',
      'app>cache fill',
      ...INVALIDATE,
    ],
    'read-through': [...THROUGH, ...INVALIDATE],
    'refresh-ahead': [...HIT, 'cache>db reload', ...INVALIDATE],
    'write-around': [...HIT, 'app>db write'],
  }),
)('draws the paths of %s after a live switch, and none of the previous strategy', (id, path) => {
  const settings = Object.entries(variants.list.find((one) => one.id === id)?.knobs ?? {});
  const inputs = settings.map(([target, value]) => `3s set ${target} ${String(value)}`);
  for (const previous of ['writeBehind', 'cacheAside']) {
    const options = { knobs: { ...lesson.opening, 'app.strategy': previous }, inputs };
    expect(pathOf(runFor(lab, 3.1, options)).filter((arrow) => !path.includes(arrow))).toEqual([]);
    expect(pathOf(runFor(lab, 7, options))).toEqual(path);
  }
});

it.each([2.4, 2.8, 3.5])('draws no lost message as current once the cache is back, at %d s', (toSec) => {
  const { arrows } = detailsOf(playVariant(lab, lesson, 'cache-aside', { figure: { toSec } }).session);
  // At 2.4 s both examples are from before the restart.
  expect(arrows.length > 0).toBe(toSec > 2.4);
  expect(arrows.filter(({ fate }) => fate === 'lost')).toEqual([]);
});

it('draws an update in place of the delete', () => {
  const session = runFor(lab, 4, { inputs: ['3s set app.updatesInsteadOfDeleting true'] });
  expect(pathOf(session).slice(-2)).toEqual(['app>db write', 'app>cache update']);
});

it('draws an entry as reloading only when its lifetime has passed the mark', () => {
  const knobs = { 'cache.refreshAtRatio': 0.6 };
  const reloading = [2, 3, 4]
    .map((toSec) => playVariant(lab, lesson, 'refresh-ahead', { knobs, figure: { toSec } }).session)
    .flatMap((session) => (detailsOf(session).cards.cache?.widgets[0] as Slots).slots)
    .filter(({ note }) => note?.includes('reloading'));
  expect(reloading).not.toEqual([]);
  for (const { life, lifeMark } of reloading) {
    expect(lifeMark).toBeCloseTo(0.4);
    expect(life).toBeLessThanOrEqual(0.4);
  }
});

it('draws the value of an update on its arrow and in its entry', () => {
  const { arrows, cards } = detailsOf(
    runFor(lab, 4, {
      knobs: { ...lesson.opening, 'app.strategy': 'cacheAside', 'app.updatesInsteadOfDeleting': true },
    }),
  );
  const entries = (cards.cache?.widgets[0] as Slots).slots.map(
    ({ title, value }) => `update ${title} = ${value?.split(' → ').at(-1)}`,
  );
  expect(entries).toContain(arrows.at(-1)?.text.split('|')[0]);
});

it('draws a deleted entry with its old value only', () => {
  const deleted = [2, 3, 4]
    .map((sec) => runFor(lab, sec, { knobs: { ...lesson.opening, 'app.strategy': 'cacheAside' } }))
    .flatMap((session) => (detailsOf(session).cards.cache?.widgets[0] as Slots).slots)
    .filter(({ was }) => was !== undefined);
  expect(deleted).not.toEqual([]);
  expect(deleted.filter(({ value }) => value !== undefined)).toEqual([]);
});
