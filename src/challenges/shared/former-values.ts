/** Designs of version 1 name values that a challenge then had, and that their authors could not choose. */
import type { ParamValue, ParamValues } from '../../kernel/shared/params';
import { isListed } from '../../scenario/cards/palette';
import type { ScenarioNode } from '../../scenario/system/types';

/** What the palette set, or else the default of the kind. A key is a parameter, or `kind.parameter`. */
const FORMER_VALUES: Readonly<Partial<Record<string, readonly ParamValue[]>>> = {
  limitFields: ['draft06'],
  'service.sharesTopics': [false],
  'traffic-source.timeoutMs': [10_000],
  'autoscaler.rule': ['utilisation'],
  'replica.shipEveryMs': [200],
  'replica.shipEntries': [200],
  'replica.applyTimeMs': [5],
  'replica.flushMs': [0],
  'replica.hidesWaiting': [false],
  'shard-planner.lookupTimeMs': [0],
  'quorum-node.writeTimeMs': [2],
  'quorum-node.replicaTimeoutMs': [100],
  'quorum-node.zoneAware': [false],
  'queue.visibilityTimeoutMs': [5000],
};

/** Puts the challenge's values in their place, so that all designs are judged with the same components. */
export function withoutFormerValues(
  node: ScenarioNode,
  wanted: Readonly<ParamValues> = {},
  free: readonly string[] = [],
): ScenarioNode {
  if (!node.params) return node;
  const params = Object.entries(node.params).flatMap(([name, value]) => {
    const isFormer = (FORMER_VALUES[`${node.kind}.${name}`] ?? FORMER_VALUES[name])?.includes(value);
    if (!isFormer || isListed(free, name)) return [[name, value] as const];
    return name in wanted ? [[name, wanted[name]] as const] : [];
  });
  return { ...node, params: Object.fromEntries(params) };
}
