/**
 * GT M-2: a cache that answers nine reads in ten loses all it has. After Bronson et al., *Metastable Failures in
 * Distributed Systems*: the database does 300 reads a second, and whoever waits for it gives up after a second.
 * Source of M-2: scenario published in Bronson et al., HotOS 2021; outcomes computed.
 */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../../kernel/shared/params';
import { Simulation } from '../../kernel/simulation';
import { conservationProblems, counted } from '../../kernel/testing/conservation';
import { at, nodeIn, SEC } from '../../kernel/testing/tiny';
import { store } from '../../patterns/cache/index';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import type { CacheNodeState } from './cache/index';

type Params = Readonly<Record<string, ParamValue>>;

/** Reads are spread evenly over so many keys. */
const KEYS = 10_000;
const CAPACITY_PER_SEC = 300;
/** Reads of a key within its time to live: nine of ten hit. */
const READS_A_TTL = 9;
/** The time before the cache is emptied. */
const BEFORE_SEC = 2;

type Defence = {
  clients?: Params;
  app?: Params;
  db?: Params;
};

/** The application waits for the database as long as its clients would, and then forgets: what comes later fills nothing. */
const FILLS_IN_TIME: Defence = {};
const ONE_LOAD_FILLS_ALWAYS: Defence = {
  clients: { timeoutMs: 1000 },
  app: { loading: 'singleFlight', databaseTimeoutMs: 600_000 },
};
const SHORT_QUEUE: Defence = { db: { queueCapacity: 250 } };

function scenarioOf(perSec: number, { clients, app, db }: Defence): Scenario {
  const source = { to: 'app', ratePerSec: perSec, clients: 1, keys: KEYS, keySkew: 0, timeoutMs: 0 };
  const application = { cache: 'cache', database: 'db', databaseTimeoutMs: 1000 };
  const cache = { capacity: KEYS, ttlMs: (1000 * READS_A_TTL * KEYS) / perSec, lookupTimeMs: 0 };
  const database = {
    workers: 1,
    serviceTimeMs: 1000 / CAPACITY_PER_SEC,
    serviceShape: 'constant',
    queueCapacity: 1_000_000,
  };
  return {
    version: 2,
    title: '',
    seed: 7,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { ...source, ...clients } },
      { id: 'app', kind: 'application', at: [300, 0], params: { ...application, ...app } },
      { id: 'cache', kind: 'cache', at: [600, 0], params: cache },
      { id: 'db', kind: 'database', at: [600, 300], params: { ...database, ...db } },
    ],
    links: [{ between: ['clients', 'app'] }, { between: ['app', 'cache'] }, { between: ['app', 'db'] }],
  };
}

/** Fills the cache as it is after a long time: nine keys of ten are there, with any part of their time left. */
function warm(sim: Simulation): void {
  const { cache } = nodeIn(sim, 'cache').state as CacheNodeState;
  const { ttlUs } = cache;
  for (let key = 0; key < KEYS; key++) {
    if (key % 10 === 9) continue;
    // 7919 is prime, so that each part of the time comes once.
    cache.ttlUs = Math.round((ttlUs * (((key * 7919) % KEYS) + 1)) / KEYS);
    store(cache, key, 0, 0, () => 0);
  }
  cache.ttlUs = ttlUs;
}

/** The numbers of a second, or their average over several. */
type Stretch = {
  answered: number;
  hitRatio: number;
  databaseReads: number;
};

type Outcome = {
  before: Stretch;
  /** Seconds from the loss to the end of the first in which four in five are answered in time; −1 for never. */
  recoverySec: number;
  /** The last three seconds. */
  after: Stretch;
};

