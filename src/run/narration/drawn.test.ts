/** The line in systems that no lab has. */
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { draw, tuned } from '../../builder/testing/draw';
import { part, runSystem, systemOf, team } from '../../labs/testing/own-system';
import { inputsOf } from '../../labs/testing/runs';
import { buildModel } from '../../scenario/model/build';
import { onNodes } from '../../scenario/model/targets';
import { builtIn, loadAllParts } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { createLog } from '../shared/log';
import { Session } from '../session';
import { narrate } from './index';
import { textOf } from '../shared/narration-parts';

vi.setConfig({ testTimeout: 60_000 });
beforeAll(loadAllParts);

function lineOf(system: Scenario, fault: string, seconds: number, until = ''): string {
  const log = createLog(onNodes(buildModel(builtIn, system), inputsOf([`10s${until} ${fault}`])));
  const spec = { scenario: system, knobs: {}, seed: system.seed, invariants: [], log };
  const session = new Session(builtIn, spec, { clockMs: () => 0 });
  session.advance(seconds * 1e6);
  return textOf(narrate(session)?.parts ?? []);
}

const clients = part('clients', 'traffic-source', { to: 'api', ratePerSec: 60, writeRatio: 0.2, keys: 200 });
const api = (data: string, workers: number) => ({
  ...part('api', 'service', { data, workers, serviceTimeMs: 5 }),
  callSettings: { [data]: { timeoutMs: 1000 } },
});
const store = team('store', 3, 'quorum-node', { replicaTimeoutMs: 100 });

/** It goes on calling a member that is dead. */
function blindApi(workers: number) {
  const node = api('store', workers);
  return { ...node, params: { ...node.params, skipsDead: false } };
}

it('blames the workers that wait for a member of a group, and only when none is free', () => {
  expect(lineOf(systemOf(clients, store, blindApi(4)), 'crash store1', 18)).toMatch(
    /api (has no free worker: they|rejects requests: its workers) wait for store1\./,
  );
  const hasty = { ...clients, params: { ...clients.params, timeoutMs: 500 } };
  expect(lineOf(systemOf(hasty, store, blindApi(100)), 'crash store1', 18)).toContain(
    'Callers still try store1',
  );
});

it('blames the workers that wait for a part behind a cache, but not when it refuses', () => {
  const system = systemOf(
    clients,
    api('cache', 4),
    part('cache', 'cache', { database: 'db' }),
    part('db', 'database'),
  );
  expect(lineOf(system, 'crash db', 18)).toMatch(/wait for cache, which waits for db\./);
  expect(lineOf(system, 'kill db', 18)).toContain('the keys that are still cached');
});

const replicas = [
  part('db', 'replica-router', { replicas: 'pg' }),
  ...team('pg', 3, 'replica', { witness: 'witness' }),
  part('witness', 'failover-witness', { replicas: 'pg' }),
];

it('says that requests still fail long after a failover', () => {
  // This router goes on sending reads to the dead replica.
  const router = part('db', 'replica-router', { replicas: 'pg', skipsDead: false });
  expect(lineOf(systemOf(clients, api('db', 100), router, replicas.slice(1)), 'crash pg1', 40)).toMatch(
    /\d+ requests .* so far(?!, none in the last \d\d).* is the primary after [\d.]+ s\./,
  );
});

it('speaks of no new primary when a replica dies', () => {
  const router = part('api', 'replica-router', { replicas: 'pg', readsFrom: 'primary' });
  expect(lineOf(systemOf(clients, router, replicas.slice(1)), 'kill pg2', 20)).toBe(
    'pg2 was killed. No request fails: another replica does its work.',
  );
});

it.each([
  ['crash api', /^The group api crashed\. No request succeeds: \d+ requests timed out so far/],
  ['crash db-replicas', /^Every replica of db crashed\. No request succeeds/],
  ['crash db', /^The router of db crashed\./],
  ['pause db-witness', /^The witness of db paused\./],
  ['loss api<->db 0.03', /^The link between the group api and db loses 3 % of its messages\./],
  ['cut db-replicas<->db-replicas', /^The link between the replicas of db was cut\./],
])('tells %s with the names of the drawing', (fault, says) => {
  expect(lineOf(draw('clients service*3 replica clients>api api>db'), fault, 15)).toMatch(says);
});

