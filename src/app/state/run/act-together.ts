/** Adds several inputs as one action of the user. */
import type { ActionRequest } from '../../../protocol/messages';
import { controller } from './controller';
import { divertInputs } from './divert-settings';
import { useLab } from './store';

/** The inputs get the same time, and are one undo step with this label. */
export async function actTogether(label: string, acts: readonly ActionRequest[]): Promise<void> {
  if (divertInputs(acts)) return;
  const { life, position } = useLab.getState();
  const responses = await Promise.all(acts.map((act) => controller.request('act', { ...act, label })));
  const [first, ...later] = responses.filter((response) => response !== null);
  if (!first) return;
  controller.noteInput(label, { ...first, log: (later.at(-1) ?? first).log });
  // The inputs take effect a microsecond after the playhead, so a paused run would not show them.
  if (life === 'paused') await controller.request('runUntil', { us: position.us + 1 });
  controller.refresh();
}
