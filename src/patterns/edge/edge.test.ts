// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { METHODS } from './http';
import {
  bodyBytesOf,
  CAUSES,
  draftOf,
  formatRequest,
  formatResponse,
  headerOf,
  isIdempotent,
  isOwnPath,
  isSafe,
  jsonResponse,
  lifetimeUsOf,
  madeAtUsOf,
  mayStore,
  ORDERS,
  parseRequest,
  refusalOf,
  routeOf,
  sentFor,
  sharingKey,
  withAge,
  type HttpRequest,
} from './index';

const get = (target: string): HttpRequest => ({ method: 'GET', target, headers: {}, body: '' });

describe('messages', () => {
  it('[ED1] finds a header in any case, and nothing that every object has', () => {
    const message = { headers: { 'content-LENGTH': '5' } };
    expect([headerOf(message, 'Content-Length'), headerOf(message, 'constructor')]).toEqual(['5', null]);
  });

  it('[ED2] knows safe and idempotent methods', () => {
    expect(METHODS.filter(isSafe)).toEqual(['GET', 'HEAD', 'OPTIONS']);
    expect(METHODS.filter(isIdempotent)).toEqual(['GET', 'HEAD', 'PUT', 'DELETE', 'OPTIONS']);
  });

  it('[ED3] writes an error with problem details', () => {
    expect(formatResponse(refusalOf('noRoute'))).toBe(
      'HTTP/1.1 404 Not Found\nContent-Type: application/problem+json\n\n{"title":"Not Found","status":404,"detail":"No service has this path."}',
    );
  });

  it('[ED17] sends no body for HEAD (RFC 9110, 9.3.2)', () => {
    const page = jsonResponse(200, {});
    expect([sentFor(get('/'), page), sentFor({ method: 'HEAD' }, page)]).toEqual([
      page,
      { ...page, body: '' },
    ]);
  });

  it('[ED4] reads a request as it is shown and as it is edited', () => {
    const request = { method: 'PUT', target: '/a?b', headers: { Host: 'x', A: 'b: c' }, body: '{}' } as const;
    for (const text of [formatRequest(request), draftOf(request)])
      expect(parseRequest(text.replaceAll('\n', '\\n'))).toEqual(request);
    expect(formatRequest(get('/'))).toBe('GET / HTTP/1.1\nHost: api.example');
  });

  it.each([
    ['get /', /^A request begins with one of GET,/],
    ['GET orders', /begins with a slash\.$/],
    ['GET /my orders', /^A path has no spaces/],
    ['GET /\\n__proto__: x', /^Line 2 is no header/],
    ['GET /\\nA: 1\\na: 2', /^The header a is there twice\.$/],
  ])('[ED4] refuses %s', (text, sentence) => {
    expect(parseRequest(text)).toMatch(sentence);
  });

  it('[ED4] reads any text as a request or refuses it with a sentence', async () => {
    const part = fc.oneof(fc.constantFrom('GET', ' ', '/', '\\n', 'A:', '\n'), fc.string({ maxLength: 3 }));
    await fc.assert(
      fc.property(fc.array(part), (parts) => {
        const read = parseRequest(`GET /${parts.join('')}`);
        expect(typeof read === 'string' ? read : read.target).toMatch(/^\/|\.$/);
      }),
    );
  });
});

describe('stages and routes', () => {
  it('[ED5] has each stage once in every order', () => {
    const stages = [...new Set(ORDERS.addressFirst)].sort();
    for (const order of Object.values(ORDERS)) expect(order.toSorted()).toEqual(stages);
  });

  it('[ED7] matches whole segments', () => {
    const targets = ['/users', '/users/7', '/users?a=b', '/users-export', '/user', '/'];
    const routes = targets.map((target) => routeOf(['users', 'users-export'], get(target)));
    expect(routes).toEqual(['users', 'users', 'users', 'users-export', null, null]);
  });

  it('[ED8] gives a personal path to its owner only', () => {
    const targets = ['/orders', '/orders/', '/orders/ann/7', '/orders/anna'];
    expect(targets.map((target) => isOwnPath(get(target), 'ann'))).toEqual([true, true, true, false]);
  });

  it('[ED9] takes the larger of the announced and the real size', () => {
    const sizeWith = (length: string): number =>
      bodyBytesOf({ ...get('/'), headers: { 'Content-Length': length }, body: 'zoë' });
    expect(['900', '1', 'many'].map(sizeWith)).toEqual([900, 4, 4]);
  });
});