it('does not blame a fault for the rare failures that the system has anyway', () => {
  const hasty = part('clients', 'traffic-source', { to: 'api', ratePerSec: 100, timeoutMs: 450 });
  const slow = part('api', 'service', { workers: 100, serviceTimeMs: 100, serviceShape: 'exponential' });
  expect(lineOf(systemOf(hasty, slow, part('idle', 'service')), 'kill idle', 30)).toContain(
    'about as often as before',
  );
});

describe('beside slower clients', () => {
  const system = systemOf(
    part('fast', 'traffic-source', { to: 'api', ratePerSec: 100 }),
    part('slow', 'traffic-source', { to: 'reports', ratePerSec: 40 }),
    part('api', 'service', { workers: 100, serviceTimeMs: 5 }),
    part('reports', 'service', { workers: 100, serviceTimeMs: 300 }),
  );

  it.each(['crash', 'kill', 'pause'])('%s of the fast ones is not told as a slowdown', (fault) => {
    expect(lineOf(system, `${fault} fast`, 16)).not.toMatch(/latency|reports/);
  });
});

it('counts the retries of isolated clients in the total', () => {
  const retrying = { to: 'api', ratePerSec: 1, arrivals: 'even', timeoutMs: 300, retry: true };
  const system = systemOf(
    part('near', 'traffic-source', retrying),
    part('far', 'traffic-source', retrying),
    part('api', 'service'),
  );
  const { session, count } = runSystem(system, 16, ['10s isolate far', '10s cut near<->api']);
  const [near, far] = ['near', 'far'].map((id) => count(`${id}.retries`, 10));
  expect(Math.min(near, far)).toBeGreaterThan(0);
  expect(textOf(narrate(session)?.parts ?? [])).toContain(` ${near + far} retries were sent`);
});

/** The requests a second that a part has got in the five seconds before a time, by its own counters. */
function rateAt(system: Scenario, faults: string[], ids: string[], sec: number): number {
  const run = runSystem(system, sec, faults);
  return ids.reduce((sum, id) => sum + run.count(`${id}.requests.arrived`, sec - 5, sec), 0) / 5;
}

describe('an outage that outlasts its fault', () => {
  const eager = { to: 'api', timeoutMs: 1000, retry: true, retryBackoff: 'fixed' };
  const slow = part('api', 'service', { workers: 4, serviceTimeMs: 200, queueCapacity: 500 });
  const stormOf = (text: string): number =>
    Number(/api gets ([\d,]+) attempts\/s/.exec(text)?.[1].replace(',', ''));

  it('is counted from its beginning, and names the retries', () => {
    const system = systemOf(
      part('clients', 'traffic-source', { ...eager, ratePerSec: 15, retryAttempts: 3 }),
      slow,
    );
    const text = lineOf(system, 'pause api', 60, '..20s');
    const failed = Number(
      /retry storm .* No request succeeds: (\d+) requests (?:failed|timed out) since the \w+ began/.exec(
        text,
      )?.[1],
    );
    // 15 a second for 50 s, less those of the last three timeouts.
    expect(failed).toBeGreaterThan(0.9 * 15 * 47);
    expect(failed).toBeLessThan(1.1 * 15 * 47);
    expect(stormOf(text)).toBe(Math.round(rateAt(system, ['10s..20s pause api'], ['api'], 60)));
  });

  it('is told also when the users wait and nothing fails', () => {
    const users = { ...eager, mode: 'closed', users: 100, thinkTimeMs: 10_000, retryAttempts: 1000 };
    const text = lineOf(
      systemOf(part('clients', 'traffic-source', users), slow),
      'cut clients<->api',
      120,
      '..20s',
    );
    expect(text).toMatch(
      /retry storm .* No request succeeds: 100 requests are in flight, the oldest for \d+ s/,
    );
  });

  it('names the retries rather than the primary that has returned', () => {
    const system = tuned(draw('clients service*1 replica clients>api api>db'), {
      'clients.retry': true,
      'api.queueCapacity': 500,
    });
    expect(lineOf(system, 'pause db-replicas', 20, '..15s')).toMatch(/A retry storm keeps the load high/);
  });

  it('names no retries where there are none', () => {
    const system = systemOf(
      part('clients', 'traffic-source', { to: 'api', timeoutMs: 1000, ratePerSec: 19 }),
      slow,
    );
    expect(lineOf(system, 'pause api', 40, '..20s')).toMatch(/^api resumed\. No request succeeds/);
  });
});
