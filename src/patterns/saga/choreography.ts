/** Sagas without an orchestrator: each participant only knows the next one, and no node knows the whole saga. */
import type { Performed } from './participant';
import type { SagaPlan } from './plan';

/** The message from one participant to another: do your step, or undo it. */
export type SagaNews = {
  readonly saga: number;
  /** The step of the receiver. */
  readonly step: number;
  readonly undo: boolean;
};

/**
 * [SG16] A completed step triggers the next service. A rejection or a compensation triggers the previous one.
 * @shown chooses who gets its event about order {event.saga}
 */
// prettier-ignore
export function nextEvent(
  plan: SagaPlan,
  event: SagaNews,
  result: Performed['answer'],
): SagaNews | null {
  const { saga, step } = event;
  if (event.undo || result === 'refused') {
    // No earlier step is left: the order is cancelled.
    if (step === 0) return null;
    return { saga, step: step - 1, undo: true };
  }
  // No later step is left: the order is confirmed.
  if (step === plan.length - 1) return null;
  return { saga, step: step + 1, undo: false };
}

/**
 * [SG8] The steps that remain when an event cannot be processed: its own step, and the steps that would have
 * followed.
 */
export function leftAfter(plan: SagaPlan, { step, undo }: SagaNews): number[] {
  const all = plan.map((_, i) => i);
  return undo ? all.slice(0, step + 1) : all.slice(step);
}
