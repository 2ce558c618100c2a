/** A service with several parts, and as a worker. */
import { describe, expect, it } from 'vitest';
import { logItem } from '../../../kernel/plain';
import { runSketch, type Part } from '../../testing/sketch';
import type { DatabaseState } from '../database/index';

const clients: Part = ['traffic-source', { to: 'api', writeRatio: 0.25, keys: 20, timeoutMs: 2000 }];
const db: Part = ['database', { workers: 8, serviceTimeMs: 5, writeTimeMs: 5 }];
const service = (more = {}): Part => [
  'service',
  { workers: 16, serviceTimeMs: 5, downstreamTimeoutMs: 100, ...more },
];
/** The clients stop in time, so that all counts are final. */
const STOP = '15s spike clients 0x 60s';

describe('a service with several parts', () => {
  const api = service({
    calls: 'all',
    callsOnRead: 'search',
    callsOnWrite: 'bank',
    data: 'cache db',
    events: 'q',
  });
  const shop = {
    clients,
    api,
    all: service(),
    search: service(),
    bank: service(),
    cache: ['cache'],
    db,
    q: ['queue'],
  } satisfies Record<string, Part>;

  it('asks each for the requests that need it', () => {
    const run = runSketch(shop, 20, [STOP]);
    const [reads, writes] = [run.count('reads'), run.count('writesAcknowledged')];
    const got = (id: string): number => run.count(`${id}.requests.arrived`);
    expect([got('all'), got('search'), got('bank'), got('q')]).toEqual([
      reads + writes,
      reads,
      writes,
      writes,
    ]);
    expect(run.count('db.writes')).toBe(writes);
    expect(run.count('db.reads')).toBe(reads - run.count('cache.hits'));
    expect(run.count('cache.hits')).toBeGreaterThan(reads / 2);
    expect(run.count('staleReads')).toBe(0);
  });

  it('goes on without its cache', () => {
    const run = runSketch(shop, 20, ['5s crash cache']);
    expect([run.answered(), run.count('requests.degraded')]).toEqual([1, 0]);
  });

  it('sends no event for a write that has failed', () => {
    const run = runSketch(shop, 20, ['5s crash db']);
    expect(run.count('q.requests.arrived', 5.5)).toBe(0);
    expect(run.count('requests.timedOut')).toBeGreaterThan(100);
  });

  it('goes on without an optional part, and says so', () => {
    const run = runSketch({ ...shop, api: service({ ...api[1], fallback: true, optional: 'search' }) }, 20, [
      '5s crash search',
    ]);
    expect(run.answered()).toBe(1);
    expect(run.count('requests.degraded', 6)).toBe(run.count('reads', 6));
  });

  it('keeps each key at one member of a group', () => {
    const parts = {
      clients,
      api: service({ data: 'c db' }),
      c: ['cache', {}, 2],
      db: ['database', db[1], 3],
    } satisfies Record<string, Part>;
    const run = runSketch(parts);
    expect(run.count('staleReads')).toBe(0);
    for (const id of ['c1.hits', 'c2.hits', 'db1.writes', 'db2.writes', 'db3.writes'])
      expect(run.count(id)).toBeGreaterThan(0);
  });
});

describe.each(['queue', 'broker'])('a worker at a %s', (kind) => {
  const parts = {
    clients,
    api: service({ events: 'feed' }),
    feed: [kind],
    worker: service({ takesFrom: 'feed', data: 'db' }),
    db,
  } satisfies Record<string, Part>;

  it('writes each message once', () => {
    const run = runSketch(parts, 20, [STOP]);
    expect(run.count('db.writes')).toBe(run.count('feed.requests.completed'));
  });

  it('refuses no message when it is overloaded', () => {
    const worker = service({ takesFrom: 'feed', workers: 4, serviceTimeMs: 600, queueCapacity: 0 });
    expect(runSketch({ ...parts, worker }).count('worker.requests.rejected')).toBe(0);
  });

  it.each(['crash worker', 'crash db', 'loss worker<->db 30%'])('loses no message in "%s"', (fault) => {
    const feed: Part = kind === 'queue' ? [kind, { maxAttempts: 20 }] : [kind];
    const patient = { ...parts, feed };
    const { session, count } = runSketch(patient, 60, [`5s..8s ${fault}`, STOP]);
    const { durable } = session.sim.node('db').state as DatabaseState;
    const values = Array.from({ length: durable.log.length }, (_, i) => logItem(durable.log, i)?.value);
    expect(new Set(values).size).toBe(count('feed.requests.completed'));
  });

  it.each([true, false])('shares the messages with its group, of a topic if told so: %s', (sharesTopics) => {
    const run = runSketch({ ...parts, worker: ['service', { ...parts.worker[1], sharesTopics }, 2] }, 20, [
      STOP,
    ]);
    const copies = kind === 'queue' || sharesTopics ? 1 : 2;
    expect(run.count('db.writes')).toBe(copies * run.count('feed.requests.completed'));
    expect(run.count('worker2.requests.completed')).toBeGreaterThan(0);
  });
});
