/**
 * A Merkle tree over keys. Replicas with the same data have the same root. Otherwise they use the tree to find the
 * leaves that differ.
 */
import { mix32 } from '../../kernel/shared/hash';

/** Number of children of a node. */
export const FAN_OUT = 4;
/** Number of levels below the root. */
export const DEPTH = 3;
/** The fan-out to the power of the depth. */
export const LEAVES = 4 ** 3;

/** Digests by level, the root first. */
export type Tree = readonly Int32Array[];

/** The leaf of a key [MT1]. */
export function leafOf(key: number): number {
  return (mix32(key) >>> 0) % LEAVES;
}

/** The tree of a replica's data. @param content keys, each with the hash of its data */
export function createTree(content: Iterable<readonly [key: number, hash: number]>): Tree {
  const leaves = new Int32Array(LEAVES);
  // The hashes are added, so that the order of the keys has no effect [MT2].
  for (const [key, hash] of content) leaves[leafOf(key)] += mix32(mix32(key) ^ hash);
  const levels = [leaves];
  for (let level = DEPTH; level > 0; level--) levels.unshift(parentsOf(levels[0]));
  return levels;
}

function parentsOf(children: Int32Array<ArrayBuffer>): Int32Array<ArrayBuffer> {
  return Int32Array.from({ length: children.length / FAN_OUT }, (_, place) => {
    let digest = 0;
    for (let i = 0; i < FAN_OUT; i++) digest = mix32(digest ^ children[place * FAN_OUT + i]) + 1;
    return digest;
  });
}

/** Digests of some nodes of a level, as one replica sends them. */
export type Digests = {
  readonly level: number;
  readonly places: readonly number[];
  readonly digests: readonly number[];
};

export function digestsOf(tree: Tree, level: number, places: readonly number[]): Digests {
  return { level, places, digests: places.map((place) => tree[level][place]) };
}

/** Those of the given nodes that differ in this tree. */
export function differing(tree: Tree, { level, places, digests }: Digests): number[] {
  return places.filter((place, i) => tree[level][place] !== digests[i]);
}

/** The children of some nodes, which are one level lower. */
export function childrenOf(places: readonly number[]): number[] {
  return places.flatMap((place) => Array.from({ length: FAN_OUT }, (_, i) => place * FAN_OUT + i));
}
