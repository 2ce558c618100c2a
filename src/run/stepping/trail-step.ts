/** Narrates one step on the trail to a failure: the few events, chosen in `trail.ts`, that led to it. */
import type { Session } from '../session';
import { say } from '../shared/narration-parts';
import { previewNextStep, nodesInvolved, narrationPartsOf, type StepPosition } from './index';
import { StepObserver } from './step-observer';
import { stopAfter } from './stops';
import { TRAIL } from '../shared/narrated-step';

/** The session pauses right after the event, because the next one on the trail may be seconds away. */
export function positionOnTrail(session: Session, trail: readonly number[], event: number): StepPosition {
  const { model } = session;
  const number = trail.indexOf(event) + 1;
  const nextEvent = trail.at(number);
  const trigger = nextEvent
    ? new StepObserver(session, nextEvent - 1).peek()
    : (stopAfter(session, event, null)?.trigger ?? null);
  const next = previewNextStep(model, trigger);
  const isUnsent = trigger?.kind === 'deliver' && trigger.cause > event;
  const prefix = nextEvent ? `Step ${number} of ${trail.length} to the failure` : 'The failure';
  const observed = new StepObserver(session, event - 1).next();
  const parts = say`${prefix}: ${narrationPartsOf(model, observed)}`;
  return {
    events: event,
    narration: {
      size: 'protocol',
      event,
      parts,
      nodes: nodesInvolved(model, observed),
      follows: TRAIL,
      next: next && isUnsent ? { ...next, letter: null } : next,
    },
  };
}
