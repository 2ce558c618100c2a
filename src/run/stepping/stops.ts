/**
 * Finds the events at which the step buttons stop, without moving the session. Where many operations run at once, a
 * protocol step names its operation in `of`, and stepping follows one operation to its end.
 */
import type { ProtocolStep } from '../../kernel/steps';
import { US_PER_S } from '../../kernel/time';
import { checkpointAtEvent } from '../history/checkpoints';
import type { Traced } from '../history/past';
import { Scout, type Heard } from './scout';

/** An event to stop at, with only the steps to narrate, and the operation to follow afterwards. */
export interface Stop extends Heard {
  follows: string | null;
}

/** The maximum number of events that one search reads. */
const MOST_EVENTS = 100_000;
/**
 * How long a search waits for the followed operation's next step, or for a reaction to a fault, before it settles for
 * another stop.
 */
const PATIENCE_US = 10 * US_PER_S;

/** The event as a stop while following the given operation, or none. Null if stepping passes over it. */
function stopFor(heard: Heard, followed: string | null): Stop | null {
  const steps = heard.steps.filter(({ of }) => of === undefined || of === followed);
  const isStop =
    steps.some(({ isMinor }) => !isMinor) ||
    heard.entries.some(({ kind }) => kind === 'input' || kind === 'invariant');
  if (!isStop) return null;
  return { ...heard, steps, follows: steps.some(({ ends }) => ends) ? null : followed };
}

/** Like `stopFor`, but starts following the operation of the event's first major step that `fits`. */
function stopTakingUp(heard: Heard, fits: (step: ProtocolStep) => boolean | undefined): Stop | null {
  const taken = heard.steps.find((step) => step.of !== undefined && !step.isMinor && fits(step));
  return stopFor(heard, taken?.of ?? null);
}

function anyStop(heard: Heard): Stop | null {
  return stopTakingUp(heard, () => true);
}

/** The first stop after `events` that `wanted` accepts. If none comes in time, the first stop of any operation. */
function firstStop(traced: Traced, events: number, wanted: (heard: Heard) => Stop | null): Stop | null {
  const scout = new Scout(traced, events);
  let other: Stop | null = null;
  for (let left = MOST_EVENTS, heard; left > 0 && (heard = scout.next()); left--) {
    if (other && heard.trigger.atUs > other.trigger.atUs + PATIENCE_US) break;
    const stop = wanted(heard);
    if (stop) return stop;
    other ??= anyStop(heard);
  }
  return other;
}

/** The next stop of the followed operation. If none is followed, that of the next operation to begin. */
export function stopAfter(traced: Traced, events: number, follows: string | null): Stop | null {
  return firstStop(traced, events, (heard) =>
    follows === null
      ? stopTakingUp(heard, ({ opens, notices }) => opens ?? notices)
      : stopFor(heard, follows),
  );
}

/**
 * The first stop after `events` at which the system notices a fault, or else the first stop of any operation. If the
 * noticing step has `needsPast`, it is the first step of its operation instead.
 */
export function stopOfNotice(traced: Traced, events: number): Stop | null {
  const stop = firstStop(traced, events, (heard) =>
    heard.steps.some(({ notices }) => notices) ? stopTakingUp(heard, ({ notices }) => notices) : null,
  );
  const of = stop?.steps.find(({ needsPast }) => needsPast)?.of;
  if (!stop || of === undefined) return stop;
  const opening = (heard: Heard): Stop | null =>
    heard.steps.some((step) => step.opens && step.of === of) ? stopFor(heard, of) : null;
  return lastStop(traced, stop.event, opening) ?? stop;
}

/** The last stop at or before an event: of the followed operation if it has one, or else of any. */
export function stopUpTo(traced: Traced, event: number, follows: string | null): Stop | null {
  const own = follows === null ? null : lastStop(traced, event, (heard) => stopFor(heard, follows));
  return own ?? lastStop(traced, event, anyStop);
}

/** The last stop at or before an event that `wanted` accepts. It replays checkpoint intervals, latest first. */
function lastStop(traced: Traced, event: number, wanted: (heard: Heard) => Stop | null): Stop | null {
  for (let last = event; last > 0 && event - last < MOST_EVENTS;) {
    const from = checkpointAtEvent(traced.kept, last - 1).events;
    const scout = new Scout(traced, from);
    let found: Stop | null = null;
    for (let left = last - from, heard; left > 0 && (heard = scout.next()); left--)
      found = wanted(heard) ?? found;
    if (found) return found;
    last = from;
  }
  return null;
}
