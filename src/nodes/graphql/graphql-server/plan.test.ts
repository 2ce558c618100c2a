/** The rounds of queries, judged by the real pair of `graphql` and `dataloader`. */
import DataLoader from 'dataloader';
import { graphql } from 'graphql';
import { describe, expect, it } from 'vitest';
import { SELECTS, type Row, type Source } from './blog';
import { planOf, type Settings } from './plan';
import { mainQuery, SMALL_QUERY } from './queries';
import { LISTS, loadOf, schemas } from './schema';

const USUAL: Settings = { batches: true, caches: true, trustsOrder: false, depthLimit: 10, nodeLimit: 5000 };
const VIEWER = 2;

/** Runs a query once, with invariants, as a usual server does. */
async function withDataLoader(source: string, { batches, caches }: Settings): Promise<[string, string[]]> {
  const sent: string[] = [];
  const select = (from: Source, keys: readonly number[]): Promise<Row[][]> => {
    const { rows, keyOf, sql } = SELECTS[from];
    sent.push(sql(keys, VIEWER));
    return Promise.resolve(keys.map((key) => rows(keys, VIEWER).filter((row) => keyOf(row, keys) === key)));
  };
  const loaders = new Map<Source, DataLoader<number, Row[]>>();
  const result = await graphql({
    schema: schemas().strict,
    source,
    fieldResolver: async (parent: Row, { first = 1 }: { first?: number }, _context, info) => {
      const request = loadOf(`${info.parentType.name}.${info.fieldName}`, parent, first, VIEWER);
      if (!request) return info.fieldName === 'id' ? parent.id : parent.text;
      const { loader: name, key, bypassesLoader } = request;
      const loader =
        loaders.get(name) ?? new DataLoader((keys) => select(name, keys), { batch: batches, cache: caches });
      loaders.set(name, loader);
      const rows = bypassesLoader ? (await select(name, [key]))[0] : await loader.load(key);
      return LISTS.includes(info.fieldName) ? rows.slice(0, first) : rows[0];
    },
  });
  return [JSON.stringify(result), sent.sort()];
}

const PREPARED = ['posts', 'comments', 'authors', 'drafts', 'pages', 'aliases'] as const;
const QUERIES = [
  ...PREPARED.map((query) => [query, mainQuery({ query, users: 5 })]),
  ['me', SMALL_QUERY],
  ['a circle', '{ posts(first: 6) { author { posts(first: 2) { id author { name } } } } }'],
  [
    'fragments',
    'query ($n: Int = 2) { users(first: $n) { ...F } } fragment F on User { posts { id } drafts { id } }',
  ],
];

describe.each([
  [true, true],
  [true, false],
  [false, true],
  [false, false],
])('with batching %s and caching %s', (batches, caches) => {
  it.each(QUERIES)('%s has the answer and the SQL queries of DataLoader', async (_name, text) => {
    const settings = { ...USUAL, batches, caches };
    const { json, rounds, mistakes, refusal } = planOf(text, VIEWER, settings);
    const sent = rounds.flat().map(({ sql }) => sql);
    expect([refusal, mistakes]).toEqual(['', []]);
    expect([json, sent.sort()]).toEqual(await withDataLoader(text, settings));
  });
});

describe('a typed query', () => {
  const limits = { ...USUAL, depthLimit: 3, nodeLimit: 100 };

  it.each([
    ['{ users {', 'Syntax Error: Expected Name, found <EOF>.'],
    ['{ me { nam } }', 'Cannot query field "nam" on type "User". Did you mean "name"?'],
    ['mutation { me }', 'The mutation operation is not supported by the schema.'],
    ['query a { me { id } } query b { me { id } }', 'Send exactly one query.'],
    ['{ me { ...F } } fragment F on User { ...F }', 'Cannot spread fragment "F" within itself.'],
    ['{ users(first: -1) { id } }', 'Argument "first" must be from 1 to 100.'],
    ['{ users(first: null) { id } }', 'Argument "first" must be from 1 to 100.'],
    [
      'query ($n: Int!) { users(first: $n) { id } }',
      'Variable "$n" has invalid value: Expected a value of non-null type "Int!" to be provided.',
    ],
    ['{ me { posts { author { posts { id } } } } }', 'The query is 4 levels deep. The limit is 3.'],
    ['{ users { posts { id } } }', 'The query asks for 110 nodes. The limit is 100.'],
    [
      '{ users { ...F } } fragment F on User { ... { posts { id } } }',
      'The query asks for 110 nodes. The limit is 100.',
    ],
    [
      'query ($n: Int = 60) { users(first: $n) { posts(first: 1) { id } } }',
      'The query asks for 120 nodes. The limit is 100.',
    ],
  ])('%s is refused with one reason', (text, refusal) => {
    expect(planOf(text, 1, limits)).toMatchObject({ refusal, rounds: [] });
  });

  it('is answered at exactly its limits', () => {
    const text = '{ users(first: 20) { posts(first: 2) { author { id } } } }';
    expect(planOf(text, 1, limits).refusal).toBe('');
  });

  it('can ask for the true schema, which costs no SQL query', () => {
    const { json, rounds } = planOf('{ __type(name: "Comment") { fields { type { kind } } } }', 1, limits);
    expect(json).toContain('NON_NULL');
    expect(rounds).toEqual([]);
  });
});
