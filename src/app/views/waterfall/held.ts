/** Keeps the displayed request trace (*journey*) stable while the run plays or rewinds. Pure. */
import type { Journey, JourneysView } from '../../../protocol/messages';

export interface Held {
  journey: Journey | null;
  /** The serialised query that selected the journey. A new query or input log replaces the journey at once. */
  choice: string;
  log: unknown;
  /** The worker's last processed response. `responseCount` counts the responses since the journey was first shown. */
  answer: JourneysView | null;
  looks: number;
}

export const NOTHING_HELD: Held = { journey: null, choice: '', log: null, answer: null, looks: 0 };

/** While the run is playing, a journey stays for this many responses, so that the user has time to read it. */
const LOOKS = 12;

/**
 * Decides which journey to show after a response from the worker. A journey whose end is known stays complete when the
 * user rewinds into it.
 */
export function hold(held: Held, answer: JourneysView, choice: string, log: unknown, runs: boolean): Held {
  const { journey } = answer;
  const known = held.journey;
  const next: Held = { journey, choice, log, answer, looks: 0 };
  if (known === null || held.log !== log) return next;
  const looks = held.looks + 1;
  const same = journey === null || journey.request === known.request;
  const isBefore = known.endedUs !== null && answer.atUs < known.endedUs && answer.atUs >= known.startedUs;
  if (same && isBefore) return { ...held, choice, answer, looks };
  if (same) return { ...next, looks };
  return runs && held.choice === choice && looks < LOOKS ? { ...held, answer, looks } : next;
}
