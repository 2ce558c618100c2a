/**
 * How a kind shows its detail: in the file `detail.ts` of its folder, which is loaded when a card of the kind is opened.
 * These functions change nothing and draw no random number, so a moment looks the same however the run came there.
 */
import type { Finding, KindName, Message, SeenNode, SeenWorld, TraceEntry } from '../../../kernel/index';
import type { Arrow } from './arrows';
import type { CardDetail, Widget, Item, Wire } from './widgets';

/** The words that a lab gives to the numbers of the engine. */
export type Names = {
  /** By their number. Those beyond the list keep their number. */
  keys?: readonly string[];
  clients?: readonly string[];
  /** By version, repeating. */
  values?: readonly string[];
  /** Other words, by names that a kind chooses. */
  words?: Readonly<Record<string, string>>;
};

/** What an observer sees of a node, whether it runs or not. */
export interface Watched<P = unknown> {
  node: SeenNode;
  /** The nodes that the card stands for: its own, or the members of a group that is one card. */
  members: readonly SeenNode[];
  /** The node or the members of the group with this name. */
  named: (name: string) => readonly SeenNode[];
  params: P;
  world: SeenWorld;
  nowUs: number;
  /** The simulated time that passes in a real second at the lab's pace. Windows and samples are measured in it. */
  secondUs: number;
  /** The simulated seconds over which `rate` and `mean` are read. */
  steadySec: number;
  /** The time of the last input up to now, or null. It is the same in a break and its fix, so it can choose a case. */
  troubleUs: number | null;
  names: Names;
  /** The names of the parts that the card shows. While the first two are being looked for, it is empty. */
  shows: readonly string[];
  /** The request that *Why?* replays. A card that follows one case follows this one. */
  asked?: number;
  /** The failure of the run, also for somebody who has gone back from it. */
  finding?: Finding | null;
  /** The entries of the last few thousand events of all nodes, the oldest first. */
  recent: () => readonly TraceEntry[];
  /** The count of a metric of its nodes, or else of the run, in the last microseconds. */
  count: (metric: string, overUs: number) => number;
  /** The same for each simulated second, over a time that gives a steady number. */
  rate: (metric: string) => number;
  /** The mean of a gauge or a histogram over that time. */
  mean: (metric: string) => number;
}

/** What an observer sees of a node that runs. */
export interface Seen<S = unknown, P = unknown> extends Watched<P> {
  state: Readonly<S>;
}

/** A detail for a card of another kind, with the messages of the case that it follows. */
export type Lent = CardDetail & { arrows?: readonly Arrow[] };

/** Null when it does not apply with these parameters. */
type Part<T> = (seen: T) => Widget | readonly Widget[] | null;

export interface KindDetail<S = unknown, P = unknown> {
  kind: KindName<S>;
  /** The words at the top of the card. Without a number, the card has that of its summary. */
  head?: (seen: Seen<S, P>) => Omit<CardDetail, 'widgets'>;
  /** By name. A card shows those that its lab names, or else the first two that apply. */
  parts?: Readonly<Record<string, Part<Seen<S, P>>>>;
  /** Parts that are shown also while the node is down: its disk, or what the observer knows. */
  lasting?: Readonly<Record<string, Part<Watched<P>>>>;
  /** Whole details for the cards of other kinds, which see too little themselves. A lab names one as `kind:name`. */
  lends?: Readonly<Record<string, (seen: Watched) => Lent>>;
  /** A message that the node has sent or will get, as it is shown beside its wire. Null leaves it out. */
  item?: (message: Message, seen: Watched<P>) => Pick<Item, 'text' | 'look' | 'who'> | null;
  /** Changes the wires that `item` has filled: for a case that is followed, or for a number. */
  wires?: (sampled: readonly Wire[], seen: Watched<P>) => readonly Wire[];
  /** The case that the card follows, with its values: `order 197 for €77`. A break and its fix follow the same. */
  follows?: (seen: Watched<P>) => string | undefined;
  /** The messages of that case, the oldest first. */
  arrows?: (seen: Watched<P>) => readonly Arrow[];
}

/** Declares the detail of a kind. The result no longer carries the types of its state and parameters. */
export function defineDetail<S, P>(detail: KindDetail<S, P>): KindDetail {
  return detail as unknown as KindDetail;
}
