/** The beats of the open lab. Which one is on screen follows from the run, so undo and redo need no help. */
import { create } from 'zustand';
import { labEntries } from '../../../labs/index';
import type { RunSpec, StagedBeat, Told } from '../../../protocol/messages';
import { currentBranch } from '../../../run/history/log';
import type { Beats } from '../../../scenario/beats';
import type { Invitation, Lab } from '../../../scenario/types';
import { runOf } from '../run/same-run';
import { useLab, type LabState } from '../run/store';
import { beatLine } from './line';

interface BeatsState {
  /** The lab with its own scenario, and its beats. */
  lab: Lab | null;
  beats: Beats | null;
  /** The main button plays the beats: the visitor has come by the bare address, or has asked for a beat. */
  isOffered: boolean;
  /** The beat that was played last. The others have the same press. */
  last: StagedBeat | null;
  /** Indices of the beats that have been played. */
  seen: readonly number[];
  /** A beat is being made ready. */
  isBusy: boolean;
}

const NO_BEATS: BeatsState = {
  lab: null,
  beats: null,
  isOffered: false,
  last: null,
  seen: [],
  isBusy: false,
};

export const useBeats = create<BeatsState>(() => NO_BEATS);

// Selectors of the lab's store read the beats too. A paused run sends no frame that would make them look again.
useBeats.subscribe(() => {
  useLab.setState({});
});

export function enterBeats(lab: Lab, beats: Beats | null, isBare: boolean): void {
  useBeats.setState({ ...NO_BEATS, lab, beats, isOffered: isBare && beats !== null });
}

/** The beats of the lab on screen; null while it has another scenario than its own. */
export function beatsFor({ lab }: Pick<LabState, 'lab'>): Beats | null {
  const state = useBeats.getState();
  return lab === state.lab ? state.beats : null;
}

/** The knobs with which the lab begins anew. */
export function openingKnobs(): RunSpec['knobs'] {
  const { beats, isOffered } = useBeats.getState();
  return (isOffered && beats?.opening) || {};
}

/** The beat for which a run was opened: see `runOf`. */
const played = new WeakMap<object, StagedBeat>();

export function noteBeat(spec: RunSpec, staged: StagedBeat): void {
  played.set(runOf(spec), staged);
  useBeats.setState(({ seen }) => ({ isOffered: true, last: staged, seen: [...seen, staged.index] }));
}

export function sameKnobs(a: RunSpec['knobs'], b: RunSpec['knobs']): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}

/** Tells whether the run on screen is that of a beat, with no other input. */
export function isRunOf({ now, press }: StagedBeat, { spec, log }: LabState): boolean {
  if (!spec || !log || spec.seed !== press.seed || !sameKnobs(spec.knobs, now.knobs)) return false;
  const { inputs } = currentBranch(log);
  return (
    inputs.length === now.inputs.length &&
    inputs.every(({ atUs, untilUs, action, target, args, muted }, i) => {
      const one = now.inputs[i];
      const isSame = one?.atUs === atUs && one.untilUs === untilUs && one.action === action;
      return isSame && one.target === target && one.args.join() === args.join() && !muted;
    })
  );
}

/** The beat on screen; null before the first press, and after any other act. */
export function beatOn(state: LabState): StagedBeat | null {
  const staged = state.spec && played.get(runOf(state.spec));
  return staged && beatsFor(state) && isRunOf(staged, state) ? staged : null;
}

/** The beat that was played last, as a moment stores it: from 1, or 0 for none. Null where the beats are not offered. */
export function beatNumber(): number | null {
  const state = useLab.getState();
  if (!useBeats.getState().isOffered || !beatsFor(state)) return null;
  return isCalm(state) ? 0 : ((beatOn(state) ?? useBeats.getState().last)?.index ?? -1) + 1;
}

/** The time of the press of that beat; null when none was played. */
export function pressTime(): number | null {
  const staged = beatNumber() ? (beatOn(useLab.getState()) ?? useBeats.getState().last) : null;
  return staged && Math.round(staged.press.atSec * 1_000_000);
}

/** Tells whether the run has the opening knobs, and nothing has been done to it. */
export function isCalm(state: LabState): boolean {
  const { spec, log, trial } = state;
  const beats = beatsFor(state);
  if (!beats || !spec || !log || trial || beatOn(state)) return false;
  return sameKnobs(spec.knobs, beats.opening ?? {}) && currentBranch(log).inputs.length === 0;
}

/** The line of the beat on screen; null where the run's own line speaks. */
export function beatTold(state: LabState): Told | null {
  const [beats, staged] = [beatsFor(state), beatOn(state)];
  return beats && staged && beatLine(beats, staged, state.position.us);
}

/** Where the visitor stands in the beats. */
export function useBeatPlace() {
  const { isOffered, last, seen, isBusy } = useBeats();
  const beats = useLab((state) => (state.trial ? null : beatsFor(state)));
  const [staged, calm] = [useLab(beatOn), useLab(isCalm)];
  const next = staged ? staged.index + 1 : calm ? 0 : (last?.index ?? 0);
  return { beats, staged, isCalm: calm, next, seen, isBusy, isOffered: isOffered && beats !== null };
}

/** What the line says before anything is done. The lab's own invitation is true of its released knobs only. */
export function invitationOf(state: LabState): Invitation | undefined {
  const { beats, isOffered } = useBeats.getState();
  const own = state.lab?.invitation;
  if (!beats || !isOffered || state.trial || !beatsFor(state)) return own;
  const opening = beats.opening ?? {};
  const isOpening = state.spec !== null && sameKnobs(state.spec.knobs, opening);
  if (isOpening && beats.invitation) return beats.invitation;
  const isReleased = sameKnobs(state.spec?.knobs ?? {}, {});
  const summary = labEntries.find(({ id }) => id === state.labId)?.summary ?? '';
  const { button } = 'harm' in beats ? beats.break : beats.holds;
  return { is: (isReleased && own?.is) || summary, try: isOpening ? `${button}, and see what follows.` : '' };
}

export function useInvitation(): Invitation | undefined {
  useBeats(({ isOffered }) => isOffered);
  const is = useLab((state) => invitationOf(state)?.is);
  const next = useLab((state) => invitationOf(state)?.try);
  return is === undefined ? undefined : { is, try: next ?? '' };
}
