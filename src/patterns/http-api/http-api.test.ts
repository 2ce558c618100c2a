// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HttpHeaders, HttpMethod, HttpRequest } from '../edge/index';
import {
  answerFromCopy,
  contentOf,
  contentResponse,
  errorResponse,
  failedCondition,
  freshForUs,
  hidesFailure,
  linkTo,
  mergePatch,
  nextLink,
  pageOf,
  versionOf,
  type Json,
  type Place,
} from './index';

const OFFSET = { offset: 0 };
const CURSOR = { below: Infinity };

function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}

/** Reads all pages. @param change gives the table for the next page */
function walk(
  first: number[],
  start: Place,
  size: number,
  change = (table: number[], _page: number) => table,
  keyOf = (id: number) => id,
): { seen: number[]; read: number } {
  const all = { seen: [] as number[], read: 0 };
  let table = first;
  let place: Place | null = start;
  for (let page = 0; place !== null; page++) {
    const { rows, read, next }: ReturnType<typeof pageOf<number>> = pageOf(table, keyOf, place, size);
    all.seen.push(...rows);
    all.read += read;
    place = next;
    table = change(table, page);
  }
  return all;
}

describe('pages', () => {
  it('[HA1] [HA3] n pages of s rows read s·n(n+1)/2 rows by offset, and s·n by cursor', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 20 }), (s, n) => {
        expect(walk(upTo(s * n), OFFSET, s).read).toBe((s * n * (n + 1)) / 2);
        expect(walk(upTo(s * n), CURSOR, s).read).toBe(s * n);
      }),
    );
  });

  it.each([1, 2, 5])(
    '[HA2] %i inserts before the offset repeat so many rows, and deletions skip so many',
    (k) => {
      const added = upTo(k).map((i) => 30 + i);
      const inserted = walk(upTo(30), OFFSET, 10, (table, page) =>
        page === 0 ? [...table, ...added] : table,
      );
      expect([inserted.seen.length, new Set(inserted.seen).size]).toEqual([30 + k, 30]);
      const deleted = walk(upTo(30), OFFSET, 10, (table, page) => (page === 0 ? table.slice(0, -k) : table));
      expect(upTo(30).filter((id) => !deleted.seen.includes(id))).toEqual(upTo(k).map((i) => 20 - k + i));
    },
  );

  it('[HA4] a cursor shows each row that stays exactly once, whatever is inserted or deleted', async () => {
    const flips = fc.array(fc.uniqueArray(fc.integer({ min: 1, max: 60 }), { maxLength: 5 }), {
      maxLength: 8,
    });
    await fc.assert(
      fc.property(fc.subarray(upTo(60)), flips, fc.integer({ min: 1, max: 9 }), (first, rounds, size) => {
        const { seen } = walk(first, CURSOR, size, (table, page) =>
          upTo(60).filter((id) => table.includes(id) !== (rounds.at(page) ?? []).includes(id)),
        );
        expect(new Set(seen).size).toBe(seen.length);
        expect(seen).toEqual(expect.arrayContaining(first.filter((id) => !rounds.flat().includes(id))));
      }),
    );
  });

  it('[HA4] a cursor skips rows that share its key', () => {
    expect(walk(upTo(6), CURSOR, 2, undefined, (id) => Math.ceil(id / 3)).seen).toEqual([4, 5, 1, 2]);
  });
});

function request(method: HttpMethod, headers: HttpHeaders, target = '/'): HttpRequest {
  return { method, target, headers, body: '' };
}

it.each<[HttpMethod, HttpHeaders, number | null]>([
  ['PUT', {}, null],
  ['PUT', { 'If-Match': '"0", "1"' }, null],
  ['PUT', { 'if-match': '*' }, null],
  ['PUT', { 'If-Match': '"0"' }, 412],
  ['PUT', { 'If-Match': 'W/"1"' }, 412],
  ['PUT', { 'If-Match': '1' }, 412],
  ['PUT', { 'If-Match': 'w/"1"' }, 412],
  ['GET', { 'If-None-Match': '"0"' }, null],
  ['GET', { 'If-None-Match': 'W/"1"' }, 304],
  ['HEAD', { 'If-None-Match': '"0", "1"' }, 304],
  ['PUT', { 'If-None-Match': '*' }, 412],
  ['GET', { 'If-Match': '"0"', 'If-None-Match': '"1"' }, 412],
])(
  '[HA5] [HA6] %s with %o for the tag "1" gets %s (RFC 9110, 13.1 and 13.2.2)',
  (method, headers, status) => {
    expect(failedCondition(request(method, headers), '"1"')).toBe(status);
  },
);

it('[HA15] a cache answers If-None-Match, and not If-Match (RFC 9111, 4.3.2)', () => {
  const headers = { ETag: 'W/"1"', 'Cache-Control': 'max-age=5', Vary: 'Accept' };
  const copy = { status: 200, headers: { ...headers, 'Content-Type': 'text/plain' }, body: 'a' };
  const answer = (fields: HttpHeaders) => answerFromCopy(request('GET', fields), copy);
  expect(answer({ 'If-None-Match': '"1"' })).toEqual({ status: 304, headers, body: '' });
  expect([answer({ 'If-None-Match': '"0"' }), answer({ 'If-Match': '"0"' })]).toEqual([copy, copy]);
});

