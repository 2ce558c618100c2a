/** A result of any released guide is judged, by the questions that its student saw. */
import { beforeAll, expect, it } from 'vitest';
import { everyNth } from '../../kernel/testing/effort';
import { FIRST_REVISIONS } from '../../labs/first-revisions';
import { loadReleasedGuides } from '../../labs/guides';
import { ENDING } from '../../scenario/formats/guides/guide-goal';
import { workCode } from '../../scenario/formats/results/guide-result';
import { seal } from '../../scenario/formats/seal';
import { loadAllParts } from '../../scenario/model/parts';
import { collectResults } from '../shared/class-results';
import { tablesOf } from './testing/class';

const guides = await Promise.all(
  Object.entries(await loadReleasedGuides()).map(async ([key, { stops, rights }]) => {
    const [mark, id, ...folders] = key.split('/').reverse();
    const lab = folders.reverse().join('/');
    const guesses = Object.fromEntries(Object.entries(rights).map(([index, right]) => [index, right[0]]));
    const done = stops.flatMap(({ task }, index) => (task ? [index] : []));
    const answers = workCode({ stops }, { guesses, done });
    const result = await seal(2, { g: mark, n: 'Ada', t: 1, a: answers, k: [], o: rights[ENDING] });
    const address = `https://example.org/#/${lab}/guide/${id}/r/`;
    const firstRelease = FIRST_REVISIONS[`${lab}/${id}`] === mark ? [address + answers] : [];
    return { key, stops, links: [address + result, `${address}${answers}.${mark}`, ...firstRelease] };
  }),
);

beforeAll(loadAllParts);

it('finds the guide of a result with any released mark, in versions 1 and 2', async () => {
  for (const { key, stops, links } of guides)
    for (const text of links) {
      const { piles, unread } = await collectResults([{ name: 'mail', text }]);
      const questions = piles.map(({ guide }) => guide.stops.map(({ question }) => question));
      expect([unread, questions], key).toEqual([[], [stops.map(({ question }) => question)]]);
    }
});

it.each(everyNth(guides, 8))(
  '$key gives all points for the answers that its release took',
  async ({ links }) => {
    const [{ rows, columns, remarks }] = await tablesOf(links[0]);
    expect(rows[0].points).toBe(columns.length);
    expect(remarks.join()).not.toContain('claim');
  },
);

it('says how a released guide differs from that of today', async () => {
  const [{ title, remarks }] = await tablesOf('#/raft/guide/tour/r/0y3n0n0y2n0y0n');
  expect(title).not.toContain('other version');
  expect(remarks[0]).toMatch(/^These results answer another version than this lab’s tour of today: “/);
  expect(remarks[1]).toBe('It is that of an earlier release.');
});
