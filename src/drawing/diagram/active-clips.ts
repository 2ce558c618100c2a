/** The inputs that are active at the playhead. A `Clip` is an input with its interval on the timeline. */
import type { Clip, Position } from '../../protocol/messages';
import { faultTag } from '../../scenario/text/input-label';

export interface Timeline {
  clips: readonly Clip[];
  position: Position;
}

/**
 * The inputs in force. In a paused run, a new input gets the next microsecond as its time. So a fault that it begins
 * counts as active, and one that it ends does not.
 */
export function openClips({ clips, position: { us } }: Timeline): Clip[] {
  return clips.filter(
    ({ input, endsAtUs }) => input.atUs <= us + 1 && (endsAtUs === null || endsAtUs > us + 1),
  );
}

/** The active inputs, without knob changes. */
export function activeClips(state: Timeline): Clip[] {
  return openClips(state).filter(({ input }) => input.action !== 'set');
}

/** A label for the latest active fault on a node; empty for none. */
export function faultLabelOf(state: Timeline, id: string): string {
  const clips = activeClips(state).filter(({ input }) => input.target === id);
  const last = clips.at(-1);
  if (last?.input.action !== 'skew') return last ? faultTag(last.input) : '';
  // Shifts of a clock add up.
  const us = clips.reduce((sum, { input }) => sum + (input.action === 'skew' ? Number(input.args[0]) : 0), 0);
  return faultTag({ action: 'skew', args: [us] });
}
