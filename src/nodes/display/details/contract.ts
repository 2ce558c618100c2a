/**
 * The interface for the detail view of a node kind: what its card in the diagram shows when it is expanded. A kind
 * declares it in the file `detail.ts` of its folder, which is loaded when such a card is first expanded.
 *
 * These functions must have no side effects and draw no random numbers, so that a point in time looks the same whether
 * it was reached by playing, stepping or rewinding.
 */
import type { Finding, KindName, Message, SeenNode, SeenWorld, TraceEntry } from '../../../kernel/index';
import type { Arrow } from './arrows';
import type { CardDetail, Widget, Item, Wire } from './widgets';

/** The display names that a lab gives to keys, clients and values, which are numbers in the simulation. */
export type Names = {
  /** Indexed by the key's number. Keys beyond the end of the list are shown as numbers. */
  keys?: readonly string[];
  clients?: readonly string[];
  /** Names for the successive versions of a value. The list wraps around. */
  values?: readonly string[];
  /** Other labels, under names that the kind defines. */
  words?: Readonly<Record<string, string>>;
};

/** What a detail view can read about a node and the run, whether the node is up or down. */
export interface Watched<P = unknown> {
  node: SeenNode;
  /** The nodes that the card represents: one node, or all members of a collapsed group. */
  members: readonly SeenNode[];
  /** Looks up a node, or the members of a group, by name. */
  named: (name: string) => readonly SeenNode[];
  params: P;
  world: SeenWorld;
  nowUs: number;
  /** The simulated microseconds in one wall-clock second at the lab's pace. Use it to size windows and samples. */
  secondUs: number;
  /** The window that the charts name. Every rate, share and mean on a card covers it. */
  window: { fromUs: number; toUs: number };
  /** Its length in simulated seconds. */
  windowSec: number;
  /**
   * The time of the latest input, such as a fault, or null. It is the same in a lesson's runs with and without the fix,
   * so use it to choose the example that both follow.
   */
  troubleUs: number | null;
  names: Names;
  /** The names of the parts that the card shows. Empty while the default parts are still being chosen. */
  shows: readonly string[];
  /** The id of the request that *Why?* is replaying. */
  asked?: number;
  /** No lesson step, figure or followed request holds the card to an example, so it shows the present. */
  isFreePlay?: boolean;
  /** That request, or else the narration's example. A card that shows a request of its kind shows this one. */
  followed?: number;
  /** The operation that a lesson step tells, such as `order 42`. Cards should follow it too. */
  operation?: string;
  /**
   * The user is to find the cause of an outage. The run drops strips, notes of arrows and remarks on trouble. A kind
   * whose other labels explain the trouble gives only the count or the state.
   */
  withholdsCause?: boolean;
  /** The failure that an invariant has found in this run. It stays set when the user rewinds to before it. */
  finding?: Finding | null;
  /** The trace entries of the last few thousand events, oldest first. For requests, ask the index in `sent.ts`. */
  recent: () => readonly TraceEntry[];
  /**
   * The increase of a counter in the last `overUs` microseconds, summed over the card's nodes. If they have no metric
   * of that name, it is taken as the full name of a metric of the run. Without `overUs` it is that in the `window`.
   */
  count: (metric: string, overUs?: number) => number;
  /** The rate of such a counter per simulated second, in the `window`. */
  rate: (metric: string) => number;
  /** The mean of a gauge or histogram in the `window`. */
  mean: (metric: string) => number;
}

/** The same for a node that is up, with its in-memory state. */
export interface Seen<S = unknown, P = unknown> extends Watched<P> {
  state: Readonly<S>;
}

export type Period = NonNullable<CardDetail['period']>;

/** A detail view that one kind provides for the card of another, with the messages of the example that it follows. */
export type Lent = CardDetail & { arrows?: readonly Arrow[] };

/** One named part of a detail view. Returns its widgets, or null if it does not apply with the node's parameters. */
type Part<T> = (seen: T) => Widget | readonly Widget[] | null;

export interface KindDetail<S = unknown, P = unknown> {
  kind: KindName<S>;
  /** The header of the card. If it has no number (`said`), the card shows the headline of the node's summary. */
  head?: (seen: Seen<S, P>) => Omit<CardDetail, 'widgets'>;
  /** The parts, by name. A card shows those that its lab lists in `shows`, or else the first two that apply. */
  parts?: Readonly<Record<string, Part<Seen<S, P>>>>;
  /** Parts that are also shown while the node is down, because they read only its disk or the rest of the run. */
  lasting?: Readonly<Record<string, Part<Watched<P>>>>;
  /**
   * Complete detail views for the cards of other kinds, which lack the data themselves. A lab selects one as
   * `kind:name`.
   */
  lends?: Readonly<Record<string, (seen: Watched) => Lent>>;
  /** How a message to or from this node is drawn beside its link. Null hides the message. */
  item?: (message: Message, seen: Watched<P>) => Pick<Item, 'text' | 'look' | 'who'> | null;
  /** Adjusts the messages that were sampled with `item`, such as to show the followed example or to add a number. */
  wires?: (sampled: readonly Wire[], seen: Watched<P>) => readonly Wire[];
  /**
   * Describes the one example (a request, key or payment) that the card follows: `order 197 for €77`. A lesson's runs
   * with and without the fix must follow the same one.
   */
  follows?: (seen: Watched<P>) => string | undefined;
  /**
   * When that example took place. With it, free play replaces an example that is over, and arrows of an example that began
   * after a fault end at that fault. Without it, an arrow to or from a dead node counts as sent before the fault.
   */
  period?: (seen: Watched<P>) => Period | undefined;
  /** The label of the header's figure, which a node that is down keeps beside a dash. */
  saysWhenDown?: string;
  /** The messages of that example, oldest first. */
  arrows?: (seen: Watched<P>) => readonly Arrow[];
}

/** Declares the detail view of a kind. It checks the types of the state and parameters, and then erases them. */
export function defineDetail<S, P>(detail: KindDetail<S, P>): KindDetail {
  return detail as unknown as KindDetail;
}
