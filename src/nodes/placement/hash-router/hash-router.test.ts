/** The hash router between clients and five nodes. The rules of placement: `patterns/consistent-hashing/SPEC.md`. */
import { describe, expect, it } from 'vitest';
import { conservationProblems, counted } from '../../../kernel/testing/conservation';
import { entriesOf, notesOf } from '../../../kernel/testing/tiny';
import type { ParamValue } from '../../../kernel/shared/params';
import { findNonPlainData } from '../../../kernel/plain';
import type { Message } from '../../../kernel/network/message';
import { Simulation } from '../../../kernel/simulation';
import { US_PER_S } from '../../../kernel/shared/time';
import { createRecorder } from '../../../kernel/trace/trace';
import { nodeOf, type SimNode } from '../../../kernel/world';
import { createPlacement, holdersOf } from '../../../patterns/consistent-hashing/index';
import { snapshotNode, viewOfSummary } from '../../../run/cards/summaries';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { parseInput } from '../../../scenario/text/read-input';
import { defaultParams } from '../../../kernel/shared/params';
import type { HashRing, RingPicture } from '../view';
import type { HashRouterState } from './index';
import { hashRouterParams } from './params';

type Params = Readonly<Record<string, ParamValue>>;

function paramsOf(kind: string): Params {
  return kind === 'cache' ? { database: 'db', capacity: 1000, ttlMs: 0 } : { workers: 100 };
}

/** Five nodes of seven are there. */
function scenarioOf(router: Params, source: Params, kind: string): Scenario {
  const ids = Array.from({ length: 7 }, (_, i) => `n${i}`);
  return {
    version: 2,
    title: 'Hash router',
    seed: 3,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'router', ratePerSec: 100, keys: 100, keySkew: 0, ...source },
      },
      { id: 'router', kind: 'hash-router', at: [1, 0], params: { nodes: 'nodes', keys: 100, ...router } },
      ...ids.map((id, i) => ({
        id,
        kind,
        group: 'nodes',
        present: i < 5,
        at: [2, i] as const,
        params: paramsOf(kind),
      })),
      { id: 'db', kind: 'database', at: [3, 0], params: { workers: 100 } },
    ],
    links: [
      { between: ['clients', 'router'], latencyMs: 5 },
      ...ids.map((id) => ({ between: ['router', id] as const, latencyMs: 10 })),
      ...ids.map((id) => ({ between: [id, 'db'] as const, latencyMs: 10 })),
    ],
  };
}

type Parts = {
  router?: Params;
  source?: Params;
  kind?: string;
  inputs?: readonly string[];
  seconds?: number;
};

function run({ router = {}, source = {}, kind = 'service', inputs = [], seconds = 10 }: Parts = {}) {
  const model = buildModel(builtIn, scenarioOf(router, source, kind), {});
  const sim = new Simulation(model, { recorder: createRecorder(200_000) });
  sim.setInputs(
    inputs.map((text, i) => {
      const parsed = parseInput(text, `i${i}`);
      if (!parsed.ok) throw new Error(parsed.problem);
      return parsed.value;
    }),
  );
  sim.advance(seconds * US_PER_S);
  const node = nodeOf(sim.world, 'router');
  if (!node) throw new Error('There is no router.');
  const state = node.state as HashRouterState;
  const sent = entriesOf(sim, 'send').flatMap(({ atUs, subject }) => {
    const { from, to, role, body, type } = subject as Message;
    if (from !== 'router' || role !== 'request') return [];
    return [{ atUs, to, key: (body as { key: number }).key, type }];
  });
  expect(conservationProblems(sim)).toEqual([]);
  expect(findNonPlainData(sim.world)).toEqual([]);
  return { sim, node, state, sent, notes: notesOf(sim) };
}

/** The owners of a key, as the pattern computes them. */
function holders(ids: readonly string[], key: number, count: number): string[] {
  const options = { ...defaultParams(hashRouterParams), tableSize: 1021 };
  const members = ids.map((id) => ({ id, weight: 1 }));
  const placement = createPlacement(members, options as never);
  return holdersOf(placement, `key-${key}`, count).map((place) => ids[place]);
}

const FIVE = ['n0', 'n1', 'n2', 'n3', 'n4'];

