/** The logic of the slide of an outage at which the user is on call, names the cause and tries responses (`acts`). */
import { US_PER_S } from '../../../kernel/shared/time';
import { stopUs, type Stop } from '../../../scenario/formats/guides/guide';
import type { ActOutcome, GuideState } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { valuesBeforeAndAfter } from '../outage/chart-values';

/** Tells whether the user is being asked for the cause, before the responses are offered. */
export function awaitsCause({
  guide,
  index,
  phase,
  guesses,
  acts = [],
  hasSkippedCause,
}: GuideState): boolean {
  const isOnCall = phase === 'standing' && guide?.stops[index]?.onCall !== undefined;
  return isOnCall && !(index in guesses) && acts.length === 0 && !hasSkippedCause;
}

/** Runs a response to its end, and checks whether the outage is over. */
export async function evaluateResponse(slide: Stop): Promise<ActOutcome | null> {
  if (!slide.onCall) return null;
  const untilUs = Math.round(slide.onCall.untilSec * US_PER_S);
  await controller.runUntil(untilUs);
  controller.refresh();
  const conditionsMet = await controller.request('holds', {
    claims: slide.onCall.over.map((condition) => [condition]),
  });
  const chartValues = await valuesBeforeAndAfter(slide.look?.chart, stopUs(slide), untilUs);
  return (
    conditionsMet && { hasEnded: conditionsMet.every(Boolean), met: conditionsMet, figures: chartValues }
  );
}
