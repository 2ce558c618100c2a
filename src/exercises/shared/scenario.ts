/** The system in which a solution runs. */
import { CLIENTS } from '../../nodes/own-code/messages';
import {
  emptyScenario,
  type Program,
  type Scenario,
  type ScenarioLink,
  type ScenarioNode,
} from '../../scenario/system/types';
import { fitOf, fitted, type FittedProgram } from './fitting';
import type { Exercise } from './list';
import { STORES, STORES_OF } from './stores';
import { WAIT_SEC } from './terms';

export const INVARIANTS: readonly string[] = ['own-verdict'];
const GROUP = 'nodes';

export function nodeIdsOf(exercise: Exercise): string[] {
  return Array.from({ length: exercise.nodes }, (_, index) => `n${fitOf(exercise).firstNode + index}`);
}

export function scenarioOf(given: Exercise, program: FittedProgram): Scenario {
  const exercise = fitted(given, program);
  const { title, workload, ratePerSec, faults } = exercise;
  const { stores, waitSec } = fitOf(exercise);
  const params = { nodes: GROUP, workload, ratePerSec, faults, ...(waitSec > WAIT_SEC.least && { waitSec }) };
  const ids = nodeIdsOf(exercise);
  const side = Math.ceil(Math.sqrt(ids.length));
  const nodes: ScenarioNode[] = [
    { id: CLIENTS, kind: 'own-clients', at: [0, 0], params },
    ...ids.map((id, index): ScenarioNode => ({
      id,
      kind: 'own-node',
      group: GROUP,
      at: [360 * (1 + (index % side)), 200 * Math.floor(index / side)],
    })),
  ];
  const programs: Record<string, Program> = { main: { language: program.language, source: program.source } };
  for (const [index, id] of stores.entries()) {
    const name = id === 'lin-kv' ? 'store' : id;
    programs[name] = { language: 'js', source: (STORES_OF[workload] ?? STORES)[id] };
    nodes.push({ id, kind: 'own-node', program: name, at: [360 * (side + 1), 200 * index] });
  }
  return {
    ...emptyScenario(title),
    programs,
    nodes,
    links: linksOf(exercise, ids, stores),
  };
}

function linksOf({ latencyMs }: Exercise, ids: readonly string[], stores: readonly string[]): ScenarioLink[] {
  const all = [...ids, ...stores];
  // The delay of a long link is mostly distance, which does not vary.
  const latencyShape = latencyMs < 100 ? 'exponential' : 'constant';
  return [
    ...ids.map((id): ScenarioLink => ({
      between: [CLIENTS, id],
      latencyMs: 1,
      latencyShape: 'constant',
      unordered: true,
    })),
    ...ids.flatMap((from, index) =>
      all
        .slice(index + 1)
        .map((to): ScenarioLink => ({ between: [from, to], latencyMs, latencyShape, unordered: true })),
    ),
  ];
}