describe('the way of a request', () => {
  it('is to the owner of its key', () => {
    const { sent } = run();
    expect(sent.length).toBeGreaterThan(800);
    for (const { key, to, type } of sent) {
      expect(to).toBe(holders(FIVE, key, 1)[0]);
      expect(type).toBe('read');
    }
  });

  it('is to any of the nodes that have a copy', () => {
    const { sent } = run({ router: { copies: 3 } });
    const used = new Map<number, Set<string>>();
    for (const { key, to } of sent) used.set(key, (used.get(key) ?? new Set()).add(to));
    for (const [key, nodes] of used) for (const id of nodes) expect(holders(FIVE, key, 3)).toContain(id);
    expect(Math.max(...[...used.values()].map(({ size }) => size))).toBe(3);
  });

  it('is to a cache by reading through, and a write makes the copies forgotten', () => {
    const { sent, sim } = run({
      kind: 'cache',
      router: { copies: 2, nodesAre: 'caches' },
      source: { writeRatio: 0.3 },
    });
    expect(new Set(sent.map(({ type }) => type))).toEqual(new Set(['readThrough', 'writeThrough']));
    for (const { key, to, type } of sent) {
      if (type === 'writeThrough') expect(to).toBe(holders(FIVE, key, 1)[0]);
    }
    const forgotten = entriesOf(sim, 'send').filter(
      ({ subject }) => (subject as Message).type === 'delete' && (subject as Message).role === 'control',
    );
    expect(forgotten).toHaveLength(sent.filter(({ type }) => type === 'writeThrough').length);
    const reads = entriesOf(sim, 'deliver').filter(({ subject }) => {
      const { role, type, to } = subject as Message;
      return role === 'reply' && type === 'readThrough' && to === 'router';
    });
    expect(counted(sim, 'router.lookups')).toBe(reads.length);
  });

  it('with a bound on requests in flight, no node has more than its part of them', () => {
    const { sent, state } = run({
      router: { bound: 'inFlight', loadFactor: 1.25 },
      source: { hotRatio: 0.5, ratePerSec: 400 },
    });
    const hot = sent.filter(({ key }) => key === 0);
    const counts = holders(FIVE, 0, 5).map((id) => hot.filter(({ to }) => to === id).length);
    expect(counts.filter((count) => count > 0).length).toBeGreaterThan(2);
    expect(counts[0]).toBe(Math.max(...counts));
    expect(state.nodes.every(({ inFlight }) => inFlight >= 0)).toBe(true);
  });

  it('with a bound on keys, no node has more than its part of the catalogue', () => {
    const { sent, state } = run({ router: { bound: 'keys', loadFactor: 1 } });
    for (const place of [0, 1, 2, 3, 4]) {
      expect(state.layout.owners.filter((owner) => owner === place)).toHaveLength(20);
    }
    for (const { key, to } of sent) expect(to).toBe(state.layout.ids[state.layout.owners[key]]);
  });

  it('ends at the router when there is no node', () => {
    const { sim, sent } = run({ inputs: FIVE.map((id) => `1s leave ${id}`), seconds: 2 });
    expect(sent.every(({ atUs }) => atUs <= US_PER_S)).toBe(true);
    const refused = entriesOf(sim, 'send').filter(
      ({ subject }) => (subject as Message).status === 'rejected' && (subject as Message).from === 'router',
    );
    expect(refused.length).toBeGreaterThan(50);
  });

  it('goes on for keys beyond the catalogue', () => {
    const { sent } = run({ router: { keys: 10 } });
    for (const { key, to } of sent) expect(to).toBe(holders(FIVE, key, 1)[0]);
  });
});

