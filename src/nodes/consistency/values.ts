/** Cards and explanations name a value by its rank among the writes of its key. */
import { diskOf, type SeenNode } from '../../kernel/index';
import { isNewer, type Write } from '../../patterns/consistency/index';
import { PEER_REPLICA } from './kinds';

type World = { readonly nodes: readonly SeenNode[] };

/** All writes of a key that any replica has, in the order in which they replace each other. */
export function writesOf({ nodes }: World, key: number): Write[] {
  const found = new Map<number, Write>();
  for (const node of nodes)
    for (const log of diskOf(node, PEER_REPLICA)?.copy.logs.values() ?? [])
      for (let i = 0; i < log.length; i++)
        if (log.items[i].key === key) found.set(log.items[i].value, log.items[i]);
  return [...found.values()].sort((a, b) => (isNewer(a, b) ? 1 : -1));
}

/** The place of an operation's value among these writes, from 1; 0 for none. */
export function rankOf(writes: readonly Write[], { value }: { value: unknown }): number {
  return writes.findLastIndex((one) => one.value === value) + 1;
}

export function describeValue(world: World, key: number, value: number | null): string {
  const rank = rankOf(writesOf(world, key), { value });
  return rank > 0 ? `value ${rank}` : 'no value';
}
