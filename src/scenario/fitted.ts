/** Combines a lab with a scenario that is not its own. This file has no side effects. */
import type { ChartSpec, Lab, Scenario } from './types';

/**
 * The lab with another scenario. Parts that need missing nodes are removed: experiments, presets, invariants, and
 * charts of their metrics.
 */
export function labWith(lab: Lab, scenario: Scenario): Lab {
  if (hasNodesOf(lab.scenario, scenario)) return { ...lab, scenario };
  const names = lab.scenario.nodes.flatMap(({ id, group }) => [id, group ?? id]);
  return {
    ...lab,
    scenario,
    // These speak of nodes that the scenario does not have.
    opening: undefined,
    stepping: undefined,
    stateMachine: undefined,
    hasProtocol: undefined,
    stacks: undefined,
    matrix: undefined,
    capacity: undefined,
    invitation: undefined,
    firstBreak: undefined,
    experiments: [],
    presets: [],
    invariants: [],
    charts: lab.charts.filter((chart) => isGeneral(chart, names)),
  };
}

/** Tells whether all nodes of a scenario also exist in another one, with the same kind. */
export function hasNodesOf(own: Scenario, other: Scenario): boolean {
  const kinds = new Map(other.nodes.map(({ id, kind, group }) => [id, `${kind} ${group ?? id}`]));
  return own.nodes.every(({ id, kind, group }) => kinds.get(id) === `${kind} ${group ?? id}`);
}

/** Tells whether a chart only shows metrics of the whole run, and none of single nodes or groups. */
function isGeneral(chart: ChartSpec, names: readonly string[]): boolean {
  return chart.series.every(({ metric, over = '', of }) => {
    const metrics = typeof metric === 'string' ? [metric, over] : [...metric, over];
    return of === undefined && metrics.every((one) => !names.some((name) => one.startsWith(`${name}.`)));
  });
}
