/** Finds the user's newest action, which is the subject of the narration. */
import { isFaultName, isHealing, type Input } from '../../kernel/shared/input';
import { isSentRequest } from '../../kernel/shared/sent-request';
import { clipsOf, type Clip } from '../shared/log';
import { firstOverlappingUs } from '../shared/overlapping-faults';
import type { Session } from '../session';
import { asDrawn, type DrawnInput } from './as-drawn';
import { affectedNodes, inputsIn, mergeGroupFaults, type MergedFault } from './group-faults';
import type { Visibility } from './visibility';

export interface UserAction {
  input: DrawnInput;
  /** The start of the first fault in the chain of faults that overlap with it, or else its own. */
  firstFaultUs: number;
  /** When it was healed or ended; null while it lasts, and for an instantaneous action. */
  healedUs: number | null;
  /** Other faults that ended at the same moment. */
  alsoHealed: readonly MergedFault[];
  /** Other faults that are still active, the newest first. */
  alsoOpen: readonly MergedFault[];
}

/** An input that had no effect, with the simulation's reason. */
export interface RejectedAction {
  input: Input;
  reason: string;
}

/** The action that took effect or was healed last, and a rejected one or a sent request that came after it. */
export function newestActions(
  session: Session,
  visibility: Visibility,
): { action: UserAction | null; rejection: RejectedAction | null; request: Input | null } {
  const { model, branch, marks, playheadUs, refusals } = session;
  // A new action is scheduled one microsecond after the playhead, and must count already while the run is paused.
  const nowUs = playheadUs + 1;
  const isPast = ({ atUs }: { atUs: number }): boolean => atUs <= nowUs;
  const clips = mergeGroupFaults(model, clipsOf(branch.inputs.filter(isPast), marks.filter(isPast)));
  const isRejected = ({ input }: Clip): boolean => inputsIn(input).every(({ id }) => refusals.reasonFor(id));
  const accepted = clips.filter((clip) => !isRejected(clip) && !isHealing(clip.input.action));
  const onScreen = accepted.filter(
    ({ input }) => !isSentRequest(input) && (affectedNodes(input).length === 0 || visibility.concerns(input)),
  );
  const action = newestIn(session, onScreen, visibility);
  const input = clips.findLast(isRejected)?.input;
  const actionUs = action ? (action.healedUs ?? action.input.atUs) : -1;
  const request = accepted.findLast((clip) => isSentRequest(clip.input))?.input;
  if (request && request.atUs >= actionUs && request.atUs > (input?.atUs ?? -1))
    return { action, rejection: null, request };
  // One click can make several inputs. If the others took effect, a rejected one among them is no news.
  const isNews = input && (input.atUs > actionUs || (input.atUs === actionUs && input.action === 'do'));
  return {
    action,
    rejection: isNews ? { input, reason: refusals.reasonFor(input.id) ?? '' } : null,
    request: null,
  };
}

function newestIn(session: Session, clips: readonly Clip[], visibility: Visibility): UserAction | null {
  const { branch, playheadUs } = session;
  const hasEnded = ({ lasts, endsAtUs }: Clip): boolean =>
    lasts && endsAtUs !== null && endsAtUs <= playheadUs + 1;
  const faults = clips.filter(({ input }) => isFaultName(input.action));
  const open = faults
    .filter((clip) => !hasEnded(clip) && visibility.concerns(clip.input))
    .map(({ input }) => input)
    .reverse();
  // An end is no news when the same fault or a new value replaces it, or when it came by itself during a newer fault.
  const isNews = ({ input, endsAtUs, closedEarly }: Clip): boolean =>
    !(input.action === 'set' && closedEarly) &&
    !open.some(({ action, target }) => action === input.action && target === input.target) &&
    (open.every(({ atUs }) => atUs <= input.atUs) ||
      (closedEarly && branch.inputs.some(({ atUs }) => atUs === endsAtUs)));
  const candidates = clips.filter((clip) => !hasEnded(clip) || isNews(clip));
  const newest = candidates.filter(({ input }) => input.atUs === candidates.at(-1)?.input.atUs);
  const visible = newest.filter(({ input }) => visibility.concerns(input));
  // A setting that comes with a fault only prepares it.
  const begun = visible.findLast(({ input }) => input.action !== 'set') ?? visible.at(-1) ?? newest.at(-1);
  if (!begun) return null;
  const ended = candidates.filter(hasEnded);
  const endUs = Math.max(-1, ...ended.map(({ endsAtUs }) => endsAtUs ?? -1));
  const isHealed = endUs > begun.input.atUs || hasEnded(begun);
  const healed = isHealed ? ended.filter(({ endsAtUs }) => endsAtUs === endUs).map(({ input }) => input) : [];
  const input = healed.at(-1) ?? begun.input;
  return {
    input: asDrawn(session, visibility, input),
    firstFaultUs: firstOverlappingUs(faults, input.atUs),
    healedUs: isHealed ? endUs : null,
    alsoHealed: healed.slice(0, -1),
    alsoOpen: open.filter((one) => one !== input).map((one) => asDrawn(session, visibility, one)),
  };
}
