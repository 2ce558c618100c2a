/** Rendezvous hashing, also called highest random weight: Thaler and Ravishankar (1998). */
import { ln } from '../../kernel/shared/maths';
import { hashOf, type HashName } from './hashes';
import type { Member, Takes } from './member';

export type Rendezvous = {
  scheme: 'rendezvous';
  hash: HashName;
  ids: string[];
  weights: Float64Array;
  /** Some nodes have a higher weight than others. */
  weighted: boolean;
};

export function createRendezvous(members: readonly Member[], hash: HashName): Rendezvous {
  const weights = Float64Array.from(members, ({ weight }) => weight);
  const weighted = weights.some((weight) => weight !== weights[0]);
  return { scheme: 'rendezvous', hash, ids: members.map(({ id }) => id), weights, weighted };
}

/**
 * The score of a node for a key: the hash of `key@id`. With weights it is −w / ln u, with the hash as u in (0, 1). A
 * node then wins with a probability in proportion to w, and equal weights keep the order.
 */
function bidOf({ hash, ids, weights, weighted }: Rendezvous, key: string, place: number): number {
  const bid = hashOf(hash, `${key}@${ids[place]}`);
  return weighted ? -weights[place] / ln((bid + 0.5) / 4294967296) : bid;
}

/** The scores of all nodes for a key. Without weights they are scaled to [0, 1). */
export function scoresOf(rendezvous: Rendezvous, key: string): number[] {
  const { ids, weighted } = rendezvous;
  return ids.map((_, place) => bidOf(rendezvous, key, place) / (weighted ? 1 : 4294967296));
}

/**
 * The index of the node with the highest score for a key; among equal scores, the one whose id comes first.
 * @shown scores every node for {key}
 * @value best, rendezvousOwner: {$ < 0 ? 'none' : rendezvous.ids[$]}
 */
// prettier-ignore
export function rendezvousOwner(
  rendezvous: Rendezvous, key: string,
): number {
  const { ids } = rendezvous;
  let best = -1;
  let highest = -1;
  for (let node = 0; node < ids.length; node++) {
    // The score is a hash of the key and this node's id, so it stays
    // when other nodes join or leave.
    const score = bidOf(rendezvous, key, node);
    const winsTie = score === highest && ids[node] < ids[best];
    if (score > highest || winsTie) {
      best = node;
      highest = score;
    }
  }
  return best;
}

/** The node with the highest score among those that accept the key; −1 when none does. */
export function walkRendezvous(rendezvous: Rendezvous, key: string, takes: Takes): number {
  const { ids } = rendezvous;
  const bids = ids.map((id, place) => ({ id, place, bid: bidOf(rendezvous, key, place) }));
  bids.sort((a, b) => b.bid - a.bid || (a.id < b.id ? -1 : 1));
  return bids.find(({ place }) => takes(place))?.place ?? -1;
}
