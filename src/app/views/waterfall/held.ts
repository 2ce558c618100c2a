/** Chooses the journey to show while the run plays or goes back. Pure. */
import type { Journey, JourneysView } from '../../../protocol/messages';

export interface Held {
  journey: Journey | null;
  /** The choice to which the journey belongs. Another choice, run or input clears it. */
  choice: string;
  log: unknown;
  /** The answer that was processed last, and the number of answers since the journey is shown. */
  answer: JourneysView | null;
  looks: number;
}

export const NOTHING_HELD: Held = { journey: null, choice: '', log: null, answer: null, looks: 0 };

/**
 * While the run is playing, the next request is shown after this number of answers, so that the user has time to
 * read.
 */
const LOOKS = 12;

/**
 * Processes an answer. If the end of a journey is known, the journey stays complete when the user goes back to an
 * earlier time.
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
