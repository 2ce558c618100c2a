/** One system has one answer: drawn in the builder or written as a file, it gives the same run at equal sizes. */
import { describe, expect, it } from 'vitest';
import { totalsOf } from '../kernel/metrics/readings';
import type { ParamValues } from '../kernel/shared/params';
import { isLong } from '../kernel/testing/effort';
import { runSystem } from '../labs/testing/own-system';
import { PALETTE } from '../scenario/cards/palette';
import { builtIn } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { readScenario } from '../scenario/written/read';
import { specOf, valuesOf } from './kinds';
import { setZones } from './members';
import { chart, draw, made } from './testing/draw';

/** The parameters that say how large and how fast a component is, and what load its clients send. */
const SIZES = [
  ...['ratePerSec', 'arrivals', 'clients', 'keys', 'writeRatio'],
  ...['workers', 'queueCapacity', 'serviceTimeMs', 'writeTimeMs', 'bootMs'],
  ...['capacity', 'ttlMs', 'limiterLimit', 'min', 'extra'],
];

interface WrittenNode {
  id: string;
  kind: string;
  count?: number;
  group?: string;
  present?: boolean;
  zone?: string[];
  params: ParamValues;
}

const node = (id: string, kind: string, params: ParamValues = {}, count?: number): WrittenNode => ({
  id,
  kind,
  params,
  ...(count && { count }),
});
const clients = (to: string): WrittenNode => node('clients', 'traffic-source', { to });
const api = (references?: ParamValues): WrittenNode => node('api', 'service', references, 2);
const members = (group: string, kind: string, references: ParamValues, count: number): WrittenNode[] =>
  Array.from({ length: count }, (_, i) => ({
    ...node(`${group.split('-')[0]}${i + 1}`, kind, references),
    group,
  }));

/** The steps in the builder, and the kinds and references of the same system in a file. */
const SYSTEMS: Record<string, WrittenNode[]> = {
  'clients cdn balancer*2 service*2 clients>cdn cdn>lb lb>api': [
    clients('cdn'),
    node('cdn', 'cache-level', { next: 'lb' }),
    node('lb', 'balancer', { servers: 'api' }, 2),
    api(),
  ],
  'clients limiter*2 api-gateway service*2 partner clients>limiter limiter>gateway gateway>api api>partner': [
    clients('limiter'),
    node('limiter', 'gateway', { to: 'gateway' }, 2),
    node('gateway', 'api-gateway', { to: 'api' }),
    api({ calls: 'partner' }),
    node('partner', 'service'),
  ],
  'clients service*2 cache*2 database clients>api api>cache api>db': [
    clients('api'),
    api({ data: 'cache db' }),
    node('cache', 'cache', {}, 2),
    node('db', 'database'),
  ],
  'clients service*2 cache object-store clients>api api>cache cache>files': [
    clients('api'),
    api({ data: 'cache' }),
    node('cache', 'cache', { database: 'files' }),
    node('files', 'database'),
  ],
  'clients replica clients>db': [
    clients('db'),
    node('db', 'replica-router', { replicas: 'db-replicas' }),
    ...members('db-replicas', 'replica', { witness: 'db-witness' }, 3),
    node('db-witness', 'failover-witness', { replicas: 'db-replicas' }),
  ],
  'clients shard clients>db': [
    clients('db'),
    node('db', 'shard-router', { shards: 'db-shards' }),
    ...members('db-shards', 'shard', { planner: 'db-planner' }, 3),
    node('db-planner', 'shard-planner', { shards: 'db-shards' }),
  ],
  'clients key-value*4 clients>store': [clients('store'), node('store', 'quorum-node', {}, 4)],
  'job service*2 queue worker*2 search job>api api>jobs jobs>worker worker>search': [
    node('job', 'traffic-source', { to: 'api' }),
    api({ events: 'jobs' }),
    node('jobs', 'queue'),
    node('worker', 'service', { takesFrom: 'jobs', data: 'search' }, 2),
    node('search', 'database'),
  ],
  'clients service*2 topic push*2 clients>api api>news news>push': [
    clients('api'),
    api({ events: 'news' }),
    node('news', 'broker'),
    node('push', 'service', { takesFrom: 'news' }, 2),
  ],
  'clients balancer service autoscaler clients>lb lb>api scaler>api': [
    clients('lb'),
    node('lb', 'balancer', { servers: 'api' }),
    ...members('api', 'service', {}, 5).map((member, i) => ({ ...member, present: i === 0 })),
    node('scaler', 'autoscaler', { group: 'api', balancer: 'lb' }),
  ],
};