describe('nodes that come and go', () => {
  it('take and leave their own keys alone, and it says how many', () => {
    const { state, notes } = run({ inputs: ['2s join n5', '4s leave n1'] });
    const ids = ['n0', 'n2', 'n3', 'n4', 'n5'];
    expect(state.layout.ids).toEqual(ids);
    for (let key = 0; key < 100; key++) {
      expect(ids[state.layout.owners[key]]).toBe(holders(ids, key, 1)[0]);
    }
    expect(state.last).toMatchObject({ why: 'n1 removed', atUs: 4 * US_PER_S });
    expect(state.last?.moved).toBe(state.last?.needed);
    expect(notes.filter(({ text }) => / of 100 keys move$/.test(text))).toHaveLength(2);
  });

  it.each([2.05, 2.5, 4])(
    'keep what they have in flight until it ends: as on record after %f s',
    (seconds) => {
      const inputs = ['2s leave n1', '2100ms join n1', '2200ms leave n2'];
      const { node, state } = run({ inputs, seconds, source: { ratePerSec: 800 } });
      const open = node.calls.filter((call) => call.id > 0 && !call.control);
      const openAt = (id: string): number => open.filter(({ to }) => to === id).length;
      expect(state.inFlight).toBe(open.length);
      for (const { id, inFlight } of state.nodes) expect(inFlight, id).toBe(openAt(id));
      const gone = seconds < 2.1 ? 'n1' : 'n2';
      expect(state.departed.get(gone) ?? 0).toBe(openAt(gone));
      expect(openAt(gone) > 0).toBe(seconds < 4);
    },
  );

  it('under modulo move keys of others too', () => {
    const { state } = run({ router: { scheme: 'modulo' }, inputs: ['2s join n5'] });
    expect(state.last?.moved).toBeGreaterThan(2 * (state.last?.needed ?? 0));
  });

  it('a new scheme moves keys and is no change of nodes', () => {
    const { state } = run({ inputs: ['2s set router.scheme maglev'] });
    expect(state.last?.why).toBe('New settings');
    expect(state.layout.placement.table.scheme).toBe('maglev');
  });

  it('a knob that changes no key leaves the placement as it is', () => {
    const { state } = run({ inputs: ['2s set router.loadFactor 2'] });
    expect(state.last).toBeNull();
  });

  it('a dead node is ejected after so many failures, and is back in time', () => {
    const router = { ejectAfter: 3, retryAfterMs: 3000, nodeTimeoutMs: 200 };
    const { sent, notes, state } = run({ router, inputs: ['2s..4s crash n2'] });
    const ejected = notes.filter(({ about }) => about === 'n2');
    expect(ejected).toHaveLength(1);
    const from = ejected[0].atUs;
    const to = from + 3 * US_PER_S;
    expect(from).toBeGreaterThan(2.2 * US_PER_S);
    const during = sent.filter(({ atUs }) => atUs > from && atUs < to);
    expect(during.length).toBeGreaterThan(100);
    const others = ['n0', 'n1', 'n3', 'n4'];
    for (const one of during) expect(one.to).toBe(holders(others, one.key, 1)[0]);
    expect(sent.some(({ atUs, to: id }) => atUs > to && id === 'n2')).toBe(true);
    expect(state.nodes.map(({ ejectedUntilUs }) => ejectedUntilUs)).toEqual([0, 0, 0, 0, 0]);
  });
});

function ringOf(sim: Simulation, node: SimNode): RingPicture | null {
  return snapshotNode<HashRing>(sim, node, { name: 'hash-ring', ask: null }).picture;
}

describe('what it shows', () => {
  it('a face with the scheme, the nodes in service and the last move', () => {
    const { sim, node } = run({
      router: { ejectAfter: 3 },
      inputs: ['2s crash n2'],
      seconds: 4,
    });
    const shown = viewOfSummary(sim, node, sim.world.nowUs);
    expect(shown.chip?.text).toBe('by hash ring');
    expect(shown.meters[0]).toMatchObject({ text: '4 of 5' });
    expect(shown.meters[2].text).toMatch(/^\d+ %$/);
  });

  it('a picture of the ring: points, keys, owners now and before, and who is cold', () => {
    const { sim, node } = run({ inputs: ['2s join n5'], seconds: 3 });
    const drawn = ringOf(sim, node);
    expect(drawn?.points).toHaveLength(600);
    expect([drawn?.positions.length, drawn?.owners.length, drawn?.cold.length]).toEqual([100, 100, 100]);
    const moved = drawn?.owners.filter((owner, key) => drawn.before?.owners[key] !== owner).length;
    expect(drawn?.last).toMatchObject({ why: 'n5 added', moved });
  });

  it('no points for a scheme that has none', () => {
    const { sim, node } = run({ router: { scheme: 'jump' }, seconds: 1 });
    expect(ringOf(sim, node)).toMatchObject({
      points: null,
      title: 'jump',
    });
  });
});