describe('statuses', () => {
  it('[ED10] has no cause with 500', () => {
    const statuses = new Set(Object.values(CAUSES).map(({ status }) => status));
    expect([...statuses]).toEqual([401, 403, 404, 405, 413, 429, 502, 503, 504]);
  });

  it('[ED11] names an error in the challenge only when there was a token', () => {
    expect(headerOf(refusalOf('noToken'), 'WWW-Authenticate')).toBe('Bearer realm="api"');
    expect(headerOf(refusalOf('expired'), 'WWW-Authenticate')).toBe(
      'Bearer realm="api", error="invalid_token"',
    );
  });

  it('[ED11] challenges a token with too few rights (RFC 6750, 3)', () => {
    const challenge = 'Bearer realm="api", error="insufficient_scope"';
    const causes = ['noRight', 'notOwner', 'highRisk'] as const;
    expect(causes.map((cause) => headerOf(refusalOf(cause), 'WWW-Authenticate'))).toEqual([
      challenge,
      challenge,
      null,
    ]);
  });
});

describe('shared answers', () => {
  it('[ED13] keeps users and queries apart', () => {
    const keys = [sharingKey(get('/a'), 'ann'), sharingKey(get('/a'), 'bob'), sharingKey(get('/a?b'), 'ann')];
    expect(new Set(keys).size).toBe(3);
  });

  it('[ED13] keeps credentials apart that nobody has checked (RFC 9111, 3.5)', () => {
    const requests = ['Bearer a', 'Bearer b'].map((Authorization) => ({
      ...get('/a'),
      headers: { Authorization },
    }));
    const keysFor = (user: string | null) =>
      new Set([get('/a'), ...requests].map((one) => sharingKey(one, user))).size;
    expect(['', 'ann', null].map(keysFor)).toEqual([3, 1, 1]);
  });

  it('[ED14] stores what may be stored (RFC 9111, 3 and 5.2.1.5)', () => {
    const page = jsonResponse(200, {});
    const others = [
      jsonResponse(404, {}),
      jsonResponse(200, {}, { 'cache-control': 'max-age=5, No-Store' }),
      jsonResponse(200, {}, { 'Cache-Control': 'private' }),
      jsonResponse(200, {}, { Vary: 'Accept' }),
    ];
    expect([page, ...others].filter((one) => mayStore(get('/'), one))).toEqual([page]);
    expect(mayStore({ ...get('/'), headers: { 'Cache-Control': 'no-store' } }, page)).toBe(false);
  });

  it.each([
    ['public', null, null],
    ['Max-Age="5"', 5e6, 5e6],
    ['max-age=5, s-maxage=2', 2e6, 5e6],
    ['max-age=5, max-age=9', 5e6, 5e6],
    ['max-age=5, no-cache', 0, 0],
    ['max-age=1.5', 0, 0],
    ['other="a, no-cache", x-max-age=5', null, null],
  ])('[ED15] %s lasts %s µs if shared, else %s (RFC 9111, 4.2.1 and 5.2)', (field, shared, own) => {
    const page = jsonResponse(200, {}, { 'Cache-Control': field });
    expect([lifetimeUsOf(page, 'shared'), lifetimeUsOf(page, 'private')]).toEqual([shared, own]);
  });

  it('[ED16] adds up the time in each cache (RFC 9111, 4.2.3 and 5.1)', () => {
    const page = jsonResponse(200, {});
    const pages = [page, withAge(page, 1_900_000), jsonResponse(200, {}, { Age: '-1' })];
    expect(pages.map((one) => madeAtUsOf(one, 5e6))).toEqual([5e6, 4e6, 5e6]);
  });
});
