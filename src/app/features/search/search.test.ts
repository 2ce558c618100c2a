import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { wordsOf } from '../../../labs/keywords';
import { factsOf } from '../../../labs/testing/lab-facts';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { typosBetween } from '../../../patterns/reading/typos';
import { searchLabs } from './search';
import { isStopWord, termOf, wordsIn } from './terms';

const found = (text: string): string[] => searchLabs(text).map(({ lab }) => lab.id);
const phrasesOf = (id: string): readonly string[] => factsOf(id).searchPhrases ?? [];

/** The search ignores filler words, so it cannot find a draft called `my-lab` by its name. */
const namedLabs = labEntries.filter(
  ({ id }) => releasedLabIds.includes(id) || !wordsIn(id).every(isStopWord),
);

describe('the first lab', () => {
  const ranked = labEntries
    .map(({ id }) => id)
    .filter((id) => releasedLabIds.includes(id) || phrasesOf(id).length > 0);

  it.each(ranked)('is %s for its products and symptoms', (id) => {
    const texts = phrasesOf(id);
    expect(texts.length).toBeGreaterThan(0);
    const firstFor = (text: string): string => found(text).filter((one) => ranked.includes(one))[0];
    expect(texts.map((text) => `${text}: ${firstFor(text)}`)).toEqual(texts.map((text) => `${text}: ${id}`));
  });

  it('is each lab for its own name, id and question', () => {
    const wrong = namedLabs.flatMap(({ id, title, question }) =>
      [id, title, question].filter((text) => found(text)[0] !== id),
    );
    expect(wrong).toEqual([]);
  });

  it('stays with two swapped letters in the name', () => {
    const swapped = (title: string): string => title.replace(/\b(\w{2})(\w)(\w)(?=\w)/, '$1$3$2');
    expect(namedLabs.filter(({ id, title }) => found(swapped(title))[0] !== id).map(({ id }) => id)).toEqual(
      [],
    );
  });
});

it('every word of a lab finds that lab', () => {
  const lost = labEntries.flatMap(({ id }) => {
    const { keywords, products, symptoms } = wordsOf(id);
    return [...keywords, ...products, ...symptoms]
      .filter((text) => !found(text).includes(id))
      .map((text) => `${id}: ${text}`);
  });
  expect(lost).toEqual([]);
});

it.each([
  ['redis', ['cache-stampede', 'distributed-lock', 'pub-sub', 'rate-limiting']],
  ['split brain', ['leader-lease', 'raft', 'replication']],
  ['thundering herd', ['retries', 'chat']],
  ['stale', ['consistency-models', 'quorum-store', 'replication']],
])('“%s” finds further labs', (text, labs) => {
  expect(found(text)).toEqual(expect.arrayContaining(labs));
});

it('a sentence finds few labs, and names the symptom that it met', () => {
  const hits = searchLabs('My customers were charged twice!');
  expect(hits.length).toBeLessThanOrEqual(3);
  expect(hits[0]?.by).toMatch(/charged twice/);
});

it.each(['', '  ', '?!', 'xyzzy', 'no such thing', 'banana', '日本語', 'constructor', '418'])(
  '“%s” finds nothing',
  (text) => {
    expect(found(text)).toEqual([]);
  },
);

it('takes any text, however long', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) =>
      searchLabs(text).every(({ score }) => score > 0 && score < Infinity),
    ),
    { seed: 1, numRuns: 40 },
  );
  expect(found(`kafka ${'x'.repeat(100_000)}`)[0]).toBe('partitioned-log');
});

it.each([
  ['charge', 'charged', 'charges', 'charging'],
  ['retry', 'retries', 'retried', 'retrying'],
  ['cache', 'caches', 'caching', 'cached'],
  ['drop', 'dropped', 'dropping'],
  ['authorisation', 'authorization'],
])('%s and its forms are one term', (...forms) => {
  expect(new Set(forms.map(termOf)).size).toBe(1);
});

it('counts typos', () => {
  const typos = ['kafka', 'kafak', 'kafa', 'kaffka', 'kavka', 'kfak'].map((word) =>
    typosBetween('kafka', word),
  );
  expect(typos).toEqual([0, 1, 1, 1, 1, 2]);
});
