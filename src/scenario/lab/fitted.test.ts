// @quick
import { describe, expect, it } from 'vitest';
import { labWith } from './fitted';
import type { Lab } from './types';
import type { Scenario } from '../system/types';

const scenario: Scenario = {
  version: 2,
  title: 'Two nodes',
  seed: 1,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0] },
    { id: 's1', kind: 'service', group: 'servers', at: [200, 0] },
  ],
  links: [{ between: ['clients', 's1'] }],
};

describe('a lab with another scenario', () => {
  const series = (metric: string, of?: string) => [{ label: '', metric, of, stat: 'rate' as const }];
  const chart = (id: string, metric: string, of?: string) => ({
    id,
    title: id,
    unit: '',
    help: '',
    series: series(metric, of),
  });
  const lab: Lab = {
    scenario,
    knobs: [{ target: 's1.workers' }],
    presets: [{ id: 'p', title: 'P', help: '', knobs: {} }],
    charts: [
      chart('all', 'throughputPerSec'),
      chart('one', 's1.requests.arrived'),
      chart('each', 'requests.arrived', 'servers'),
    ],
    views: ['statechart'],
    invariants: ['some-promise'],
    experiments: [{ id: 'e', title: 'E', expect: 'It ends.', untilSec: 1 }],
    code: [{ title: 'Code', file: 'patterns/x.ts' }],
  };

  it('keeps everything for a variation of its own', () => {
    const varied = {
      ...scenario,
      seed: 2,
      nodes: [...scenario.nodes, { id: 'x', kind: 'cache', at: [0, 9] as const }],
    };
    expect(labWith(lab, varied)).toEqual({ ...lab, scenario: varied });
  });

  it('drops what speaks of nodes that are not there', () => {
    const other = { ...scenario, nodes: scenario.nodes.slice(0, 1), links: [] };
    const fitted = labWith(lab, other);
    expect(fitted.scenario).toBe(other);
    expect(fitted.charts.map(({ id }) => id)).toEqual(['all']);
    expect([fitted.experiments, fitted.presets, fitted.invariants]).toEqual([[], [], []]);
    expect(fitted.code).toBe(lab.code);
  });

  it('takes a node of another kind for another node', () => {
    const nodes = scenario.nodes.map((node) => (node.id === 's1' ? { ...node, kind: 'cache' } : node));
    expect(labWith(lab, { ...scenario, nodes }).experiments).toEqual([]);
  });
});
