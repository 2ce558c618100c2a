/** Keeps the displayed request trace (*journey*) stable while the run plays or rewinds. Pure. */
import type { Journey, JourneysView } from '../../../protocol/messages';

export interface HeldJourney {
  journey: Journey | null;
  /** The serialised query that selected the journey. A new query or input log replaces the journey at once. */
  choice: string;
  /** The input log of the run, only for comparing by identity. */
  log: unknown;
  /** The worker's last processed response. `responseCount` counts the responses since the journey was first shown. */
  response: JourneysView | null;
  responseCount: number;
}

export const NOTHING_HELD: HeldJourney = {
  journey: null,
  choice: '',
  log: null,
  response: null,
  responseCount: 0,
};

/** While the run is playing, a journey stays for this many responses, so that the user has time to read it. */
const HOLD_RESPONSES = 12;

/**
 * Decides which journey to show after a response from the worker. A journey whose end is known stays complete when the
 * user rewinds into it.
 */
export function updateHeldJourney(
  held: HeldJourney,
  response: JourneysView,
  choice: string,
  log: unknown,
  isPlaying: boolean,
): HeldJourney {
  const { journey } = response;
  const shownJourney = held.journey;
  const next: HeldJourney = { journey, choice, log, response, responseCount: 0 };
  if (shownJourney === null || held.log !== log) return next;
  const responseCount = held.responseCount + 1;
  const isSameRequest = journey === null || journey.request === shownJourney.request;
  const isMidJourney =
    shownJourney.endedUs !== null &&
    response.atUs < shownJourney.endedUs &&
    response.atUs >= shownJourney.startedUs;
  if (isSameRequest && isMidJourney) return { ...held, choice, response, responseCount };
  if (isSameRequest) return { ...next, responseCount };
  return isPlaying && held.choice === choice && responseCount < HOLD_RESPONSES
    ? { ...held, response, responseCount }
    : next;
}
