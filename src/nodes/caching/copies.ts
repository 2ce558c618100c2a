/** Copies as slots, for the insides of caches and their levels. */
import { diskOf, type SeenNode } from '../../kernel/kinds';
import type { Message } from '../../kernel/message';
import type { CacheEntry } from '../../patterns/cache/index';
import type { Versioned } from '../../patterns/caching-strategies/index';
import { versionsAt } from '../serving/acknowledged';
import { clientFields } from '../serving/client-fields';
import type { Watched } from '../serving/insides/contract';
import { keyWord, rowOf, valueWord, type Slot } from '../serving/insides/slots';
import { DATABASE } from '../serving/kinds';
import { APPLICATION } from './kinds';

/** Of a larger cache, only so many keys are looked at. */
export const MOST_KEYS = 1000;
export const KEYS_SHOWN = 6;

/** The applications that use a cache. */
export function usersOf({ world, node }: Watched): SeenNode[] {
  return world.nodes.filter(({ kind, params }) => kind === APPLICATION && params.cache === node.id);
}

/** The one database whose values a cache or a level holds. */
export function databaseOf(seen: Watched): SeenNode | undefined {
  const passed = new Set([seen.node, ...usersOf(seen)]);
  for (const node of passed) {
    if (node.kind === DATABASE) return node;
    const next = seen.named(String('next' in node.params ? node.params.next : node.params.database));
    if (next.length === 1 || next.every(({ kind }) => kind !== DATABASE))
      for (const one of next) passed.add(one);
  }
  return undefined;
}

/** Values are worth showing where the lab names them, or where somebody has written. */
export function hasValues({ names }: Watched, database?: SeenNode): boolean {
  return (
    names.values !== undefined || (database !== undefined && diskOf(database, DATABASE)?.table.size !== 0)
  );
}

/** What the database has instead of a value. */
export function truthWords(seen: Watched, database: SeenNode, key: number, value: number | null): string[] {
  const truth = valueWord(seen, key, rowOf(database, key).value);
  if (value !== null && truth === valueWord(seen, key, value)) return ['another version'];
  return [`${database.id} has ${truth}`, `${database.id}: ${truth}`];
}

/** The first version after this one that was confirmed to its writer. A read that begins after that is stale. */
export function newerVersion(
  { world }: Watched,
  database: SeenNode,
  key: number,
  version: number,
): number | undefined {
  return versionsAt(world, database.id, key).find((one) => one > version);
}

/** A copy that is served: with its value and the life that is left, and stale when a newer value was confirmed. */
export function copySlot(
  seen: Watched,
  database: SeenNode | undefined,
  key: number,
  { value, version, expiresAtUs }: Versioned & Pick<CacheEntry, 'expiresAtUs'>,
  ttlUs: number,
): Slot {
  const isStale =
    database !== undefined &&
    rowOf(database, key).version > version &&
    newerVersion(seen, database, key, version) !== undefined;
  return {
    id: key,
    title: keyWord(seen, key),
    state: isStale ? 'stale' : 'held',
    ...(hasValues(seen, database) && { value: valueWord(seen, key, value) }),
    ...(isStale && { note: [...truthWords(seen, database, key, value), 'stale'] }),
    ...(expiresAtUs < Infinity && { life: Math.min(1, (expiresAtUs - seen.nowUs) / ttlUs) }),
  };
}

/** The key of the request that a reply answers; undefined when that is too long ago. */
export function keyAnswered({ to, call }: Message, { recent }: Watched): number | undefined {
  const asked = recent().findLast(({ kind, subject }) => {
    const other = subject as Message;
    return kind === 'send' && other.role === 'request' && other.from === to && other.call === call;
  });
  return asked && clientFields(asked.subject as Message).key;
}
