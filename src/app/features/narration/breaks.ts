/** Helpers for a lab's suggested faults (its `breaks`): their button titles and their timing. */
import { actionSpec, isFaultName } from '../../../kernel/shared/input';
import type { Break } from '../../../scenario/lab/first-break';
import type { Lab } from '../../../scenario/lab/types';
import { FAULT_LABELS, fillLabel } from '../../../scenario/text/input-label';
import { controller } from '../../state/run/controller';

/** The longest simulated time for which a fault waits for its condition. */
const MAX_WAIT_US = 3_000_000;

/** Advances the run until the lab's condition holds, under which the fault has its clearest effect. */
export async function runUntilFaultCondition(when: Lab['firstBreakWhen']): Promise<void> {
  if (when)
    await controller.requestSeek('runTo', { until: { kind: 'gauge', ...when }, withinUs: MAX_WAIT_US });
}

export function faultTitleOf({ action, target, args }: Break): string {
  const template = isFaultName(action) ? FAULT_LABELS[action].button : `${actionSpec(action).title} @`;
  return fillLabel(template, { action, args, target: target.replace('<->', ' ↔ ').replace('->', ' → ') });
}
