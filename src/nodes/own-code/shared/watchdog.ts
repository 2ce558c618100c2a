/** The place for a host's watchdog. Some loops of built-in functions count no steps, so only a real clock ends them. */

export const WATCHDOG_MS = 5_000;
export const KEPT_BUSY = 'Your code kept the simulator busy for 5 s. It was stopped; your text is kept.';

/** For all events of a run together. A right solution needs a few seconds at most. */
export const RUN_MS = 60_000;
export const RAN_LONG =
  'Your code computed for 60 s in one run, and was stopped. Is the same work done again and again?';

/** Node can measure processor time, which the load of a machine does not change. So its limit is much lower. */
export const PROCESSOR_MS = { ofRun: 6_000, ofEachEvent: 0.3 };
export const COMPUTED_LONG =
  'Your code took more than 6 s of processor time in one run, and was stopped. Does a timer do slow work again and again?';

/** In the page only the sentence of an alarm arrives. */
export const isAlarm = (says: string): boolean => [KEPT_BUSY, RAN_LONG, COMPUTED_LONG].includes(says);

/** A guard that can end an event by itself throws this. */
export class KeptBusy extends Error {
  constructor(says = KEPT_BUSY) {
    super(says);
  }
}

/** Carries out one event of a guest. It sets a time limit, or gives another thread a sign of life. */
export type Guard = <T>(event: () => T) => T;

let guard: Guard = (event) => event();

/** Sets the guard of all guests in this thread. */
export function guardGuests(own: Guard): void {
  guard = own;
}

export const guarded: Guard = (event) => guard(event);
