/** The nodes that are no machines of the user. The page of a lab needs this without the palette. */
import type { ScenarioNode } from '../system/types';

type Role = 'driver' | 'managed service';

const ROLES: Readonly<Partial<Record<string, Role>>> = {
  'replica-router': 'driver',
  'shard-router': 'driver',
  'failover-witness': 'managed service',
  'shard-planner': 'managed service',
};

/** What a router, witness or planner stands for; undefined for other nodes. */
export const standsFor = ({ kind }: Pick<ScenarioNode, 'kind'>): Role | undefined => ROLES[kind];

/** What a card of a run stands for. In a lab, a router or witness is a real machine. */
export function standInRoleOf(node: ScenarioNode): Role | undefined {
  if (node.managed) return 'managed service';
  return node.part ? standsFor(node) : undefined;
}
