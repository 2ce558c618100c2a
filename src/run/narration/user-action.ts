/** The newest action of the user: what the line is about. */
import { US_PER_S } from '../../kernel/time';
import { clipsOf, type Clip } from '../history/log';
import type { Session } from '../session';
import { joined, type Fault } from './group-faults';

export interface UserAction {
  input: Fault;
  /** When it was done. Once it is undone: when the first of the faults began that overlap with it or with each other. */
  beganUs: number;
  /** When it was undone or over; null while it lasts, and for what is done at once. */
  healedUs: number | null;
  /** Other faults that ended at the same moment. */
  alsoHealed: readonly Fault[];
  /** Other faults that were there before and still are, the newest first. */
  alsoOpen: readonly Fault[];
}

/** Actions that end others, and do nothing else unless there was nothing to end. */
const HEALS: readonly string[] = ['heal', 'restore', 'resume', 'restart'];

/** A fault that comes so soon after the end of another one finds the system still disturbed. */
const SETTLES_US = 2 * US_PER_S;

/** The action that was done or undone last; null before the first. */
export function newestAction({ model, branch, marks, playheadUs }: Session): UserAction | null {
  // An act is done one microsecond after the playhead: while the run stands it counts already.
  const nowUs = playheadUs + 1;
  const inputs = branch.inputs.filter(({ atUs }) => atUs <= nowUs);
  const clips = joined(
    model,
    clipsOf(
      inputs,
      marks.filter(({ atUs }) => atUs <= nowUs),
    ),
  );
  const begun = clips.filter((clip) => !isCure(clip)).at(-1);
  if (!begun) return null;
  const over = clips.filter(({ lasts, endsAtUs }) => lasts && endsAtUs !== null && endsAtUs <= nowUs);
  const healedUs = Math.max(-1, ...over.map(({ endsAtUs }) => endsAtUs ?? -1));
  const open = clips
    .filter((clip) => clip.lasts && clip.input.action !== 'set' && !over.includes(clip))
    .map(({ input }) => input)
    .reverse();
  // A new value of a setting ends the clip of the value before, which undoes nothing.
  if (healedUs < begun.input.atUs || (begun.input.action === 'set' && healedUs === begun.input.atUs))
    return {
      input: begun.input,
      beganUs: begun.input.atUs,
      healedUs: null,
      alsoHealed: [],
      alsoOpen: open.filter((one) => one !== begun.input),
    };
  const healed = over.filter(({ endsAtUs }) => endsAtUs === healedUs).map(({ input }) => input);
  const input = healed[healed.length - 1];
  const beganUs = clips
    .filter((clip) => clip.lasts && clip.input.action !== 'set')
    .reduceRight(
      (us, clip) => ((clip.endsAtUs ?? Infinity) + SETTLES_US >= us ? Math.min(us, clip.input.atUs) : us),
      input.atUs,
    );
  return { input, beganUs, healedUs, alsoHealed: healed.slice(0, -1), alsoOpen: open };
}

function isCure({ input }: Clip): boolean {
  return HEALS.includes(input.action);
}
