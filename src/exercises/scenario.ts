/** The system in which a solution runs. */
import { CLIENTS } from '../nodes/own-code/messages';
import {
  emptyScenario,
  type Program,
  type Scenario,
  type ScenarioLink,
  type ScenarioNode,
} from '../scenario/types';
import type { Exercise } from './list';

export const PROMISES: readonly string[] = ['own-verdict'];
export const STORE = 'lin-kv';
const GROUP = 'nodes';

/** Maelstrom's service `lin-kv`. Keys and values are any JSON, and the order of fields does not count. */
const STORE_SOURCE = `const sorted = (_, v) =>
  v?.constructor === Object ? Object.fromEntries(Object.keys(v).sort().map((k) => [k, v[k]])) : v;
const text = (value) => JSON.stringify(value ?? null, sorted);
const set = (key, value) => void node.disk.set(text(key), value ?? null);
function get(key, otherwise) {
  const value = node.disk.get(text(key));
  if (value !== undefined) return value;
  if (otherwise === undefined) throw node.error(20, 'no such key');
  return otherwise;
}
node.on('read', ({ key }) => ({ value: get(key) }));
node.on('write', ({ key, value }) => set(key, value));
node.on('cas', ({ key, from = null, to, create_if_not_exists }) => {
  if (text(get(key, create_if_not_exists ? from : undefined)) !== text(from)) throw node.error(22, 'another value');
  set(key, to);
});
`;

export function nodeIdsOf({ nodes }: Exercise): string[] {
  return Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
}

export function scenarioOf(exercise: Exercise, program: Program): Scenario {
  const { title, workload, ratePerSec, faults, hasStore } = exercise;
  const ids = nodeIdsOf(exercise);
  const side = Math.ceil(Math.sqrt(ids.length));
  const nodes: ScenarioNode[] = [
    { id: CLIENTS, kind: 'own-clients', at: [0, 0], params: { nodes: GROUP, workload, ratePerSec, faults } },
    ...ids.map((id, index): ScenarioNode => ({
      id,
      kind: 'own-node',
      group: GROUP,
      at: [360 * (1 + (index % side)), 200 * Math.floor(index / side)],
    })),
  ];
  if (hasStore) nodes.push({ id: STORE, kind: 'own-node', program: 'store', at: [360 * (side + 1), 0] });
  return {
    ...emptyScenario(title),
    programs: { main: program, ...(hasStore && { store: { language: 'js', source: STORE_SOURCE } }) },
    nodes,
    links: linksOf(exercise, ids),
  };
}

function linksOf({ hasStore, latencyMs }: Exercise, ids: readonly string[]): ScenarioLink[] {
  const all = hasStore ? [...ids, STORE] : ids;
  // The delay of a long link is mostly distance, which does not vary.
  const latencyShape = latencyMs < 100 ? 'exponential' : 'constant';
  return [
    ...ids.map((id): ScenarioLink => ({
      between: [CLIENTS, id],
      latencyMs: 1,
      latencyShape: 'constant',
      unordered: true,
    })),
    ...all.flatMap((from, index) =>
      all
        .slice(index + 1)
        .map((to): ScenarioLink => ({ between: [from, to], latencyMs, latencyShape, unordered: true })),
    ),
  ];
}
