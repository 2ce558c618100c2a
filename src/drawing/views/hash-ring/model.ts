/** Derives key owners, node styles and the text of the hash ring view from a router's view data. Pure. */
import type { RingPicture } from '../../../nodes/placement/view';
import { counted } from '../../../scenario/text/wording';
import { formatNumber, formatPercent } from '../../text/format';

/** The owner of a drawn key; empty when it has none. */
export function ownerOf({ ids, owners }: RingPicture, key: number): string {
  return ids[owners[key] ?? -1] ?? '';
}

/** The owner of a key before the last change; empty when the change did not move the key. */
export function movedFrom(picture: RingPicture, key: number): string {
  const { before } = picture;
  const previousOwner = before?.ids[before.owners[key] ?? -1] ?? '';
  return previousOwner === ownerOf(picture, key) ? '' : previousOwner;
}

/** The keys moved by the last change, with the expected share: `34 of 200 keys moved, 17.0 %`. */
export function describeKeyMovement({ last, keys, ids, before }: RingPicture): string {
  if (last === null) return 'No node has joined or left yet.';
  const moved = `${last.why}: ${formatNumber(last.moved)} of ${formatNumber(keys)} keys moved, ${formatPercent(last.moved / keys, 1)}.`;
  const n = Math.max(last.nodesBefore, ids.length);
  const changedByOneNode = Math.abs(last.nodesBefore - ids.length) === 1 && before !== null;
  return changedByOneNode ? `${moved} Expected: 1/${n} = ${formatPercent(1 / n, 1)}.` : moved;
}

/** The keys that the same change moves under modulo; empty when the change was not a single node. */
export function describeModuloMovement({ last, ids }: RingPicture): string {
  if (last === null || Math.abs(last.nodesBefore - ids.length) !== 1) return '';
  const n = Math.max(last.nodesBefore, ids.length);
  return `Modulo n: ${n - 1}/${n} = ${formatPercent(1 - 1 / n, 1)}.`;
}

/** Describes how evenly the keys are distributed. */
export function describeKeySpread({ shares }: RingPicture): string {
  const { cv, expectedCv, maxByMean } = shares;
  return `Spread ${cv.toFixed(3)}, expected ${expectedCv.toFixed(3)}; the most loaded node has ${maxByMean.toFixed(2)} × the mean.`;
}

const HASH_TITLES: Readonly<Record<string, string>> = { murmur3: 'Murmur3', fnv1a: 'FNV-1a', md5: 'MD5' };

export function hashTitle(hash: string): string {
  return HASH_TITLES[hash] ?? hash;
}

/** A position as eight hexadecimal digits. */
export function hex(position: number): string {
  return position.toString(16).padStart(8, '0');
}

/**
 * The colour and shape of a node. The colour is that of its line in the charts. From the ninth node on, the shape
 * differs too.
 */
export interface NodeStyle {
  colour: string;
  /** The node uses the second shape (a square), because the colours have run out. */
  second: boolean;
}

const COLOURS = 8;

export function nodeStyleAt(index: number): NodeStyle {
  if (index < 0) return { colour: 'var(--ink3)', second: false };
  return { colour: `var(--r${(index % COLOURS) + 1})`, second: index >= COLOURS };
}

export function describeScheme({ points }: RingPicture): string {
  return points ? 'A key belongs to the next point clockwise' : 'No ring: a formula picks the owner';
}

/** An example hash, small enough for mental arithmetic. */
const EXAMPLE_HASH = 26;

/** The nodes before the last change; empty unless it changed their number. */
export function previousIds({ ids, before }: RingPicture): readonly string[] {
  return before && before.ids.length !== ids.length ? before.ids : [];
}

/** Explains, in two lines, how a scheme without a ring picks a key's owner. */
export function describeFormula(picture: RingPicture): string {
  const { scheme, ids, scores } = picture;
  const best = scores && ids[scores.values.indexOf(Math.max(...scores.values))];
  if (best) return `The highest score wins:\n${best}`;
  if (scheme !== 'modulo' || ids.length === 0) return 'A formula picks\nthe owner of each key';
  const lookupIn = (all: readonly string[]): string =>
    `${EXAMPLE_HASH} modulo ${all.length} = ${EXAMPLE_HASH % all.length}, ${all[EXAMPLE_HASH % all.length] ?? ''}`;
  const previous = previousIds(picture);
  return previous.length === 0
    ? `A key with hash ${EXAMPLE_HASH}:\n${lookupIn(ids)}`
    : `Was: ${lookupIn(previous)}\nNow: ${lookupIn(ids)}`;
}

/** The nodes to highlight, and the key count with its caption for the centre of the ring. */
export interface Highlight {
  nodes: readonly string[];
  tone: 'bad' | 'warn' | 'ink';
  count: number;
  lines: string[];
}

/** The nodes that the last change added. */
export function newNodes({ ids, before }: RingPicture): string[] {
  return ids.filter((id) => before && !before.ids.includes(id));
}

/** A node with more than this multiple of the mean number of keys is highlighted. */
const OVERLOAD_FACTOR = 1.8;

/**
 * Picks what to highlight. In order of priority: keys on unreachable nodes, keys on an overloaded node, the keys that
 * moved last, or all keys.
 * @param unreachable ids of the nodes that the router cannot reach
 */
export function pickHighlight(picture: RingPicture, unreachable: readonly string[]): Highlight {
  const { ids, keys, shares, last, points } = picture;
  const unreachableOwners = ids.filter((id) => unreachable.includes(id));
  const ofAllKeysText = `of ${formatNumber(keys)} keys`;
  if (unreachableOwners.length > 0) {
    const count = unreachableOwners.reduce((sum, id) => sum + (shares.counts[ids.indexOf(id)] ?? 0), 0);
    const ownersText =
      unreachableOwners.length === 1 ? unreachableOwners.join() : counted(unreachableOwners.length, 'node');
    return {
      nodes: unreachableOwners,
      tone: 'bad',
      count,
      lines: [ofAllKeysText, `are on ${ownersText},`, 'unreachable'],
    };
  }
  if (shares.maxByMean > OVERLOAD_FACTOR) {
    const count = Math.max(...shares.counts);
    const fullest = ids[shares.counts.indexOf(count)] ?? '';
    return { nodes: [fullest], tone: 'warn', count, lines: ['keys belong to', fullest] };
  }
  if (!last) return { nodes: [], tone: 'ink', count: keys, lines: ['keys'] };
  const nodes = newNodes(picture);
  if (!points || nodes.length !== 1)
    return { nodes: [], tone: 'ink', count: last.moved, lines: [ofAllKeysText, 'got a new owner'] };
  return {
    nodes,
    tone: 'bad',
    count: last.moved,
    lines: ['keys moved to', `arcs of ${nodes.join()}`],
  };
}
