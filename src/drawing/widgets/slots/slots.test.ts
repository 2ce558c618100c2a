/** Slots beside what the run has counted. */
import { expect, it } from 'vitest';
import { loadLesson } from '../../../labs/lessons';
import { openLab } from '../../../labs/testing/open-lab';
import { playLessonRun } from '../../../run/lesson/play';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import type { WidgetData } from '../renderers';
import { detailsRequestOf, detailsAt } from '../testing/look';

/** The opened cards at the end of a lesson step, or so long after its press, and the figure of the lesson step then. */
async function seenIn(id: string, index: number, toSec?: number) {
  const [{ lab }, lesson] = [await openLab(id), await loadLesson(id)];
  if (!lesson) throw new Error(`${id} has no beats.`);
  const { now } = lessonStepsOf(lesson)[index];
  const figure = { ...now.figure, toSec: toSec ?? now.figure.toSec };
  const { session, value } = playLessonRun(
    builtIn,
    lab,
    { ...now, figure },
    { seed: lab.scenario.seed, atSec: 6 },
  );
  const { cards } = await detailsAt(session, detailsRequestOf(lab, session, lab.opening?.opened ?? []));
  const of = (card: string) => cards[card]?.widgets[0] as WidgetData<'slots'>;
  return { cards, of, value };
}

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);
const dotsOf = ({ slots }: WidgetData<'slots'>, look?: string): number =>
  sum(slots.flatMap(({ dots = [] }) => dots.map((some) => (!look || some.look === look ? some.count : 0))));

it('the database counts every load of the expired key, also those that it refuses', async () => {
  const { cards, of, value } = await seenIn('cache-stampede', 0, 1);
  expect(of('cache').slots[0]).toMatchObject({ title: 'home', state: 'missed' });
  // Four workers and a queue of 16 hold these, and the others were rejected.
  expect(cards.db?.said).toMatchObject({ value: 20, says: 'loads of home now' });
  expect(of('db').lists?.[0]?.items).toHaveLength(value - 20);
});

it('scans evict popular keys under LRU, and only each other under LFU', async () => {
  const victims = async (index: number) =>
    (await seenIn('cache-eviction', index))
      .of('cache')
      .shelf?.out.map(({ title }) => title.startsWith('scan'));
  expect(await victims(0)).toContain(false);
  expect(new Set(await victims(1))).toEqual(new Set([true]));
});

it('what passes a level reaches the next one, also through a group', async () => {
  const { of } = await seenIn('multi-level-cache', 1, 4);
  const levels = ['browser', 'cdn', 'proxy', 'apps', 'shared', 'buffer', 'disk'].map((id) => of(id).funnel);
  // Requests that are on a link at either end of the two seconds count on one side only.
  for (const [i, level] of levels.slice(1).entries())
    expect(Math.abs((level?.reach ?? NaN) - (levels[i]?.passed ?? NaN))).toBeLessThan(8);
});

it('a server that is cut off from the bus leaves stale copies, and otherwise there are none', async () => {
  const staleIn = async (index: number) => {
    const { cards } = await seenIn('cache-invalidation', index);
    return sum(['app1', 'app2', 'app3'].map((id) => Number(cards[id]?.said?.value)));
  };
  expect(await staleIn(1)).toBe(0);
  expect(await staleIn(2)).toBeGreaterThan(0);
});

it('a cache that is down shows the writes that it has lost', async () => {
  const { of, value } = await seenIn('cache-patterns', 0, 1);
  expect(of('cache').slots.filter(({ state }) => state === 'stale')).toHaveLength(value);
});

it('the router marks the keys that have moved', async () => {
  const { of, value } = await seenIn('consistent-hashing', 0, 1);
  expect([dotsOf(of('router'), 'wrong'), dotsOf(of('router'))]).toEqual([value, 200]);
});

it('the databases show one transfer, and count those that are half done', async () => {
  const { cards, value } = await seenIn('database-choice', 0);
  const all = Object.values(cards).map((card) => card?.widgets[0] as WidgetData<'coins'>);
  expect(sum(all.map(({ lost }) => lost.value))).toBe(value);
  expect(new Set(all.map(({ purses }) => JSON.stringify(purses))).size).toBe(1);
  expect(all.map(({ are }) => are)).toEqual(['kept', 'kept', 'lost', 'lost']);
});

it('orders in a row lie on one shard by range, and by hash a report lies on all', async () => {
  const shardsIn = async (index: number, title: string) => {
    const { of } = await seenIn('sharding', index, 3);
    return ['s1', 's2', 's3', 's4'].map((id) => of(id).slots.filter((slot) => slot.title === title).length);
  };
  expect((await shardsIn(0, 'order')).slice(0, 3)).toEqual([0, 0, 0]);
  expect(Math.max(...(await shardsIn(1, 'order')))).toBeLessThan(5);
  const reports = await shardsIn(2, 'report');
  expect(reports[0]).toBeGreaterThan(0);
  expect(new Set(reports).size).toBe(1);
});
