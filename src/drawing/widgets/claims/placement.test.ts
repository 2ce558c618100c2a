/** The drawings of key placement agree with where the simulation sends keys. */
import { expect, it } from 'vitest';
import { lab as hashing } from '../../../labs/consistent-hashing/lab';
import { lab as sharding } from '../../../labs/sharding/lab';
import { lesson } from '../../../labs/sharding/lesson';
import { runFor } from '../../../labs/testing/runs';
import type { HashRing, RingPicture } from '../../../nodes/placement/view';
import { snapshotNode } from '../../../run/cards/summaries';
import { formulaMarks } from '../../views/hash-ring/formula';
import { partAt, type Keymap } from '../keymap/forms';
import type { WidgetData } from '../renderers';
import { detailsAt, detailsRequestOf } from '../testing/look';

async function shardsAt(scheme: string, sec: number, inputs: string[] = []) {
  const session = runFor(sharding, sec, { knobs: { ...lesson.opening, 'planner.scheme': scheme }, inputs });
  const { cards } = await detailsAt(
    session,
    detailsRequestOf(sharding, session, [{ id: 'router' }, { id: 'shards' }]),
  );
  return { cards, map: cards.router?.widgets[0] as Keymap };
}

it.each(['range', 'hash', 'directory', 'consistent'])(
  '%s: a key is drawn at the shard that got it',
  async (scheme) => {
    const { cards, map } = await shardsAt(scheme, 3);
    expect(map.keys).toHaveLength(5);
    for (const { key, at } of map.keys) {
      const { slots } = cards[partAt(map, at)?.owner ?? '']?.widgets[0] as WidgetData<'slots'>;
      expect(slots.map(({ value }) => value)).toContain(String(key));
    }
  },
);

it('a shard router names the modulus only while it holds', async () => {
  const all = await Promise.all([1, 10, 35].map((sec) => shardsAt('hash', sec, ['2s join s5'])));
  expect(all.map(({ map }) => /modulo (\d)/.exec(map.rule.join())?.[1])).toEqual(['4', undefined, '5']);
});

it('a new shard is drawn with its final arcs and the rows that it receives', async () => {
  const after = await shardsAt('consistent', 15, ['2s join s5']);
  expect(after.map.planned).toEqual([]);
  const sizeOf = (parts: Keymap['parts'] = []): number =>
    parts.reduce((sum, { from, to }) => sum + to - from, 0);
  for (const sec of [3, 4, 5]) {
    const { cards, map } = await shardsAt('consistent', sec, ['2s join s5']);
    expect(sizeOf(map.planned)).toBe(sizeOf(after.map.parts.filter(({ owner }) => owner === 's5')));
    expect(JSON.stringify(cards.s5)).toMatch(/receives rows from s[1-4]/);
  }
});

function pictureAfter(...inputs: string[]): RingPicture {
  const { sim } = runFor(hashing, 3, { inputs });
  const router = sim.world.nodes.find(({ id }) => id === 'router');
  const picture = router && snapshotNode<HashRing>(sim, router, { name: 'hash-ring', ask: null }).picture;
  if (!picture) throw new Error('The router has no picture.');
  return picture;
}

it.each(['join node-5', 'leave node-1', 'set router.weight 4'])(
  'the owner has the highest score after %s',
  (input) => {
    const { scores, owners } = pictureAfter('1s set router.scheme rendezvous', `2s ${input}`);
    expect(scores?.values.indexOf(Math.max(...scores.values))).toBe(owners[scores?.key ?? 0]);
  },
);

it('modulo marks five of six hashes when a sixth node joins, and none after a change of scheme', () => {
  const marked = (...inputs: string[]): number =>
    formulaMarks(pictureAfter('1s set router.scheme modulo', ...inputs)).filter(
      (mark) => mark.is === 'shape' && mark.stroke === 'bad',
    ).length;
  expect([marked(), marked('2s join node-5')]).toEqual([0, 25]);
});

it.each(['jump', 'maglev'])('%s borrows no drawing', (scheme) => {
  expect(formulaMarks(pictureAfter(`1s set router.scheme ${scheme}`))).toEqual([]);
});
