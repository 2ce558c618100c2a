/** The widget *slots*: named things in their places, such as the keys of a cache. */
import { diskOf, type SeenNode } from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import { DATABASE, TRAFFIC_SOURCE } from '../../toolkit/kinds';
import type { Watched } from './contract';
import { sentOf } from './sent';
import type { Item, Stress } from './widgets';

export type Slot = {
  id: number | string;
  /** Mostly its key. */
  title: string;
  /** The same where there is little room. */
  short?: string;
  /**
   * `hit`: it was just used. `dim`: it matters little. `warns`: it is old, needless or not saved. `stale`: it is wrong.
   * `missed`: it is wanted and not there. `off`: the place of a defence that is switched off. `fault`: a
   * node that is down, cut off or degraded.
   */
  state: 'held' | 'hit' | 'dim' | 'warns' | 'stale' | 'missed' | 'loading' | 'absent' | 'off' | 'fault';
  value?: string;
  /** The value before it, which is struck out. Without a `value` it takes that one's place. */
  was?: string;
  /** Wordings of one remark, the longest first. */
  note?: readonly string[];
  /** It replaces a state or note that lasts only a moment, while the run plays fast. It must be true too. */
  whileFast?: Partial<Pick<Slot, 'state' | 'note'>>;
  /** The part of its time to live that is left. */
  life?: number;
  /** A threshold on the bar of `life`, such as that of a refresh. */
  lifeMark?: number;
  /** A few words at the end of that bar: `48 s left`. */
  lifeLabel?: string;
  /** The part of `life` that hits have added under a sliding TTL. */
  lifeRenewed?: number;
  /** In a grid, a band with this name joins the neighbours that share it. */
  tag?: string;
  /** The bar of `life` is a utilisation, which warns above its mark. */
  isLoad?: boolean;
  /** A dot for each of the things that are in it. */
  dots?: readonly { look: Item['look']; count: number }[];
  /** It is the case that is followed, and twice as wide. */
  isWide?: boolean;
  /** Its dots are so small that this many would fit, as in the slots beside it. */
  dotRoom?: number;
  /** It has a padlock at its left. */
  hasLock?: boolean;
  /** Its place in a row that has `columns`. */
  column?: number;
};

/** How a cache picks its victim. `shares` has a number from 0 to 1 for each slot. */
export type VictimRule =
  | { by: 'recency' | 'arrival' | 'chance' }
  | { by: 'frequency' | 'expiry'; shares: readonly number[] };

/** All places of a small cache, the next victim last. */
export type Shelf = {
  places: number;
  rule?: VictimRule;
  /** What stands at the left and at the right end; empty where the order says nothing. */
  ends: readonly [string, string];
  /** The last victims and the last reads, the newest last. */
  out: readonly Slot[];
  reads: readonly (Item & { isHit: boolean })[];
  /** Entries that had already expired when they lost their slot. They are not in `out`. */
  expired: readonly Slot[];
};

/** The requests a second that reach a level, and those that go on to the next one. `limit`: the most that it can serve.
 * `isQuiet`: its number stands elsewhere already. `overSec`: the time over which `reach` is averaged. */
export type Funnel = { reach: number; passed: number; limit?: number; isQuiet?: boolean; overSec?: number };

/** Items side by side under a heading. Those that do not fit are counted. */
export type List = {
  title: string;
  note?: string;
  stress?: Stress;
  /** A dashed line parts it from the list above. */
  isCut?: boolean;
  items: readonly Pick<Item, 'text' | 'look'>[];
  /** The length of the list, where `items` is only a part of it. */
  total?: number;
};

/** A message with words on its outside, and a slip inside. */
export type Envelope = { outside: Slot; inside: Slot; note?: string };

export type Slots = {
  is: 'slots';
  slots: readonly Slot[];
  /** So many further keys are held. */
  more: number;
  /** A line above the slots, in wordings from long to short. */
  caption?: { words: readonly string[]; stress?: Stress };
  /** The slots stand in so many columns, which several cards share. In a narrow card the first are left out. */
  columns?: number;
  /** Each slot leads to the next one. */
  isChain?: boolean;
  /** The slots are the sizes of one thing, from small to large. All but its present size are `absent`. */
  isLadder?: boolean;
  /** The first slot stands above them and reads their outsides. The others stand below. */
  envelopes?: readonly Envelope[];
  /** In place of slots. */
  lists?: readonly List[];
  shelf?: Shelf;
  /** Above `columns` it is a bar. */
  funnel?: Funnel;
};

/** The number of a key within the scans of a source; 0 for a key of no scan. */
export function scanNumber({ world }: Watched, key: number): number {
  const source = world.nodes.find(
    ({ kind, params }) => kind === TRAFFIC_SOURCE && params.keyOrder === 'scans',
  );
  return source ? Math.max(0, key + 1 - Number(source.params.firstKey) - Number(source.params.keys)) : 0;
}

export function keyWord(seen: Watched, key: number): string {
  // Not every sender gives its requests a key.
  if (!Number.isFinite(key)) return 'no key';
  const scan = scanNumber(seen, key);
  return scan > 0 ? `scan ${scan}` : (seen.names.keys?.at(key) ?? `key ${key}`);
}

/** Keys that were never written have the value 0, and yet each gets another name. */
export function valueWord({ names: { values } }: Watched, key: number, value: number): string {
  return values ? values[(value + key) % values.length] : String(value);
}

/** The keys of the last requests to the nodes of a card. */
export function keysAsked(seen: Watched): number[] {
  const keys = sentOf(seen)
    .filter(({ message: { role, to } }) => role === 'request' && seen.members.some(({ id }) => id === to))
    .flatMap(({ message }) => clientFields(message).key ?? []);
  return [...new Set(keys)];
}

/**
 * The lowest of the held and the requested keys, which are the most popular. They keep their places, except that the
 * key of a followed request takes the last one.
 */
export function firstKeys(seen: Watched, held: readonly number[], most: number): number[] {
  const keys = [...held, ...keysAsked(seen)].filter(Number.isFinite);
  const lowest = [...new Set(keys)].sort((a, b) => a - b).slice(0, most);
  const followed = seen.followed && sentOf(seen).find(({ message }) => message.request === seen.followed);
  const key = followed ? clientFields(followed.message).key : undefined;
  return typeof key === 'number' && !lowest.includes(key) ? [...lowest.slice(0, most - 1), key] : lowest;
}

/** The row of a key, as a database has it on its disk. */
export function rowOf(database: SeenNode, key: number): { value: number; version: number } {
  return diskOf(database, DATABASE)?.table.get(key) ?? { value: 0, version: 0 };
}
