/**
 * Finds the injected faults that are active at the playhead. A `Clip` is an input with its interval on the timeline.
 */
import type { ActionRequest, Clip } from '../../../protocol/messages';
import { faultTag } from '../../../scenario/text/input-label';
import { faultSettingResets } from './fault-settings';
import type { LabState } from './store';

type HealState = Pick<LabState, 'clips' | 'position' | 'summaries' | 'spec' | 'opened'>;

export const HEAL_ALL: ActionRequest = { action: 'heal', target: '', args: [] };

/**
 * The inputs in force. In a paused run, a new input gets the next microsecond as its time. So a fault that it begins
 * counts as active, and one that it ends does not.
 */
function openClips({ clips, position: { us } }: Pick<LabState, 'clips' | 'position'>): Clip[] {
  return clips.filter(
    ({ input, endsAtUs }) => input.atUs <= us + 1 && (endsAtUs === null || endsAtUs > us + 1),
  );
}

/** The active inputs, without knob changes. */
export function activeClips(state: Pick<LabState, 'clips' | 'position'>): Clip[] {
  return openClips(state).filter(({ input }) => input.action !== 'set');
}

/** Whether the input `traffic off` is in force. */
export function isTrafficOff({ clips, position: { us } }: Pick<LabState, 'clips' | 'position'>): boolean {
  return (
    clips.findLast(({ input }) => input.action === 'traffic' && input.atUs <= us + 1)?.input.target === 'off'
  );
}

/** A label for the latest active fault on a node; empty for none. */
export function faultLabelOf(state: Pick<LabState, 'clips' | 'position'>, id: string): string {
  const clips = activeClips(state).filter(({ input }) => input.target === id);
  const last = clips.at(-1);
  if (last?.input.action !== 'skew') return last ? faultTag(last.input) : '';
  // Shifts of a clock add up.
  const us = clips.reduce((sum, { input }) => sum + (input.action === 'skew' ? Number(input.args[0]) : 0), 0);
  return faultTag({ action: 'skew', args: [us] });
}

/** Faults that can be healed. */
export function activeFaults(state: Pick<LabState, 'clips' | 'position'>): Clip[] {
  return activeClips(state).filter(({ input, lasts }) => lasts && input.action !== 'spike');
}

/** Whether *Isolate* was applied to this very node. Faults of its links or neighbours can cut it off too. */
export function hasIsolateFault(state: Pick<LabState, 'clips' | 'position'>, id: string): boolean {
  return activeFaults(state).some(({ input }) => input.action === 'isolate' && input.target === id);
}

/** The inputs that end all faults. Settings come first, so that they do not crash a restarted node again. */
export function healingInputs(state: HealState): ActionRequest[] {
  const { clips, summaries, position } = state;
  const isBeingHealed = clips.some(({ input }) => input.action === 'heal' && input.atUs === position.us + 1);
  const hasDownNode = !isBeingHealed && Object.values(summaries).some(({ life }) => life === 'down');
  const resets = faultSettingResets(state, openClips(state));
  return hasDownNode || activeFaults(state).length > 0 ? [...resets, HEAL_ALL] : resets;
}

/** The reason why there is nothing to heal; null when there is a fault. */
export function whyNothingToHeal(state: HealState): string | null {
  return healingInputs(state).length > 0 ? null : 'There is nothing to heal.';
}
