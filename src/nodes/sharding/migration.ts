/** What the cards of routers and shards show of a migration. */
import { diskOf, type SeenNode } from '../../kernel/index';
import { firstMap, transfersTo, type Move, type ShardMap } from '../../patterns/sharding/index';
import type { Watched } from '../display/details/contract';
import { SHARD_PLANNER } from './kinds';

/** The move in progress that takes rows from this shard or brings it some. */
export function moveOf({ node, named }: Watched): Move | undefined {
  const planner = named(String(node.params.planner)).at(0);
  const move = planner && diskOf(planner, SHARD_PLANNER)?.move;
  return move && [move.transfer.from, move.transfer.to].includes(node.id) ? move : undefined;
}

/** The final arcs of the shards that gain keys, until the router's ring has them all. */
export function plannedArcs({ node, world }: Watched, map: ShardMap): ShardMap['ranges'] {
  const isOwn = ({ kind, params }: SeenNode): boolean =>
    kind === SHARD_PLANNER && params.shards === node.params.shards;
  const planner = world.nodes.find(isOwn);
  const disk = planner && diskOf(planner, SHARD_PLANNER);
  if (map.scheme !== 'consistent' || !disk || disk.shards.length === 0) return [];
  if (!disk.move && disk.map.version === map.version) return [];
  const virtualNodes = Number(planner.params.virtualNodes);
  const wanted = firstMap({ ...map, virtualNodes, salt: world.seed }, disk.shards);
  const targets = transfersTo(map, wanted).map(({ to }) => to);
  return wanted.ranges.filter(({ owner }) => targets.includes(owner));
}