it.each([
  [200, 'private, max-age=5', 5e6],
  [200, 'max-age=5, no-cache', 0],
  [200, 'max-age=5, no-store', null],
  [200, 's-maxage=5', null],
  [503, 'max-age=5', null],
])('[HA7] %i with %s is fresh for %s µs (RFC 9111, 5.2.2)', (status, directives, us) => {
  expect(freshForUs({ status, headers: { 'Cache-Control': directives }, body: '' })).toBe(us);
});

it.each([
  ['{"a":"b"}', '{"a":"c"}', '{"a":"c"}'],
  ['{"a":"b"}', '{"b":"c"}', '{"a":"b","b":"c"}'],
  ['{"a":"b"}', '{"a":null}', '{}'],
  ['{"a":"b","b":"c"}', '{"a":null}', '{"b":"c"}'],
  ['{"a":["b"]}', '{"a":"c"}', '{"a":"c"}'],
  ['{"a":"c"}', '{"a":["b"]}', '{"a":["b"]}'],
  ['["a","b"]', '["c","d"]', '["c","d"]'],
  ['{"a":"b"}', '["c"]', '["c"]'],
  ['{"a":"foo"}', 'null', 'null'],
  ['{"a":"foo"}', '"bar"', '"bar"'],
  ['{"a":[{"b":"c"}]}', '{"a":[1]}', '{"a":[1]}'],
  ['{"a":{"b":"c"}}', '{"a":{"b":"d","c":null}}', '{"a":{"b":"d"}}'],
  ['{"e":null}', '{"a":1}', '{"e":null,"a":1}'],
  ['[1,2]', '{"a":"b","c":null}', '{"a":"b"}'],
  ['{}', '{"a":{"bb":{"ccc":null}}}', '{"a":{"bb":{}}}'],
  ['{}', '{"__proto__":{"a":1}}', '{"__proto__":{"a":1}}'],
])('[HA8] %s with the patch %s is %s (RFC 7396, 2 and appendix A)', (target, patch, result) => {
  const [before, changes] = [target, patch].map((text) => JSON.parse(text) as Json);
  expect(JSON.stringify(mergePatch(before, changes))).toBe(result);
});

it.each<[string, HttpHeaders, object]>([
  ['/v2/a?b=c', { 'API-Version': '3' }, { version: 2, prefix: '/v2', segments: ['a'] }],
  ['/a', { 'API-Version': '2' }, { version: 2, prefix: '', segments: ['a'] }],
  ['/', {}, { version: 3, segments: [] }],
  ['/a?b=c&api-version=2', { 'API-Version': '3' }, { version: 2, query: '?api-version=2', segments: ['a'] }],
  ['/v3/a?api-version=2', {}, { version: 3, query: '' }],
  ['/a?my-api-version=2', {}, { version: 3, query: '' }],
  ['/a?api-version=', {}, { status: 400, type: '/problems/version-in-query' }],
  ['/a?api-version=1', {}, { status: 410 }],
  ['/v4/a', {}, { status: 404, extensions: { versions: [2, 3] } }],
  ['/v0/a', {}, { status: 404 }],
  ['/a', { 'API-Version': 'new' }, { status: 400, extensions: { versions: [2, 3] } }],
  ['/v1/a', {}, { status: 410, extensions: { versions: [2, 3] } }],
])('[HA9] [HA10] the version of %s with %o', (target, headers, found) => {
  expect(versionOf(request('GET', headers, target), [2, 3])).toMatchObject(found);
});

it.each([
  [`${linkTo('/a', 'prev')}, ${linkTo('/b?c=1,2', 'next')}`, '/b?c=1,2'],
  ['</b>; title=x; rel=NEXT', '/b'],
  ['</b>; rel="last next"', '/b'],
  ['</next>; rel="next-archive"', null],
  ['</a>; rel=prev; rel=next', null],
  ['</a>; rel=next; anchor="/other"', null],
  ['</a>; title="x; rel=next"; rel=prev', null],
  ['</b>; title="1 < 2, or so"; rel=next', '/b'],
])('[HA11] the next page in %s is %s (RFC 8288, 3)', (Link, target) => {
  expect(nextLink({ status: 200, headers: { Link }, body: '' })).toBe(target);
});

it.each([
  ['problem', 503, { title: 'Service Unavailable', status: 503, detail: 'Down.', since: 1 }],
  ['envelope', 503, { success: false, error: 'Down.', since: 1 }],
  ['always200', 200, { success: false, error: 'Down.', since: 1 }],
] as const)('[HA12] [HA13] a failure in the style %s has the status %i', (style, status, content) => {
  const response = errorResponse(style, { status: 503, detail: 'Down.', extensions: { since: 1 } });
  expect([response.status, contentOf(response), hidesFailure(response)]).toEqual([
    status,
    content,
    status === 200,
  ]);
  expect(contentOf(contentResponse(style, 200, { id: 1 }, {}))).toEqual({ id: 1 });
});

it('[HA12] problem details with further members have a type for each status (RFC 9457, 3.2 and 4.2.1)', () => {
  const requests = [
    request('GET', {}, '/v1'),
    request('GET', {}, '/v3'),
    request('GET', { 'API-Version': '3' }),
  ];
  const types = requests.map((one) => {
    const found = versionOf(one, [2]);
    return 'status' in found && contentOf(errorResponse('problem', found)).type;
  });
  expect(types).toEqual([
    '/problems/retired-version',
    '/problems/version-in-path',
    '/problems/version-in-header',
  ]);
});
