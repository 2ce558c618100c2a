/** One case that a promise has found. Cards mark it, the line tells it whole, and steps lead back to its causes. */
import type { Message } from './message';

export interface Finding {
  says: string;
  event: number;
  atUs: number;
  /** The nodes that it names, each with two or three words for its card. It shows at the first. */
  nodes: readonly { id: string; says: string }[];
  /** The value at stake as JSON, or empty. */
  value: string;
  /** The node that should have this value, from an event on. */
  lack?: { node: string; sinceEvent: number };
  /** The messages of the event that has caused it, the decisive one first. Each arrived or was lost in `ended`. */
  messages: readonly { message: Message; event: number; ended: number; isLost: boolean }[];
}
