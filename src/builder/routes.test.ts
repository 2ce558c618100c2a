/** Routes at a balancer and at an API gateway, as the builder draws them. */
import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { routeShares, type Route } from '../nodes/toolkit/shared/operations';
import { buildModel } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import type { Scenario } from '../scenario/system/types';
import { check } from './check';
import { connect, disconnect } from './connect';
import { remove, rename } from './edits';
import { drawnLinks, ROUTE_PORT } from './links';
import { loadsOf } from './load';
import { routeWords, setRoute } from './routes';
import { draw, linkTo, made, throughMermaid, tuned } from './testing/draw';

function routed(scenario: Scenario, from: string, to: string, route: Route = {}): Scenario {
  const linked = made(connect(kinds, scenario, from, ROUTE_PORT, to));
  return made(setRoute(linked, linkTo(linked, to), route));
}

const words = (one: Scenario): string[] =>
  drawnLinks(kinds, one).flatMap((link) => routeWords(one, link) ?? []);

describe.each([
  ['balancer', 'lb'],
  ['api-gateway', 'gateway'],
])('the routes of a %s', (part, door) => {
  const plain = tuned(
    draw(`clients job ${part} service service service service clients>${door} job>${door} ${door}>api`),
    { 'clients.ratePerSec': 100, 'clients.writeRatio': 0.2, 'job.ratePerSec': 5, 'job.operation': 'export' },
  );
  const two = routed(routed(plain, door, 'api-b'), door, 'api-c', { share: 0.25 });
  const all = routed(two, door, 'api-d', { only: ['export'], share: undefined });

  it('split by operation and by weight, in the run and in the estimate', () => {
    const run = runSystem(made(checkScenario(JSON.parse(JSON.stringify(all)))), 40);
    // 20 writes, a quarter of 80 reads, and 5 exports, which are writes too.
    for (const [name, perSec] of Object.entries({ api: 60, 'api-b': 20, 'api-c': 20, 'api-d': 5 })) {
      expect(loadsOf(kinds, all).find((load) => load.name === name)?.perSec).toBeCloseTo(perSec);
      expect(Math.abs(run.count(`${name}.requests.arrived`) - 40 * perSec)).toBeLessThan(
        3 * Math.sqrt(40 * perSec),
      );
    }
    expect([check(kinds, all).about, lacksOf(buildModel(kinds, all))]).toEqual(['ready', []]);
    expect(words(all)).toEqual(['rest', 'writes', '25 %', 'export']);
  });

  it('survive Mermaid', () => {
    expect(words(throughMermaid(all))).toEqual(words(all));
  });

  it('fail alone when their servers are dead', () => {
    const { count } = runSystem(all, 10, ['1s kill api-d']);
    expect(count('requests.failed', 6) + count('requests.rejected', 6)).toBe(4 * 5);
  });

  it('follow a new name, and go with their link or their part', () => {
    const renamed = made(rename(kinds, two, 'api-b', 'orders'));
    const one = made(disconnect(kinds, renamed, linkTo(renamed, 'api-c')));
    expect([words(one), words(made(remove(kinds, one, ['orders'])))]).toEqual([['rest', 'writes'], []]);
  });

  it('refuse a circle, a second link and a bad name, and warn of an operation that nobody asks for', () => {
    const naming = (name: string) => setRoute(all, linkTo(all, 'api-b'), { only: [name] });
    const edits = [
      connect(kinds, all, 'api-b', null, door),
      connect(kinds, all, door, ROUTE_PORT, 'api'),
      naming('/a'),
    ];
    expect(edits.map(({ ok }) => ok)).toEqual([false, false, false]);
    expect(lacksOf(buildModel(kinds, made(naming('pay'))))).toEqual([
      expect.stringContaining('Nothing calls the operation pay'),
    ]);
  });
});

it('shares that add up to more than all are weights', () => {
  expect(routeShares({ a: {}, b: { share: 0.25 } }, false, '').map(({ share }) => share)).toEqual([
    0.8, 0.2, 0,
  ]);
});

it('a full route does not hold up the others in the queue of a balancer', () => {
  const begun = draw('clients job balancer service service clients>lb job>lb lb>api');
  const limits = {
    'lb.atOnce': 3,
    'clients.writeRatio': 0,
    'api-b.serviceTimeMs': 60_000,
    'job.timeoutMs': 0,
  };
  const { count, quantile } = runSystem(tuned(routed(begun, 'lb', 'api-b'), limits), 9);
  expect(count('requests.timedOut')).toBe(0);
  expect(quantile('responseTimeMs', 0.99)).toBeLessThan(500);
});
