/** Single faults of redundancy, each with the value that an engineer expects. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { part, runSystem, systemOf, team } from '../labs/testing/own-system';
import { buildModel } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import type { Scenario } from '../scenario/system/types';
import { check } from './check';
import { setParam } from './edits';
import { specOf, withParams } from './kinds';
import { changed } from '../scenario/cards/cards';
import { draw, made } from './testing/draw';

type Run = ReturnType<typeof runSystem>;

const failed = ({ count }: Run, fromSec = 0): number =>
  ['failed', 'rejected', 'timedOut'].reduce((sum, end) => sum + count(`requests.${end}`, fromSec), 0);

const NO_FAILOVER = { triesOthers: false, skipsDead: false, outlivesWitness: false, spread: 'first' };

const withoutFailover = (scenario: Scenario): Scenario =>
  changed(scenario, scenario.nodes, (node) => {
    const own = Object.entries(NO_FAILOVER).filter(([name]) => name in specOf(kinds, node).params);
    return withParams(node, Object.fromEntries(own));
  });

const fixed = (scenario: Scenario): Scenario => made(check(kinds, scenario).fixes[0].edit);
const shopWith = (store: string): Scenario =>
  draw(
    `clients balancer*2 service*3 ${store} clients>lb lb>api api>${store.startsWith('key') ? 'store' : 'db'}`,
  );

describe('a dead member', () => {
  const behind = (front: string, name: string): Scenario =>
    draw(`clients ${front} service*2 clients>${name} ${name}>api`);

  it.each([
    ['a balancer before clients', shopWith('database'), 'lb1'],
    ['a node of a key-value store', shopWith('key-value'), 'store2'],
    ['a replica', shopWith('replica*3'), 'db2'],
    ['the witness', shopWith('replica*3'), 'db-witness'],
    ['a server behind an API gateway', behind('api-gateway', 'gateway'), 'api1'],
    ['a server behind a CDN', behind('cdn', 'cdn'), 'api1'],
  ])('is skipped, unless that is switched off: %s', (_, scenario, id) => {
    const impacted = (one: Scenario): number => {
      const run = runSystem(one, 30, [`5s crash ${id}`]);
      const slowest = run.quantile('responseTimeMs', 0.99, 12);
      return failed(run, 12) + Number(slowest > 900);
    };
    expect(impacted(scenario)).toBe(0);
    expect(impacted(withoutFailover(scenario))).toBeGreaterThan(0);
  });

  it.each(['crash', 'kill', 'pause'])('[K-C16] gets its share again after a %s', (fault) => {
    const run = runSystem(behind('api-gateway', 'gateway'), 30, [`5s..15s ${fault} api1`]);
    const [one, other] = ['api1', 'api2'].map((id) => run.count(`${id}.requests.completed`, 17));
    expect(Math.abs(one - other) / (one + other)).toBeLessThan(0.15);
  });

  it('gives a refused connection to another server, when the balancer is told so', () => {
    const shop = draw('clients balancer service*3 clients>lb lb>api');
    const impacted = (redispatch: boolean): number =>
      failed(runSystem(shop, 15, ['10100ms kill api1'], { 'lb.redispatch': redispatch }));
    expect(impacted(false)).toBeGreaterThan(15);
    // Only the requests that the server had begun.
    expect(impacted(true)).toBeLessThanOrEqual(4);
  });

  it('[WQ13] returns the message of a killed worker at once', () => {
    const system = (returnsAtOnce: boolean): Scenario =>
      systemOf(
        part('clients', 'traffic-source', { to: 'jobs', ratePerSec: 8, arrivals: 'even', writeRatio: 1 }),
        part('jobs', 'queue', { returnsAtOnce }),
        team('worker', 2, 'service', { takesFrom: 'jobs', serviceTimeMs: 100, serviceShape: 'constant' }),
      );
    const [before, now] = [false, true].map((is) => runSystem(system(is), 15, ['5100ms kill worker1']));
    expect([before.count('jobs.refusals'), now.count('jobs.refusals')]).toEqual([1, 0]);
    expect(now.count('jobs.redeliveries')).toBe(1);
    expect(before.quantile('jobs.timeToDoneMs', 1)).toBeGreaterThan(2000);
    expect(now.quantile('jobs.timeToDoneMs', 1)).toBeLessThan(350);
  });
});

describe('a primary with one replica', () => {
  const pair = shopWith('replica*2');

  it.each(['db1', 'db2'])('survives the crash of %s, also without health checks', (id) => {
    for (const scenario of [pair, withoutFailover(pair)])
      expect(failed(runSystem(scenario, 40, [`10s crash ${id}`]), 20)).toBe(0);
  });

  it('reads from the replica again when that is back', () => {
    for (const scenario of [pair, withoutFailover(pair)])
      expect(
        runSystem(scenario, 30, ['5s..15s crash db2']).rate('db2.requests.completed', 18),
      ).toBeGreaterThan(45);
  });

  it.each([
    ['primary', true],
    ['primaryFirst', false],
  ])('with reads from %s, reads wait for the next primary: %s', (readsFrom, waits) => {
    const system = systemOf(
      part('clients', 'traffic-source', { to: 'db', ratePerSec: 20, arrivals: 'even' }),
      part('db', 'replica-router', { replicas: 'redis', readsFrom }),
      team('redis', 2, 'replica', { witness: 'witness', serviceTimeMs: 1 }),
      part('witness', 'failover-witness', { replicas: 'redis' }),
    );
    const run = runSystem(system, 15, ['5s kill redis1']);
    // The lease of 2 s was renewed at most 0.4 s before.
    expect(failed(run) >= 20 * 1.6).toBe(waits);
    expect(failed(run, waits ? 8 : 0)).toBe(0);
  });

  it('[RP16] never has two primaries when only the witness is cut off from the primary', () => {
    const writing = made(setParam(kinds, pair, 'clients', 'writeRatio', 1));
    const run = runSystem(writing, 30, ['5s..15s cut db1<->db-witness']);
    expect([run.count('db2.writes', 0, 15), failed(run) - failed(run, 15), failed(run, 22)]).toEqual([
      0, 0, 0,
    ]);
  });

  it('[RP16] stops its writes when it reaches neither witness nor replica, and the replica takes over', () => {
    const writing = made(setParam(kinds, pair, 'clients', 'writeRatio', 1));
    const run = runSystem(writing, 30, ['5s cut db1<->db-witness', '10s cut db1<->db2']);
    expect([run.count('db1.writes', 12), failed(run, 16)]).toEqual([0, 0]);
    expect(run.count('db2.writes', 0, 11.6)).toBe(0);
  });
});

describe('a setting that would do nothing', () => {
  const warnings = (scenario: Scenario): string[] => lacksOf(buildModel(kinds, scenario));

  it('a bulkhead with more permits than workers is named with both numbers, and refuses once it is fixed', () => {
    const shop = draw('clients service*2 partner clients>api api>partner');
    const walled = made(setParam(kinds, shop, 'api', 'bulkhead', true));
    const refused = (one: Scenario): number =>
      runSystem(one, 5, ['1s slow partner 1000']).count('api1.refusedByBulkhead');
    expect(check(kinds, walled).says).toMatch(/25 permits.* 4 workers/);
    expect(warnings(walled)).toEqual([expect.stringMatching(/bulkheadPermits is 25.*workers only 4/)]);
    expect([refused(walled), warnings(fixed(walled))]).toEqual([0, []]);
    expect(refused(fixed(walled))).toBeGreaterThan(50);
  });

  const storm = (web: object, db: object): Scenario =>
    systemOf(
      part('users', 'traffic-source', { to: 'web', ratePerSec: 28, timeoutMs: 2500 }),
      part('web', 'service', {
        workers: 1000,
        serviceTimeMs: 0,
        data: 'db',
        retry: true,
        retryAttempts: 2,
        retryBackoff: 'immediate',
        ...web,
      }),
      part('db', 'database', { serviceTimeMs: 31, serviceShape: 'constant', queueCapacity: 100_000, ...db }),
    );
  const afterPause = (one: Scenario): number =>
    runSystem(one, 120, ['10s..20s pause db']).rate('requests.completed', 60);

  it('cancelling ends a storm of retries, and is named at a database that ignores it', () => {
    const deaf = storm({ downstreamCancels: true }, { dropsCancelled: false });
    expect(warnings(deaf)).toEqual([
      'web.downstreamCancels has no effect on db while db.dropsCancelled is false.',
    ]);
    const usual = storm({ downstreamCancels: true }, {});
    expect([afterPause(deaf), warnings(usual)]).toEqual([0, []]);
    expect(afterPause(usual)).toBeGreaterThan(25);
  });

  it('a database that drops late work ends the storm too', () => {
    expect(afterPause(storm({}, { dropsLate: true, spareTimeMs: 40 }))).toBeGreaterThan(25);
  });
});

it.each(readdirSync('docs/systems'))('the example %s is ready to run', (name) => {
  const scenario = made(checkScenario(JSON.parse(readFileSync(`docs/systems/${name}`, 'utf8'))));
  expect(check(kinds, scenario).about).toBe('ready');
});
