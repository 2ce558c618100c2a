/** One case that an invariant has found. Cards mark it, the line tells it whole, and steps lead back to its causes. */

export interface Finding {
  says: string;
  event: number;
  atUs: number;
  /** The nodes that it names, each with two or three words for its card. It shows at the first. */
  nodes: readonly { id: string; says: string }[];
  /** The values of these nodes that clash, as JSON. The wrong one is first. */
  actions: readonly { node: string; value: string }[];
  /** The earlier events that took part, each in a sentence. */
  notes: readonly { event: number; says: string }[];
  /** It was found in the history, so its own event has no part in it. */
  isOfPast?: true;
  /** The value at stake as JSON, or empty. */
  value: string;
  /** The node that should have this value, from an event on. */
  lack?: { node: string; sinceEvent: number };
  /** The event that sent the message whose fate explains it. */
  sentIn?: number;
}
