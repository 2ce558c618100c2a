/** Helpers for a lab's suggested faults (its `breaks`): their button titles and their timing. */
import type { Break } from '../../../scenario/lab/first-break';
import type { Lab } from '../../../scenario/lab/types';
import { controller } from '../../state/run/controller';

/** The longest simulated time for which a fault waits for its condition. */
const MAX_WAIT_US = 3_000_000;

/** Advances the run until the lab's condition holds, under which the fault has its clearest effect. */
export async function runUntilFaultCondition(when: Lab['firstBreakWhen']): Promise<void> {
  if (when)
    await controller.requestSeek('runTo', { until: { kind: 'gauge', ...when }, withinUs: MAX_WAIT_US });
}

export function faultTitleOf({ action, target, args }: Break): string {
  const factor = typeof args[0] === 'number' ? ` ×${args[0]}` : '';
  const titles: Readonly<Record<string, string>> = {
    isolate: `Isolate ${target}`,
    spike: `Spike${factor}`,
    slow: `Slow ${target}${factor}`,
    loss: 'Drop some messages',
    latency: 'Delay messages',
    duplicate: 'Duplicate messages',
    reorder: 'Reorder messages',
    partition: 'Partition the network',
    cut: `Cut ${target.replace('<->', ' ↔ ').replace('->', ' → ')}`,
  };
  return titles[action] ?? `${action.charAt(0).toUpperCase()}${action.slice(1)} ${target}`;
}
