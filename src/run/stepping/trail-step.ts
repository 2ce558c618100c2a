/** Narrates one step on the trail to a failure: the few events, chosen in `trail.ts`, that led to it. */
import type { Session } from '../session';
import { say } from '../narration/parts';
import { nextOf, nodesOf, partsOf, type Landing } from './index';
import { Scout } from './scout';
import { stopAfter } from './stops';
import { TRAIL } from './narrated-step';

/** The session pauses right after the event, because the next one on the trail may be seconds away. */
export function onTrail(session: Session, trail: readonly number[], event: number): Landing {
  const { model } = session;
  const number = trail.indexOf(event) + 1;
  const then = trail.at(number);
  const trigger = then
    ? new Scout(session, then - 1).peek()
    : (stopAfter(session, event, null)?.trigger ?? null);
  const next = nextOf(model, trigger);
  const isUnsent = trigger?.kind === 'deliver' && trigger.cause > event;
  const lead = then ? `Step ${number} of ${trail.length} to the failure` : 'The failure';
  const heard = new Scout(session, event - 1).next();
  const parts = say`${lead}: ${partsOf(model, heard)}`;
  return {
    events: event,
    narration: {
      size: 'protocol',
      event,
      parts,
      nodes: nodesOf(model, heard),
      follows: TRAIL,
      next: next && isUnsent ? { ...next, letter: null } : next,
    },
  };
}
