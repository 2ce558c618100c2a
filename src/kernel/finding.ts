/** One case that a promise has found. Cards mark it, the line tells it whole, and steps lead back to its causes. */
import type { Message } from './message';

export interface Finding {
  says: string;
  event: number;
  atUs: number;
  /** The nodes that it names, each with two or three words for its card. It shows at the first. */
  nodes: readonly { id: string; says: string }[];
  /** What these nodes did that clashes: a verb, and a value as JSON. The wrong deed is first. */
  deeds: readonly { node: string; did: string; value: string }[];
  /** The earlier events that took part, each in a sentence. */
  notes: readonly { event: number; says: string }[];
  /** The value at stake as JSON, or empty. */
  value: string;
  /** The node that should have this value, from an event on, and the first event in which each node got it. */
  lack?: { node: string; sinceEvent: number; arrivals: ReadonlyMap<string, number> };
  /** The messages of the event that has caused it, the decisive one first. Each arrived or was lost in `ended`. */
  messages: readonly { message: Message; event: number; ended: number; isLost: boolean }[];
}