const read = (nodes: readonly object[]): Scenario => made(readScenario(builtIn, { nodes }));

function writeAtSizesOf(drawn: Scenario, nodes: readonly WrittenNode[]): Scenario {
  return read(
    nodes.map((written) => {
      const [twin] = drawn.nodes.filter(({ id, group }) => written.id === id || written.id === group);
      const sizes = Object.entries(valuesOf(builtIn, twin)).filter(([name]) => SIZES.includes(name));
      return { ...written, params: { ...Object.fromEntries(sizes), ...written.params } };
    }),
  );
}

/**
 * All counters, and the means of all gauges, which one event a microsecond later would change. The trace hash would not
 * do: it has the index of each link, and so depends on the order of drawing.
 */
function outcomeOf({ session: { sim, playheadUs } }: ReturnType<typeof runSystem>) {
  const { metrics } = sim.world;
  const { count, mean } = totalsOf(metrics, playheadUs);
  return {
    counts: Array.from(metrics.counters, (_, index) => count(index)),
    means: Array.from(metrics.gauges, (_, index) => mean(index)),
  };
}

function expectSameRuns(drawn: Scenario, written: Scenario): void {
  const present = drawn.nodes.filter((one) => one.present !== false);
  const seconds = isLong ? 60 : 6;
  for (const inputs of [[], ...present.map(({ id }) => [`1s..${seconds / 1.5}s crash ${id}`])]) {
    const [ofDrawn, ofWritten] = [drawn, written].map((system) => runSystem(system, seconds, inputs));
    expect(ofDrawn.count('requests.arrived')).toBeGreaterThan(0);
    expect(outcomeOf(ofWritten), inputs.join()).toEqual(outcomeOf(ofDrawn));
  }
}

describe('a drawn and a written system give the same run, also when a node crashes', () => {
  it.each(Object.entries(SYSTEMS))('%s', (steps, nodes) => {
    const drawn = draw(steps);
    expectSameRuns(drawn, writeAtSizesOf(drawn, nodes));
  });

  it('in zones', () => {
    const zone = ['a', 'b', 'c'];
    const drawn = made(setZones(draw('clients key-value*6 clients>store'), 'store', zone));
    const nodes = [clients('store'), { ...node('store', 'quorum-node', {}, 6), zone }];
    expectSameRuns(drawn, writeAtSizesOf(drawn, nodes));
  });

  it('for every component of the palette', () => {
    const used = Object.keys(SYSTEMS).flatMap((steps) => draw(steps).nodes.map(({ part }) => part));
    expect(new Set(used)).toEqual(new Set(PALETTE.map(({ id }) => id)));
  });
});

it('the palette sets only sizes, and that its rate limiter has no store', () => {
  const others = PALETTE.flatMap(({ params }) => Object.keys(params)).filter((name) => !SIZES.includes(name));
  expect(others).toEqual(['scope']);
});

it('an import sets only sizes and references', () => {
  const { nodes } = chart(`cdn[CDN] --> lb[Load balancer] --> api[API x3]; api --> redis[(Redis)];
    api --> db[(Postgres cluster)]; api --> kafka[Kafka] --> workers[Worker x2] --> store[(Cassandra x3)]`).scenario;
  const others = nodes.flatMap((one) =>
    Object.keys(one.params ?? {}).filter(
      (name) => !SIZES.includes(name) && specOf(builtIn, one).params[name].type !== 'ref',
    ),
  );
  expect(nodes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['cache', 'broker', 'quorum-node']));
  expect([others, nodes.filter(({ callSettings }) => callSettings)]).toEqual([[], []]);
});
