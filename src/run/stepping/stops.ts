/** Finds the events at which the step buttons stop. No search moves the run on screen. */
import type { ProtocolStep } from '../../kernel/steps';
import { US_PER_S } from '../../kernel/time';
import { checkpointAtEvent } from '../history/checkpoints';
import type { Traced } from '../history/past';
import { Scout, type Heard } from './scout';

/** An event with those of its steps that are told, and the case that is followed after it. */
export interface Stop extends Heard {
  follows: string | null;
}

/** The most events that one search reads. */
const MOST_EVENTS = 100_000;
/** A case that stays silent for so long is left for another one. A fault is noticed within this time, or not at all. */
const PATIENCE_US = 10 * US_PER_S;

/** An event as a stop for somebody who follows this case, or none; null when it is no stop. */
function stopFor(heard: Heard, followed: string | null): Stop | null {
  const steps = heard.steps.filter(({ of }) => of === undefined || of === followed);
  const isStop =
    steps.some(({ isMinor }) => !isMinor) ||
    heard.entries.some(({ kind }) => kind === 'input' || kind === 'invariant');
  if (!isStop) return null;
  return { ...heard, steps, follows: steps.some(({ ends }) => ends) ? null : followed };
}

/** The same for somebody who takes up the case of its first step that `fits`. */
function stopTakingUp(heard: Heard, fits: (step: ProtocolStep) => boolean | undefined): Stop | null {
  const taken = heard.steps.find((step) => step.of !== undefined && !step.isMinor && fits(step));
  return stopFor(heard, taken?.of ?? null);
}

function anyStop(heard: Heard): Stop | null {
  return stopTakingUp(heard, () => true);
}

/** The first event after `events` that is `wanted`. When none comes in time, the first stop of any case. */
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

/** The next stop of a case. Without a case, the next one that begins is taken up. */
export function stopAfter(traced: Traced, events: number, follows: string | null): Stop | null {
  return firstStop(traced, events, (heard) =>
    follows === null
      ? stopTakingUp(heard, ({ opens, notices }) => opens ?? notices)
      : stopFor(heard, follows),
  );
}

/** The step in which the system first notices what was done after this many events, or else its first step. */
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

/** The last stop up to an event: one of this case, if it has one, and else any. */
export function stopUpTo(traced: Traced, event: number, follows: string | null): Stop | null {
  const own = follows === null ? null : lastStop(traced, event, (heard) => stopFor(heard, follows));
  return own ?? lastStop(traced, event, anyStop);
}

/** The last event up to this one that is `wanted`. */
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
