/** Finds the user's latest action, which is the subject of the narration. */
import { US_PER_S } from '../../kernel/time';
import { clipsOf, type Clip } from '../history/log';
import type { Session } from '../session';
import { mergeGroupFaults, type MergedFault } from './group-faults';

export interface UserAction {
  input: MergedFault;
  /** When it began. Once it is healed: when the first fault began in the chain of faults that overlap with it. */
  beganUs: number;
  /** When it was healed or ended; null while it lasts, and for an instantaneous action. */
  healedUs: number | null;
  /** Other faults that ended at the same moment. */
  alsoHealed: readonly MergedFault[];
  /** Other faults that are still active, the newest first. */
  alsoOpen: readonly MergedFault[];
}

/** Actions whose purpose is to end other faults. */
const HEALING_ACTIONS: readonly string[] = ['heal', 'restore', 'resume', 'restart'];

/** A fault within this time of the end of another counts as overlapping, since the system has not settled yet. */
const SETTLES_US = 2 * US_PER_S;

/** The action that was taken or healed last; null before the first. */
export function newestAction({ model, branch, marks, playheadUs }: Session): UserAction | null {
  // A new action is scheduled one microsecond after the playhead, and must count already while the run is paused.
  const nowUs = playheadUs + 1;
  const inputs = branch.inputs.filter(({ atUs }) => atUs <= nowUs);
  const clips = mergeGroupFaults(
    model,
    clipsOf(
      inputs,
      marks.filter(({ atUs }) => atUs <= nowUs),
    ),
  );
  const begun = clips.filter((clip) => !isHealing(clip)).at(-1);
  if (!begun) return null;
  const ended = clips.filter(({ lasts, endsAtUs }) => lasts && endsAtUs !== null && endsAtUs <= nowUs);
  const healedUs = Math.max(-1, ...ended.map(({ endsAtUs }) => endsAtUs ?? -1));
  const open = clips
    .filter((clip) => clip.lasts && clip.input.action !== 'set' && !ended.includes(clip))
    .map(({ input }) => input)
    .reverse();
  // A new value of a setting ends the clip of the previous value, which is not a healing.
  if (healedUs < begun.input.atUs || (begun.input.action === 'set' && healedUs === begun.input.atUs))
    return {
      input: begun.input,
      beganUs: begun.input.atUs,
      healedUs: null,
      alsoHealed: [],
      alsoOpen: open.filter((one) => one !== begun.input),
    };
  const healed = ended.filter(({ endsAtUs }) => endsAtUs === healedUs).map(({ input }) => input);
  const input = healed[healed.length - 1];
  const beganUs = clips
    .filter((clip) => clip.lasts && clip.input.action !== 'set')
    .reduceRight(
      (us, clip) => ((clip.endsAtUs ?? Infinity) + SETTLES_US >= us ? Math.min(us, clip.input.atUs) : us),
      input.atUs,
    );
  return { input, beganUs, healedUs, alsoHealed: healed.slice(0, -1), alsoOpen: open };
}

function isHealing({ input }: Clip): boolean {
  return HEALING_ACTIONS.includes(input.action);
}
