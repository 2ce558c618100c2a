/** The logic of the stop of an outage at which the user is on call, names the cause and tries responses (`acts`). */
import { US_PER_S } from '../../../kernel/time';
import { stopUs, type Stop } from '../../../scenario/guide';
import type { ActOutcome, GuideState } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { figuresOf } from '../outage/figures';

/** Tells whether the user is being asked for the cause, before the responses are offered. */
export function awaitsCause({
  guide,
  index,
  phase,
  guesses,
  acts = [],
  hasSkippedCause,
}: GuideState): boolean {
  const isAsked = phase === 'standing' && guide?.stops[index]?.onCall !== undefined;
  return isAsked && !(index in guesses) && acts.length === 0 && !hasSkippedCause;
}

/** Runs a response to its end, and checks whether the outage is over. */
export async function outcomeOf(stop: Stop): Promise<ActOutcome | null> {
  if (!stop.onCall) return null;
  const untilUs = Math.round(stop.onCall.untilSec * US_PER_S);
  await controller.runUntil(untilUs);
  controller.refresh();
  const held = await controller.request('holds', {
    claims: stop.onCall.over.map((condition) => [condition]),
  });
  const figures = await figuresOf(stop.look?.chart, stopUs(stop), untilUs);
  return held && { hasEnded: held.every(Boolean), met: held, figures };
}
