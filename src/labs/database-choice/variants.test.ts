import { expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { labAtRevision } from '../../run/shared/saved-moment';
import { runViewOf } from '../../run/metrics/view';
import { loadDetails } from '../../scenario/model/parts';
import { runFor } from '../testing/runs';
import { lab } from './lab';
import { diskOf } from '../../kernel/index';
import type { Slots } from '../../nodes/display/details/slots';
import { STORE_SHARD } from '../../nodes/stores/kinds';
import { INITIAL_POSTS } from '../../patterns/access-paths/index';
import { keyValue, search } from './variants';

await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

// Friends of friends, a transfer, the newest orders, a profile.
it.each([
  ['relational', [1, 1, 1, 1], [420, 2, 80, 3], true],
  ['document', [2, 1, 1, 1], [21, 2, 20, 1], true],
  ['key-value', [21, 2, 21, 1], [21, 2, 21, 1], false],
  ['wide-column', [2, 2, 1, 1], [420, 2, 20, 1], false],
  ['graph', [1, 1, 1, 1], [21, 2, 100, 1], true],
  ['search', [2, 2, 1, 1], [21, 2, 20, 1], false],
])('%s after a live switch: round trips, rows, and transfers in a crash', (id, trips, rows, isAtomic) => {
  const inputs = [`0.1s set app.databases ${id}`, '5s crash shard2'];
  const session = runFor(lab, 9, { knobs: { 'app.users': 30 }, inputs });
  const { lists } = viewOfDetails(session, { cards: [{ id: 'app' }], names: {} }).cards.app
    ?.widgets[0] as Slots;
  expect(lists?.map(({ items }) => items.length)).toEqual(trips);
  expect(lists?.map(({ note = '' }) => parseInt(note))).toEqual(rows);
  expect(runViewOf(session).held('money-conserved')).toBe(isAtomic);
});

// Each task takes 80 ms on the links, and at its shard 10 ms, 0.05 ms for each row and 0.5 ms for each page.
it.each([
  ['key-value', 0, 90.55],
  ['document', 0, 91.55],
  ['relational', 0, 94.65],
  ['wide-column', 1, 90.05],
  ['document', 1, 94.55],
  ['search', 1, 100.55],
])('%s with a write ratio of %i takes %f ms for a profile', (id, writeRatio, ms) => {
  const profiles = {
    'app.workload': 'keys',
    'app.writeRatio': writeRatio,
    'shards.serviceShape': 'constant',
  };
  const run = runViewOf(runFor(lab, 3, { knobs: { ...profiles, 'app.databases': id } }));
  expect(run.mean('responseTimeMs')).toBeCloseTo(ms, 1);
});

it('a key-value store sends all posts to the app, which draws only the matches', () => {
  const session = runFor(lab, 3, { knobs: { ...keyValue.knobs, 'app.workload': 'text' } });
  const { lists } = viewOfDetails(session, { cards: [{ id: 'app' }], names: {} }).cards.app
    ?.widgets[0] as Slots;
  expect(lists?.[0].items.slice(1).map(({ text }) => text)).toEqual(['scan', 'scan', 'scan', 'scan']);
  // Every eleventh post has the word.
  expect(lists?.[1].total).toBeCloseTo(INITIAL_POSTS / 11, -1);
  expect(runViewOf(session).count('app.missedPosts')).toBe(0);
});

const knobs = { ...search.knobs, 'app.workload': 'text', 'app.users': 40 };

it('a search finds every new post once the refresh interval is 0', () => {
  const run = runViewOf(runFor(lab, 5, { knobs, inputs: ['2s set shards.refreshMs 0'] }));
  expect(run.count('app.missedPosts', 0, 2)).toBeGreaterThan(0);
  expect(run.count('requests.completed', 3, 5)).toBeGreaterThan(0);
  expect(run.count('app.missedPosts', 3, 5)).toBe(0);
});

it('the posts that a shard had buffered when it crashed are indexed after its restart', () => {
  const session = runFor(lab, 2.9, { knobs, inputs: ['2.9s..3.5s crash shard2'] });
  const postsNow = () =>
    session.sim.world.nodes.flatMap((node) => diskOf(node, STORE_SHARD)?.posts.get('search') ?? [])[1];
  const buffered = [...postsNow().buffer.keys()];
  expect(buffered[0]).toBeGreaterThan(INITIAL_POSTS);
  session.advance(5e6);
  expect([...(postsNow().index?.values() ?? [])].flat()).toEqual(expect.arrayContaining(buffered));
});

it('the release without graph and search keeps its diagram, charts and experiments', async () => {
  const old =
    (await labAtRevision({ lab: 'database-choice', revision: '669116de', scenario: null }, lab)) ??
    expect.fail();
  const { opening, invariants, invitation, views, experiments } = lab;
  expect(old).toMatchObject({
    opening,
    invariants,
    invitation,
    views,
    experiments: [...experiments.slice(0, 4), ...experiments.slice(8)],
  });
  expect(old.charts.map(({ series }) => series.length)).toEqual([4, 4, 4, 4, 1]);
});