/** Empties a warm cache, and watches until it has recovered, or for so long. */
function lose(perSec: number, defence: Defence, watchSec: number, goesOn = false): Outcome {
  const sim = new Simulation(buildModel(builtIn, scenarioOf(perSec, defence)), {
    without: ['windows', 'hash'],
  });
  sim.setInputs([at(BEFORE_SEC * 1000, 'do', 'cache', 'empty')]);
  sim.advance(0);
  warm(sim);
  const totals: number[][] = [[0, 0, 0, 0]];
  const stretch = (fromSec: number): Stretch => {
    const [first, last] = [totals[fromSec], totals[totals.length - 1]];
    const [answered, hits, lookups, reads] = last.map((total, i) => total - first[i]);
    const seconds = totals.length - 1 - fromSec;
    return { answered: answered / seconds, hitRatio: hits / lookups, databaseReads: reads / seconds };
  };
  let [before, recoverySec] = [stretch(0), -1];
  for (let sec = 1; sec <= BEFORE_SEC + watchSec && (recoverySec < 0 || goesOn); sec++) {
    sim.advance(sec * SEC);
    totals.push(
      ['requests.completed', 'cache.hits', 'cache.lookups', 'db.reads'].map((name) => counted(sim, name)),
    );
    if (sec === BEFORE_SEC) before = stretch(0);
    const isBack = sec > BEFORE_SEC && stretch(sec - 1).answered > 0.8 * perSec;
    if (isBack && recoverySec < 0) recoverySec = sec - BEFORE_SEC;
  }
  expect(conservationProblems(sim)).toEqual([]);
  return { before, recoverySec, after: stretch(Math.max(0, totals.length - 4)) };
}

/** Fails unless a number is within 15 %: the tolerance of the rows. */
function expectNear(value: number, expected: number): void {
  expect(Math.abs(value / expected - 1), `${value} for ${expected}`).toBeLessThan(0.15);
}

describe('GT M-2: the cache is lost', { timeout: 120_000 }, () => {
  it('2800 a second, fills in time alone: looks healthy before, and never recovers', () => {
    // Until the few copies that came in at first have expired, a read in thirty is still answered.
    const { before, recoverySec, after } = lose(2800, FILLS_IN_TIME, 37);
    expectNear(before.databaseReads, 280);
    expect(before.hitRatio).toBeCloseTo(0.9, 1);
    expect(before.answered).toBeGreaterThan(0.97 * 2800);
    expect([recoverySec, after.answered, after.hitRatio]).toEqual([-1, 0, 0]);
    expect(after.databaseReads).toBe(CAPACITY_PER_SEC);
  });

  it.each([1000, 500])('%d a second, fills in time alone: never', (perSec) => {
    const { recoverySec, after } = lose(perSec, FILLS_IN_TIME, 15);
    expect(recoverySec).toBe(-1);
    // The database is as busy as can be, and nothing it reads is of use: the few copies there are came in at first.
    expect(after.databaseReads).toBe(CAPACITY_PER_SEC);
    expect(after.hitRatio).toBeLessThan(0.1);
    expect(after.answered).toBeLessThan(0.1 * perSec);
  });

  it.each([
    [2800, 28],
    [1000, 28],
    [500, 20],
  ])('%d a second, one load of a key that fills always: %d s', (perSec, recoverySec) => {
    expectNear(lose(perSec, ONE_LOAD_FILLS_ALWAYS, 40).recoverySec, recoverySec);
  });

  it('2800 a second, at most 250 waiting: degraded, and alive @slow', () => {
    const { after } = lose(2800, SHORT_QUEUE, 50, true);
    expectNear(after.hitRatio, 0.835);
    expectNear(after.answered, 2633);
    expect(after.answered).toBeLessThan(0.97 * 2800);
  });

  it.each([
    [1000, 19],
    [500, 8],
  ])('%d a second, at most 250 waiting: %d s', (perSec, recoverySec) => {
    expectNear(lose(perSec, SHORT_QUEUE, 40).recoverySec, recoverySec);
  });

  it.each([FILLS_IN_TIME, ONE_LOAD_FILLS_ALWAYS, SHORT_QUEUE])(
    '299 a second, which the database can do alone: 1 s (%j)',
    (defence) => {
      expect(lose(299, defence, 10).recoverySec).toBe(1);
    },
  );
});
