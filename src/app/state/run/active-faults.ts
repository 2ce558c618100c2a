/**
 * Finds the injected faults that are active at the playhead. A `Clip` is an input with its interval on the timeline.
 */
import type { Clip } from '../../../protocol/messages';
import { faultTag } from '../../../scenario/input-label';
import type { LabState } from './store';

/**
 * The active inputs, without knob changes, which are not faults. In a paused run, a new input gets the next microsecond
 * as its time. So a fault that it begins counts as active, and one that it ends does not.
 */
export function activeClips({ clips, position: { us } }: Pick<LabState, 'clips' | 'position'>): Clip[] {
  return clips.filter(
    ({ input, endsAtUs }) =>
      input.action !== 'set' && input.atUs <= us + 1 && (endsAtUs === null || endsAtUs > us + 1),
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

/** The reason why there is nothing to heal; null when there is a fault. */
export function whyNothingToHeal(state: Pick<LabState, 'clips' | 'position' | 'summaries'>): string | null {
  const { clips, summaries, position } = state;
  const isBeingHealed = clips.some(({ input }) => input.action === 'heal' && input.atUs === position.us + 1);
  const hasDownNode = !isBeingHealed && Object.values(summaries).some(({ life }) => life === 'down');
  return hasDownNode || activeFaults(state).length > 0 ? null : 'There is nothing to heal.';
}
