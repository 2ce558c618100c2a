/** The watchdog of own code in Node. No event of a guest may take longer than its limit, in any thread. */
import { createContext, Script } from 'node:vm';
import {
  COMPUTED_LONG,
  guardGuests,
  KeptBusy,
  PROCESSOR_MS,
  RAN_LONG,
  RUN_MS,
  WATCHDOG_MS,
  type Guard,
} from '../nodes/own-code/shared/watchdog';

const LOOK_MS = 250;

/** A thread adds one before and after each event, so the number is odd within an event. */
export type Pulse = Int32Array;

export const newPulse = (): Pulse => new Int32Array(new SharedArrayBuffer(4));

/** In a thread that another one watches. */
export function givePulse(pulse: Pulse): void {
  guardGuests((event) => {
    Atomics.add(pulse, 0, 1);
    try {
      return event();
    } finally {
      Atomics.add(pulse, 0, 1);
    }
  });
}

/** The threads at work. `process.cpuUsage` tells only the processor time of all together. */
const watched = new Set<unknown>();

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Watches a thread until the returned function is called. It counts its looks and reads no real clock, so a computer that
 * has slept raises no alarm.
 * @param isOneRun all events together have a limit too
 */
export function watchPulse(pulse: Pulse, alarm: (error: KeptBusy) => void, isOneRun = false): () => void {
  let [last, stillMs, busyMs] = [0, 0, 0];
  let [usedMs, ownMs] = [processorMs(), 0];
  const first = Atomics.load(pulse, 0);
  const timer = setInterval(() => {
    const [now, beforeMs] = [Atomics.load(pulse, 0), usedMs];
    usedMs = processorMs();
    if (now % 2 === 0) return;
    stillMs = now === last ? stillMs + LOOK_MS : 0;
    busyMs += LOOK_MS;
    ownMs += Math.min(LOOK_MS, (usedMs - beforeMs) / watched.size);
    last = now;
    const allowedMs = PROCESSOR_MS.ofRun + (PROCESSOR_MS.ofEachEvent * (now - first)) / 2;
    if (stillMs >= WATCHDOG_MS) alarm(new KeptBusy());
    else if (isOneRun && busyMs >= RUN_MS) alarm(new KeptBusy(RAN_LONG));
    else if (isOneRun && ownMs >= allowedMs) alarm(new KeptBusy(COMPUTED_LONG));
  }, LOOK_MS);
  watched.add(timer);
  return () => {
    watched.delete(timer);
    clearInterval(timer);
  };
}

let box: { script: Script; context: { event?: () => unknown } } | undefined;
let [users, alarms] = [0, 0];

/** Only a script's timeout can stop the thread that it runs in. It costs about 0.1 ms an event. */
const timed: Guard = <T>(event: () => T): T => {
  box ??= { script: new Script('event()'), context: createContext() };
  box.context.event = event;
  try {
    return box.script.runInContext(box.context, { timeout: WATCHDOG_MS, displayErrors: false }) as T;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    alarms++;
    throw new KeptBusy();
  }
};

/** Guards a thread that nobody watches, until the returned function is called. */
export function guardThisThread(): () => void {
  if (users++ === 0) guardGuests(timed);
  return () => {
    if (--users === 0) guardGuests((event) => event());
  };
}

/** For work that takes a stopped run for a result, and would go on to the next. @throws KeptBusy */
export function unlessKeptBusy<T>(work: () => T): T {
  const before = alarms;
  const result = work();
  if (alarms > before) throw new KeptBusy();
  return result;
}

/** The alarm behind an error, or null. */
export function alarmIn(error: unknown): KeptBusy | null {
  if (error instanceof KeptBusy) return error;
  return error instanceof Error ? alarmIn(error.cause) : null;
}
