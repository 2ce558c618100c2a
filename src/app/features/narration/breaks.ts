/** Helpers for a lab's suggested faults (its `breaks`): their button titles and their timing. */
import { actionSpec, isFaultName } from '../../../kernel/shared/input';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Break } from '../../../scenario/lab/first-break';
import { GAUGE_WAIT_SEC, type Trouble } from '../../../scenario/lab/lesson';
import { FAULT_LABELS, fillLabel } from '../../../scenario/text/input-label';
import { controller } from '../../state/run/controller';

/** Advances the run until the lab's condition holds, under which the fault has its clearest effect. */
export async function runUntilFaultCondition(when: Trouble['when']): Promise<void> {
  if (!when) return;
  const { gauge, above, withinSec = GAUGE_WAIT_SEC } = when;
  await controller.requestSeek('runTo', {
    until: { kind: 'gauge', gauge, above },
    withinUs: withinSec * US_PER_S,
  });
}

export function faultTitleOf({ action, target, args }: Break): string {
  const template = isFaultName(action) ? FAULT_LABELS[action].button : `${actionSpec(action).title} @`;
  return fillLabel(template, { action, args, target: target.replace('<->', ' ↔ ').replace('->', ' → ') });
}
