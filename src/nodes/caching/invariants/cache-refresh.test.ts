/** The invariants of caches to the database and to readers: one load at a time, nothing too old, missing keys remembered. */
import { describe, expect, it } from 'vitest';
import { at } from '../../../kernel/testing/tiny';
import { read, write } from '../../testing/plan';
import { invariant as missingIsRemembered } from './missing-is-remembered';
import { invariant as noCopyBeyondGrace } from './no-copy-beyond-grace';
import { invariant as oneLoadAtATime } from './one-load-at-a-time';
import { nodesOf, verdictOf, watch } from '../testing/storage';

describe('one load at a time', () => {
  const asks = [read(0, 1), read(10, 1), read(12, 2), read(2000, 1)];

  it('holds with a lock, and with single flight in one server', () => {
    for (const loading of ['lock', 'singleFlight']) {
      const run = watch(oneLoadAtATime, nodesOf({ loading }), asks);
      expect(verdictOf(run)).toEqual({
        brokenAtMs: -1,
        says: '2 loads, never two of a key at the same time.',
      });
    }
  });

  it('breaks when everyone loads, with the second load', () => {
    const run = watch(oneLoadAtATime, nodesOf({ loading: 'everyone' }), asks);
    expect(verdictOf(run)).toEqual({
      brokenAtMs: 26,
      says: 'Key 1 was loaded several times at once. The peak was 2 loads.',
    });
  });

  it('does not count a load whose server has died', () => {
    const inputs = [at(20, 'crash', 'app'), at(22, 'restart', 'app')];
    const nodes = nodesOf({ loading: 'everyone' }, {}, { serviceTimeMs: 500 });
    expect(verdictOf(watch(oneLoadAtATime, nodes, [read(0, 1), read(30, 1)], { inputs })).brokenAtMs).toBe(
      -1,
    );
  });
});

describe('no copy too old', () => {
  // A copy comes in at 47 ms.
  const asks = [read(0, 1), read(280, 1), read(500, 1)];
  const cache = { ttlMs: 100, graceMs: 150 };

  it('holds when the cache keeps to TTL and grace', () => {
    const run = watch(noCopyBeyondGrace, nodesOf({}, cache), asks);
    expect(verdictOf(run)).toEqual({
      brokenAtMs: -1,
      says: '2 entries were served, none of them too old.',
    });
  });

  it('breaks when a copy is served however old', () => {
    const run = watch(noCopyBeyondGrace, nodesOf({}, { ...cache, servesTooOld: true }), [
      read(0, 1),
      read(500, 1),
    ]);
    const { brokenAtMs, says } = verdictOf(run);
    expect(brokenAtMs).toBe(511);
    expect(says).toBe('Key 1 was served when its entry was 0.5 s old; 0.3 s are allowed.');
  });

  it('a shorter TTL holds for copies that come in after it was set', () => {
    const inputs = [at(100, 'set', 'cache.ttlMs', 50)];
    const run = watch(
      noCopyBeyondGrace,
      nodesOf({}, { ttlMs: 1000 }),
      [read(0, 1), read(90, 1), read(800, 1)],
      {
        inputs,
      },
    );
    expect(verdictOf(run)).toMatchObject({
      brokenAtMs: -1,
      says: '2 entries were served, none of them too old.',
    });
  });
});

describe('missing is remembered', () => {
  const db = { missingKeys: 5 };
  const asks = [read(0, 1), read(200, 1), read(5000, 1)];

  it('holds when the answer is kept', () => {
    const run = watch(missingIsRemembered, nodesOf({}, { missingTtlMs: 1000 }, db), asks);
    expect(verdictOf(run)).toEqual({
      brokenAtMs: -1,
      says: 'The database said 2 times that a key does not exist, and was not queried again too soon.',
    });
  });

  it('breaks when it is thrown away', () => {
    const cache = { missingTtlMs: 1000, forgetsMissing: true };
    const { brokenAtMs, says } = verdictOf(watch(missingIsRemembered, nodesOf({}, cache, db), asks));
    expect(brokenAtMs).toBe(216);
    expect(says).toBe('The database was queried 1 time for what it had just said does not exist.');
  });

  it('a write makes an end of it', () => {
    const written = [read(0, 1), write(100, 1, 7), read(200, 1)];
    const run = watch(missingIsRemembered, nodesOf({}, { missingTtlMs: 1000 }, db), written);
    expect(verdictOf(run).brokenAtMs).toBe(-1);
    expect(run.told.at(-1)?.answer?.value).toBe(7);
  });
});
