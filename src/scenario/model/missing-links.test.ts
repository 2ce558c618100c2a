// @quick
import { describe, expect, it } from 'vitest';
import { Simulation } from '../../kernel/simulation';
import { counted } from '../../kernel/testing/conservation';
import { at } from '../../kernel/testing/tiny';
import { US_PER_S } from '../../kernel/shared/time';
import { labEntries, loadLab } from '../../labs/index';
import { lab as tailLatency } from '../../labs/tail-latency/lab';
import { applyKnobs, buildModel, type KnobValues } from './build';
import { builtIn } from './parts';
import type { Scenario, ScenarioLink } from '../system/types';

const clients = { id: 'clients', kind: 'traffic-source', at: [0, 0] } as const;
const api = { id: 'api', kind: 'service', at: [9, 0] } as const;

function scenarioOf(nodes: Scenario['nodes'], links: readonly ScenarioLink[] = []): Scenario {
  return { version: 2, title: 'Made by hand', seed: 1, pace: 1, nodes, links };
}

function runOf(scenario: Scenario, untilSec = 5, limit = Infinity): Simulation {
  const sim = new Simulation(buildModel(builtIn, scenario));
  sim.advance(untilSec * US_PER_S, limit);
  return sim;
}

describe('a node that names another', () => {
  const asking = [{ ...clients, params: { to: 'api' } }, api];

  it('gets a link to it, as one that says no more than between whom it is', () => {
    const linked = scenarioOf(asking, [{ between: ['clients', 'api'] }]);
    const run = runOf(scenarioOf(asking));
    expect(run.world.links.every(({ sent }) => sent > 100)).toBe(true);
    expect(run.hashHex()).toBe(runOf(linked).hashHex());
  });

  it('gets it to each member of a group, with the delay that all links are set to', () => {
    const servers = ['s1', 's2'].map((id) => ({ ...api, id, group: 'servers' }));
    const nodes = [{ ...clients, params: { to: 'servers' } }, ...servers];
    const own: ScenarioLink = { between: ['s2', 'clients'], latencyMs: 3, oneWay: true };
    const knobs = { 'links.latencyMs': 7 };
    expect(applyKnobs(builtIn, scenarioOf(nodes, [own]), {}).links).toEqual([
      own,
      { between: ['clients', 's1'] },
    ]);
    expect(applyKnobs(builtIn, scenarioOf(nodes), knobs).links.map(({ latencyMs }) => latencyMs)).toEqual([
      7, 7,
    ]);
  });

  it('gets all its links, however many pairs of members there are', () => {
    const many = (name: string, kind: string) =>
      Array.from({ length: 60 }, (_, i) => ({ ...api, id: `${name}${i}`, kind, group: name }));
    const sources = many('clients', 'traffic-source').map((node) => ({ ...node, params: { to: 'servers' } }));
    const { links } = buildModel(builtIn, scenarioOf([...sources, ...many('servers', 'service')]));
    expect(links).toHaveLength(2 * 60 * 60);
  });

  it('gets it also where a knob names the other', () => {
    const model = buildModel(builtIn, scenarioOf([clients, api]), { 'clients.to': 'api' });
    expect(model.links.map(({ from, to }) => `${from} ${to}`)).toEqual(['clients api', 'api clients']);
  });
});

describe('tied leaves', () => {
  const { scenario } = tailLatency;
  const tied = { 'root.hedge': true, 'root.tied': true, 'root.hedgeDelayMs': 5 };
  const count = (knobs: KnobValues): number => applyKnobs(builtIn, scenario, knobs).links.length;

  it('get links to all that have the same part, and to no others', () => {
    // There are eight leaves. Four pairs already have links.
    expect([count({}), count({ 'root.replicas': 4 }), count(tied)]).toEqual([13, 13, 13]);
    expect(count({ ...tied, 'root.replicas': 4 })).toBe(13 + 2 * 6 - 4);
    expect(count({ ...tied, 'root.replicas': 3 })).toBe(13 + 3 + 3 + 1 - 3);
    expect(count({ ...tied, 'root.replicas': 1000 })).toBe(13 + 28 - 4);
  });

  it.each([3, 4, 8, 1000])('forget what another has begun, with %i replicas', (replicas) => {
    const sim = new Simulation(buildModel(builtIn, scenario, { ...tied, 'root.replicas': replicas }));
    sim.advance(10 * US_PER_S);
    const spared = scenario.nodes.filter(({ kind }) => kind === 'leaf').map(({ id }) => `${id}.spared`);
    expect(spared.reduce((sum, metric) => sum + counted(sim, metric), 0)).toBeGreaterThan(50);
  });

  it('cannot become tied in a run that has no links for it: it says so, and goes on', () => {
    const sim = new Simulation(
      buildModel(builtIn, scenario, { ...tied, 'root.tied': false, 'root.replicas': 4 }),
    );
    const refusals: string[] = [];
    sim.onRefusal = (_, sentence) => refusals.push(sentence);
    sim.setInputs([at(1000, 'set', 'root.tied', true)]);
    sim.advance(5 * US_PER_S);
    expect(refusals).toEqual([
      'root.tied can be true only from the start of a run: a1 and b1 would have to exchange messages, but have no link.',
    ]);
  });
});

it('who names nobody asks nobody: the requests fail, and the run goes on', () => {
  const run = runOf(scenarioOf([clients]));
  const [made, failed] = ['arrived', 'failed'].map((end) => counted(run, `requests.${end}`));
  expect(made).toBeGreaterThan(100);
  expect(made - failed).toBeLessThanOrEqual(1);
});

describe('labs', { timeout: 120_000 }, () => {
  it.each(labEntries.map(({ id }) => id))('%s has all its links, and would run without any', async (id) => {
    const lab = await loadLab(id);
    if (!lab) throw new Error(`There is no lab ${id}.`);
    const { scenario } = lab;
    expect(applyKnobs(builtIn, scenario, {}).links).toEqual(scenario.links);
    expect(runOf({ ...scenario, links: [] }, 10, 50_000).world.events).toBeGreaterThan(50);
  });
});

describe('a reference that is left out', () => {
  const without = (scenario: Scenario, param: string): Scenario => ({
    ...scenario,
    nodes: scenario.nodes.map((node) => ({
      ...node,
      params: Object.fromEntries(Object.entries(node.params ?? {}).filter(([name]) => name !== param)),
    })),
  });

  it.each([
    ['sharding', 'router.directory', { 'planner.scheme': 'directory' }],
    ['saga', 'participants.broker', {}],
  ])('names the node that the system has for it, and an empty one none: %s, %s', async (id, ref, knobs) => {
    const { scenario } = (await loadLab(id)) ?? expect.fail();
    const hashOf = (system: Scenario, more: KnobValues = {}): string =>
      runOf(applyKnobs(builtIn, system, { ...knobs, ...more })).hashHex();
    const short = without(scenario, ref.split('.')[1]);
    expect(hashOf(short)).toBe(hashOf(scenario));
    expect(hashOf(short, { [ref]: '' })).not.toBe(hashOf(scenario));
  });
});
