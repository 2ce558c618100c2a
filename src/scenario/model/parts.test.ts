// @quick
import { describe, expect, it, vi } from 'vitest';
import { invariantIds, invariants } from '../../nodes/invariants';
import { kindNames, nodeKinds } from '../../nodes/index';
import { buildModel } from './build';
import { builtIn } from './parts';
import type { Scenario } from '../system/types';

const scenario: Scenario = {
  version: 2,
  title: 'One of each',
  seed: 1,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'db' } },
    { id: 'db', kind: 'database', at: [1, 0] },
  ],
  links: [{ between: ['clients', 'db'] }],
};

/** The scenario layer before any code has been loaded. */
async function fresh() {
  vi.resetModules();
  const { builtIn, loadParts } = await import('./parts');
  return { catalogue: builtIn, loadParts, nodes: await import('../../nodes/index') };
}

describe('the parts of a model', () => {
  it('are called like their files', () => {
    for (const [name, { kind }] of nodeKinds) expect(kind).toBe(name);
    for (const [name, { id }] of invariants) expect(id).toBe(name);
    expect([...nodeKinds.keys()].sort()).toEqual([...kindNames].sort());
    expect([...invariants.keys()].sort()).toEqual([...invariantIds].sort());
  });

  it('are loaded when a scenario names them, with the policies of their calls, and no others', async () => {
    const { catalogue, loadParts, nodes } = await fresh();
    expect(() => buildModel(catalogue, scenario)).toThrow('The kind traffic-source has not been loaded.');
    await loadParts(scenario, ['no-stale-read']);
    expect([...nodes.nodeKinds.keys()].sort()).toEqual(['database', 'traffic-source']);
    const model = buildModel(catalogue, scenario, {}, 1, ['no-stale-read']);
    expect(model.invariants.map(({ id }) => id)).toEqual(['no-stale-read']);
    expect([...model.policies.keys()]).toEqual(['deadline', 'rate-limit', 'retry', 'throttle', 'timeout']);
    expect(loadParts(scenario, ['no-stale-read'])).toBeNull();
    expect(() => buildModel(catalogue, scenario, {}, 1, ['sticky-clients'])).toThrow('has not been loaded');
  });

  it('that do not exist load nothing', async () => {
    const { catalogue, loadParts } = await fresh();
    const nodes = [{ id: 'a', kind: 'constructor', at: [0, 0] as const }];
    expect(loadParts({ nodes: nodes }, ['index', 'peace'])).toBeNull();
    expect(() => buildModel(catalogue, { ...scenario, nodes: nodes, links: [] })).toThrow(
      'The node a is of kind constructor, which does not exist.',
    );
  });

  it('a node may use the policies of its own kind only', () => {
    const policiesOf = (kinds: string[]) => {
      const nodes = kinds.map((kind) => ({ id: kind, kind, at: [0, 0] as const }));
      return buildModel(builtIn, { ...scenario, nodes, links: [] }).policies;
    };
    expect([...policiesOf(['raft-client', 'raft-server']).keys()]).toEqual(['timeout']);
    const ofService = [
      'bulkhead',
      'circuit-breaker',
      'deadline',
      'rate-limit',
      'retry',
      'throttle',
      'timeout',
    ];
    expect([...policiesOf(['service']).keys()].sort()).toEqual(ofService);
  });
});
