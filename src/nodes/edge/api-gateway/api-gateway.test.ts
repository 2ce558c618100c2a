import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../../kernel/shared/params';
import type { HttpHeaders, HttpMethod } from '../../../patterns/edge/index';
import { read, runPlan, write, type Ask, type PlannedRun } from '../../testing/plan';

type Params = Readonly<Record<string, ParamValue>>;

function http(atMs: number, method: HttpMethod, target = '/api', headers: HttpHeaders = {}): Ask {
  return { atMs, type: 'http', body: { method, target, headers, body: '', client: 0 } };
}

function run(asks: readonly Ask[], gateway: Params = {}, service: Params = {}): PlannedRun {
  return runPlan(
    {
      gateway: { kind: 'api-gateway', params: { routes: 'api', ...gateway } },
      api: {
        kind: 'service',
        params: { serviceTimeMs: 100, serviceShape: 'constant', workers: 9, ...service },
      },
    },
    asks,
  );
}

function statusesOf({ told }: PlannedRun): unknown[] {
  return told.toSorted((a, b) => a.ask - b.ask).map(({ answer }) => answer?.status);
}

describe('routes', () => {
  it('take the requests of clients that speak no HTTP', () => {
    expect(statusesOf(run([read(0, 1), write(0, 1, 2)], { readOnly: 'api' }))).toEqual([200, 405]);
  });

  it('leave other paths to one node, or answer 404', () => {
    expect(statusesOf(run([http(0, 'GET', '/other')]))).toEqual([404]);
    expect(statusesOf(run([http(0, 'GET', '/other')], { to: 'api' }))).toEqual([200]);
  });

  it('answer HEAD without a body', () => {
    expect(run([http(0, 'HEAD'), http(0, 'HEAD', '/other')]).told.map(({ answer }) => answer?.body)).toEqual([
      '',
      '',
    ]);
  });

  it('pass on the response of a node that speaks HTTP', () => {
    const { told } = runPlan(
      {
        outer: { kind: 'api-gateway', params: { to: 'inner', retry: true } },
        inner: { kind: 'api-gateway' },
      },
      [http(0, 'GET')],
    );
    expect(told).toMatchObject([{ status: 'rejected', answer: { status: 404 } }]);
  });
});

describe('[ED12] retries', () => {
  it.each([
    ['GET', 3],
    ['PUT', 3],
    ['POST', 1],
    ['PATCH', 1],
  ] as const)('a %s that is too late is sent %i times', (method, times) => {
    const late = run([http(0, method)], { retry: true, timeoutMs: 50 });
    expect(statusesOf(late)).toEqual([504]);
    expect(late.count('api.requests.arrived')).toBe(times);
  });

  it('a 500 is not repeated', () => {
    const failed = run([http(0, 'GET')], { retry: true }, { failureRatio: 1 });
    expect([statusesOf(failed), failed.count('api.requests.arrived')]).toEqual([[500], 1]);
  });
});

describe('the cache', () => {
  const five = [0, 10, 20, 30, 40].map((atMs) => http(atMs, 'GET'));

  it('makes one call for equal reads in flight', () => {
    const shared = run(five, { cache: true });
    expect(shared.told.map(({ atMs }) => atMs)).toEqual([100, 100, 100, 100, 100]);
    expect([shared.count('api.requests.arrived'), run(five).count('api.requests.arrived')]).toEqual([1, 5]);
  });

  it('gives those that wait the same failure, and stores none', () => {
    const late = run([...five, http(60, 'GET')], { cache: true, timeoutMs: 50 });
    expect(statusesOf(late)).toEqual([504, 504, 504, 504, 504, 504]);
    expect(late.count('api.requests.arrived')).toBe(2);
  });

  it('[ED14] keeps an answer for its lifetime, or until a write', () => {
    const asks = [http(0, 'GET'), http(1500, 'GET'), http(2100, 'GET'), http(2300, 'PUT'), http(2500, 'GET')];
    const { told } = run(asks, { cache: true });
    expect(told.map(({ ask, atMs }) => atMs - asks[ask].atMs)).toEqual([100, 0, 100, 100, 100]);
    expect(told[1].answer?.headers).toMatchObject({ Age: '1' });
  });

  it('[ED14] forgets the answers of all users after a write (RFC 9111, 4.4)', () => {
    const by = (atMs: number, method: HttpMethod, Authorization: string) =>
      http(atMs, method, '/api', { Authorization });
    const asks = [
      by(0, 'GET', 'a'),
      by(200, 'GET', 'b'),
      by(400, 'GET', 'a'),
      by(600, 'PUT', 'b'),
      by(800, 'GET', 'a'),
    ];
    const { told } = run(asks, { cache: true });
    expect(told.map(({ ask, atMs }) => atMs - asks[ask].atMs)).toEqual([100, 100, 0, 100, 100]);
  });
});

describe('the cache before a node that speaks HTTP', () => {
  const PRODUCT = '/v2/products/1';
  const cache = (to: string) => ({ kind: 'api-gateway', params: { to, cache: true, cacheMs: 60_000 } });
  const db = { kind: 'service', params: { serviceTimeMs: 100, serviceShape: 'constant', workers: 9 } };
  const api = (maxAgeSec: number) => ({ kind: 'api-service', params: { database: 'db', maxAgeSec } });
  const reads = (...timesMs: number[]) => timesMs.map((atMs) => http(atMs, 'GET', PRODUCT));
  const agesOf = ({ told }: PlannedRun) => told.map(({ answer }) => (answer?.headers as HttpHeaders).Age);

  it('[ED15] gives no answer that is older than its max-age (RFC 9111, 4.2.4)', () => {
    const [some, none] = [2, 0].map((sec) =>
      runPlan({ gateway: cache('api'), api: api(sec), db }, reads(0, 50, 1950, 2050)),
    );
    expect(agesOf(some)).toEqual([undefined, '0', '1', undefined]);
    expect(none.count('api.requests.arrived')).toBe(4);
  });

  it('[ED16] goes on from the age that another cache has told (RFC 9111, 4.2.3)', () => {
    const asks = [{ ...http(0, 'GET', PRODUCT), to: 'inner' }, ...reads(3000, 4000, 5000)];
    const both = runPlan({ outer: cache('inner'), inner: cache('api'), api: api(5), db }, asks);
    expect(agesOf(both)).toEqual([undefined, '3', '4', undefined]);
  });

  it('[HA15] answers If-None-Match by itself (RFC 9111, 4.3.2)', () => {
    const asks = [...reads(0), http(500, 'GET', PRODUCT, { 'If-None-Match': '"v2-1"' })];
    const checked = runPlan({ gateway: cache('api'), api: api(5), db }, asks);
    expect([statusesOf(checked), checked.count('api.requests.arrived')]).toEqual([[200, 304], 1]);
  });

  it('[WD7] shares no page of the web shop (RFC 9111, 5.2.2.7)', () => {
    const asks = ['ann', 'bob'].map((user, i) => http(500 * i, 'GET', '/', { Cookie: `session=${user}` }));
    const { told } = runPlan(
      { gateway: cache('shop'), shop: { kind: 'web-app', params: { database: 'db' } }, db },
      asks,
    );
    const cookies = told.map(({ answer }) => (answer?.headers as HttpHeaders)['Set-Cookie'].split(';')[0]);
    expect(cookies).toEqual(['session=ann', 'session=bob']);
  });
});
