/** [K-C18] Every kind that forwards a request forwards its cancellation too, or a warning says that it does not. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Message } from '../../../kernel/index';
import type { ParamValues } from '../../../kernel/shared/params';
import { forEachInFlight } from '../../../kernel/network/network';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import { PALETTE } from '../../../scenario/cards/palette';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import { lacksOf } from '../../../scenario/model/warnings/lacks';
import type { Scenario, ScenarioNode } from '../../../scenario/system/types';
import { nodeKinds } from '../../index';
import { runSketch, sketch, type Part } from '../../testing/sketch';

/** The parameter that names the next node. */
const PROXIES: Record<string, string> = {
  balancer: 'servers',
  gateway: 'to',
  'api-gateway': 'to',
  'edge-filter': 'to',
  'hash-router': 'nodes',
  'cache-level': 'next',
};

/** Each kind that can forward cancellations: its reference, its switch, and what else it needs. */
const FORWARDERS: [kind: string, ref: string, param: string, more?: ParamValues][] = [
  ...Object.entries(PROXIES).map(([kind, ref]): [string, string, string] => [kind, ref, 'dropsCancelled']),
  ['service', 'downstream', 'downstreamCancels', { serviceTimeMs: 1 }],
  ['fan-out', 'leaves', 'cancels', { parts: 1, replicas: 1 }],
];

const IMPATIENT = { ratePerSec: 4, timeoutMs: 100, timeoutCancels: true };
const SLOW = { workers: 8, serviceTimeMs: 300, serviceShape: 'constant' };

const warningsOf = (scenario: Scenario) =>
  lacksOf(buildModel(builtIn, scenario)).filter((sentence) => sentence.startsWith('asker.timeoutCancels'));

describe.each(FORWARDERS)('%s', (kind, ref, param, more) => {
  const system = (isOn: boolean): Record<string, Part> => ({
    asker: ['traffic-source', { to: 'front', ...IMPATIENT }],
    front: [kind, { [ref]: 'back', [param]: isOn, ...more }],
    back: ['service', SLOW, 2],
  });
  const atBack = (isOn: boolean) => {
    const { count } = runSketch(system(isOn), 11, ['10s set asker.ratePerSec 0']);
    const total = (end: string) => count(`back1.requests.${end}`) + count(`back2.requests.${end}`);
    return {
      arrived: total('arrived'),
      cancelled: total('cancelled'),
      here: count('front.requests.cancelled'),
    };
  };

  it('stops all work behind it', () => {
    const { arrived, cancelled, here } = atBack(true);
    expect(arrived).toBeGreaterThan(20);
    expect([cancelled, here]).toEqual([arrived, arrived]);
    expect(warningsOf(sketch(system(true)))).toEqual([]);
  });

  it('has a warning that names its switch when that is off', () => {
    expect(atBack(false).cancelled).toBe(0);
    expect(warningsOf(sketch(system(false)))).toEqual([expect.stringContaining(`front.${param}`)]);
  });
});

it('warns of a node further on, and ends in a circle', () => {
  const behind = (back: Part) =>
    sketch({
      asker: ['traffic-source', { to: 'lb', ...IMPATIENT }],
      lb: ['balancer', { servers: 'back', dropsCancelled: true }],
      back,
    });
  expect(warningsOf(behind(['database', { dropsCancelled: false }]))).toEqual([
    'asker.timeoutCancels has no effect on back while back.dropsCancelled is false.',
  ]);
  expect(warningsOf(behind(['gateway', { to: 'lb', dropsCancelled: true }]))).toEqual([]);
});

it.each<[string, ParamValues]>([
  ['balancer', { servers: 'back', atOnce: 1 }],
  [
    'gateway',
    { to: 'back', limiterAlgorithm: 'leakyBucket', limiterLimit: 5, limitPer: 'everyone', scope: 'alone' },
  ],
])('%s does not send on a request that was cancelled while it waited there', (kind, params) => {
  const parts: Record<string, Part> = {
    patient: ['traffic-source', { to: 'front', ratePerSec: 0 }],
    asker: ['traffic-source', { to: 'root', ...IMPATIENT, ratePerSec: 0 }],
    // Its call has a later deadline, so only the cancellation can stop it.
    root: ['fan-out', { leaves: 'front', parts: 1, replicas: 1 }],
    front: [kind, { ...params, dropsCancelled: true }],
    back: ['service', SLOW],
  };
  const { count } = runSketch(parts, 3, ['1s do patient request', '1.01s do asker request']);
  expect([count('back.requests.arrived'), count('front.requests.cancelled')]).toEqual([1, 1]);
});

