import * as fc from 'fast-check';
import entries from 'virtual:search-entries';
import { expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { EXAMPLE_TALK_PATH, TALKS_PATH } from '../../state/talks';
import { ENTRY_TYPES } from './entry';
import { excerptOf } from './excerpt';
import { loadTextIndex } from './load-index';
import { searchAll } from './results';
import { termsIn } from './terms';

const index = await loadTextIndex();
const search = (query: string) => searchAll(query, index).results;
const hrefs = (query: string) => search(query).map(({ href }) => href);

it('has entries of every type, each with an address of its own', () => {
  expect(new Set(entries.map(({ type }) => type))).toEqual(new Set(ENTRY_TYPES));
  const all = entries.map(({ href }) => href);
  expect(all.filter((href, i) => all.indexOf(href) < i)).toEqual([]);
  expect(all).toEqual(expect.arrayContaining([`#${EXAMPLE_TALK_PATH}`, `#${TALKS_PATH}`]));
});

it.each([
  ['A dependency fails 2 % of calls, and is 35 % busy. Which retry policy?', 'retries'],
  ['Which retry policy should I use?', 'retries'],
  ['Replicas are 70 ms apart. What does synchronous replication cost?', 'replication'],
  ['My servers are 75 % busy. Does hedging requests help?', 'tail-latency'],
  ['cache strategy for 5% writes', 'cache-patterns'],
])('answers “%s” with the comparison of %s', (query, lab) => {
  expect(hrefs(query).slice(0, 2)).toContain(`#/${lab}/compare`);
});

it.each([
  ['From what load on do retries make a stall worse?', 'retries/compare/curve/overload'],
  [
    'From what share of writes on does the best cache strategy change?',
    'cache-patterns/compare/curve/hot-keys',
  ],
  ['at what load does hedging stop helping', 'tail-latency/compare/curve/queues'],
])('answers “%s” with a curve', (query, path) => {
  expect(hrefs(query)[0]).toBe(`#/${path}`);
});

it('puts an exact title first, and of equal titles the lab', () => {
  // Every story has a section called “Trade-offs”.
  const lost = entries.filter(
    ({ type, title, href }) =>
      type !== 'Story' &&
      !search(title.toUpperCase()).some(
        (one, i, all) => one.href === href && all.slice(0, i + 1).every(({ isExact }) => isExact),
      ),
  );
  expect(lost).toEqual([]);
  expect(labEntries.map(({ title }) => hrefs(title)[0])).toEqual(labEntries.map(({ id }) => `#/${id}`));
});

it('finds a passage by its own words', async () => {
  const passages = entries.flatMap(({ href, passages: all }) => all.map((text) => ({ href, text })));
  const long = passages.filter(({ text }) => new Set(termsIn(text)).size >= 12);
  const sample = await fc.sample(fc.constantFrom(...long), { seed: 1, numRuns: 100 });
  expect(sample.filter(({ href, text }) => !hrefs(text).includes(href))).toEqual([]);
});

it('takes no word of the text for a typo', () => {
  expect(search('CORS')[0].passage).toContain('cross-origin');
  expect(searchAll('nygard', index).labs).toEqual([]);
  expect(hrefs('nygart')).toEqual(expect.arrayContaining(hrefs('nygard')));
});

it('finds labs and variants before the index has loaded', () => {
  expect(searchAll('leaky bucket').results[0].href).toBe('#/rate-limiting/variant/leaky-bucket');
});

it.each(['', '?!', 'xyzzy', 'no such thing', '日本語', '__proto__ qwxz'])('“%s” finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});

it('takes any text, however long', async () => {
  const isWithoutRepeats = (text: string) => new Set(hrefs(text)).size === hrefs(text).length;
  await fc.assert(fc.property(fc.string(), isWithoutRepeats), { seed: 1, numRuns: 50 });
  for (const text of ['constructor', 'toString valueOf']) expect(isWithoutRepeats(text)).toBe(true);
  expect(hrefs('kafka '.repeat(20_000))[0]).toBe('#/partitioned-log');
});

it('an excerpt is short, and shows the match wherever it is in the passage', async () => {
  const words = fc.array(fc.constantFrom('a', 'replica', 'fails.', '<b>'), { maxLength: 200, size: 'max' });
  await fc.assert(
    fc.property(words, words, (before, after) => {
      const parts = excerptOf([...before, 'Retries', ...after].join(' '), termsIn('retry'), 80);
      expect(parts.filter(({ isMatch }) => isMatch)).toEqual([{ text: 'Retries', isMatch: true }]);
      expect(parts.map(({ text }) => text).join('').length).toBeLessThanOrEqual(82);
    }),
    { seed: 1, numRuns: 100 },
  );
});