it('serves a request that has waited at an API gateway for a cancelled one', () => {
  const one = { to: 'front', ratePerSec: 0, keys: 1 };
  const parts: Record<string, Part> = {
    asker: ['traffic-source', { ...IMPATIENT, ...one }],
    patient: ['traffic-source', one],
    front: ['api-gateway', { to: 'back', cache: true, dropsCancelled: true }],
    back: ['service', SLOW],
  };
  const { count } = runSketch(parts, 3, ['1s do asker request', '1.01s do patient request']);
  expect(
    ['front.shared', 'back.requests.cancelled', 'patient.requests.completed'].map((name) => count(name)),
  ).toEqual([1, 1, 1]);
});

it('leaves nothing open in any chain of proxies, whatever goes wrong', async () => {
  const kinds = fc.array(fc.constantFrom(...Object.keys(PROXIES)), { minLength: 1, maxLength: 4 });
  const fault = fc.constantFrom('crash p0', 'kill back1', 'pause p0', 'slow back2 20', 'cut asker->p0');
  await fc.assert(
    fc.property(kinds, fault, fc.integer({ min: 5, max: 400 }), (chain, input, timeoutMs) => {
      const load = { ratePerSec: 30, writeRatio: 0.3, retry: true };
      const parts: Record<string, Part> = {
        asker: ['traffic-source', { ...IMPATIENT, ...load, to: 'p0', timeoutMs }],
        back: ['service', { serviceTimeMs: 100 }, 2],
      };
      for (const [i, kind] of chain.entries())
        parts[`p${i}`] = [
          kind,
          { [PROXIES[kind]]: i + 1 < chain.length ? `p${i + 1}` : 'back', dropsCancelled: true },
        ];
      const { nodes } = runSketch(parts, 15, [`1s..2s ${input}`, '3s set asker.ratePerSec 0']).session.sim
        .world;
      expect(
        nodes.filter((node) => node.openRequests > 0 || node.cancellable?.size).map(({ id }) => id),
      ).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

it('is on in every new component', () => {
  const proxies = PALETTE.filter(({ kind }) => kind in PROXIES);
  expect(
    proxies.map(
      ({ kind, params }) =>
        ({ dropsCancelled: nodeKinds.get(kind)?.params.dropsCancelled.default, ...params }).dropsCancelled,
    ),
  ).toEqual(proxies.map(() => true));
});

/** The routers of databases have their own tests, in `builder/under-load.test.ts`. */
const TESTED = [...FORWARDERS.map(([kind]) => kind), 'replica-router', 'shard-router'];

it.each(testedLabs.map(({ id }) => id))(
  '%s: its proxies forward, and other kinds that call on say so',
  async (id) => {
    const { lab } = await openLab(id);
    const { nodes } = lab.scenario;
    const session = sessionOf(lab);
    expect(
      session.sim.world.nodes
        .filter(({ kind, params }) => kind in PROXIES && params.dropsCancelled !== true)
        .map((node) => node.id),
    ).toEqual([]);

    const callers = new Set<string>();
    for (let us = 0; us < 3e6; us += 20_000) {
      session.advance(us);
      forEachInFlight(session.sim, ({ role, hops, from }: Message) => {
        if (role === 'request' && hops > 1) callers.add(from);
      });
    }
    const silent = nodes.filter((node) => {
      if (!callers.has(node.id) || TESTED.includes(node.kind)) return false;
      const asker: ScenarioNode = {
        id: 'asker',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: node.id, ...IMPATIENT },
      };
      return warningsOf({ ...lab.scenario, nodes: [...nodes, asker] }).length === 0;
    });
    expect(silent.map(({ kind }) => kind)).toEqual([]);
  },
);
