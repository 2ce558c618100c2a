/**
 * The input log of a run: a tree of branches, each an alternative history of inputs. A branch holds all its inputs,
 * including those that it shares with its parent up to the fork. This file also derives clips, the bars that represent
 * inputs on the timeline. It does not depend on the simulation.
 */
import {
  ACTION_NAMES,
  actionSpec,
  isLasting,
  takesDown,
  type ActionName,
  type Input,
} from '../../kernel/shared/input';
import { inputLabel } from '../../scenario/text/input-label';
import type { LifecycleEffect, Mark } from '../history/marks';

export interface Branch {
  id: string;
  parentId: string | null;
  /** The time at which the branch left its parent. */
  forkAtUs: number;
  title: string;
  inputs: readonly Input[];
  /** The furthest time to which the branch has been run. */
  headUs: number;
}

/** A moment of a branch that the user has marked. */
export interface Bookmark {
  id: string;
  branch: string;
  us: number;
  /** Number of events handled by then. It distinguishes moments with the same time. */
  events: number;
  note: string;
}

export interface InputLog {
  branches: readonly Branch[];
  current: string;
  /** No bookmarks when this is left out. */
  bookmarks?: readonly Bookmark[];
}

/** An edit of the log is impossible. The message tells the user why. */
export class EditProblem extends Error {
  override readonly name = 'EditProblem';
}

/** A log with one branch. */
export function createLog(inputs: readonly Input[] = []): InputLog {
  const trunk: Branch = { id: 'b0', parentId: null, forkAtUs: 0, title: 'main', inputs, headUs: 0 };
  return { branches: [trunk], current: trunk.id };
}

/** The branch on screen. */
export function currentBranch(log: InputLog): Branch {
  const branch = log.branches.find((one) => one.id === log.current);
  if (!branch) throw new Error(`The log has no branch called ${log.current}.`);
  return branch;
}

/** Returns the log with changes to the current branch. */
export function changeBranch(log: InputLog, change: Partial<Branch>): InputLog {
  const branches = log.branches.map((branch) =>
    branch.id === log.current ? { ...branch, ...change } : branch,
  );
  return { ...log, branches };
}

/**
 * Returns the log with a new input. An input before the head of its branch would change what has already been run, so
 * it forks a new branch at `playheadUs` and leaves the old one intact.
 */
export function addInput(
  log: InputLog,
  input: Input,
  playheadUs: number,
  /** The inputs to store, when `input` expands to several. */
  expandedInputs: readonly Input[] = [input],
  label = inputLabel(input),
): { log: InputLog; forked: boolean } {
  const branch = currentBranch(log);
  if (playheadUs >= branch.headUs) {
    return { log: changeBranch(log, { inputs: [...branch.inputs, ...expandedInputs] }), forked: false };
  }
  const inputs = [...branch.inputs.filter((known) => known.atUs <= playheadUs), ...expandedInputs];
  return { log: withFork(log, `after ${label}`, inputs, playheadUs), forked: true };
}

/** Returns the log with a new current branch, forked from the previous one at `atUs`. */
export function withFork(log: InputLog, title: string, inputs: readonly Input[], atUs: number): InputLog {
  const fork: Branch = {
    id: freshBranchId(log),
    parentId: log.current,
    forkAtUs: atUs,
    title: freshTitle(log, title),
    inputs,
    headUs: atUs,
  };
  return { ...log, branches: [...log.branches, fork], current: fork.id };
}

function freshBranchId(log: InputLog): string {
  const numbers = log.branches.map(({ id }) => Number(/^b(\d+)$/.exec(id)?.[1] ?? 0));
  return `b${Math.max(...numbers) + 1}`;
}

/** A title that no other branch has. A number is added when the title exists. */
function freshTitle(log: InputLog, title: string): string {
  const takenTitles = new Set(log.branches.map((branch) => branch.title));
  let number = 1;
  while (takenTitles.has(number === 1 ? title : `${title} (${number})`)) number++;
  return number === 1 ? title : `${title} (${number})`;
}

/** The time up to which two branches are the same. */
export function sharedUntilUs(log: InputLog, a: string, b: string): number {
  const sharedTimes = sharedTimesByAncestor(log, a);
  for (const [id, limitUs] of sharedTimesByAncestor(log, b)) {
    const other = sharedTimes.get(id);
    if (other !== undefined) return Math.min(limitUs, other);
  }
  return 0;
}

/** A branch and its ancestors, each with the time up to which the branch equals it. */
function sharedTimesByAncestor(log: InputLog, id: string): Map<string, number> {
  const sharedTimes = new Map<string, number>();
  let limitUs = Infinity;
  let branch = log.branches.find((one) => one.id === id);
  while (branch && !sharedTimes.has(branch.id)) {
    sharedTimes.set(branch.id, limitUs);
    limitUs = Math.min(limitUs, branch.forkAtUs);
    const { parentId } = branch;
    branch = log.branches.find((one) => one.id === parentId);
  }
  return sharedTimes;
}

/** An id that no input of the log uses. */
export function freshInputId(log: InputLog): string {
  const used = new Set(log.branches.flatMap((branch) => branch.inputs.map((input) => input.id)));
  let number = used.size + 1;
  while (used.has(`i${number}`)) number++;
  return `i${number}`;
}

/** An input as the timeline draws it, with its actual end. */
export interface Clip {
  input: Input;
  /** The label of the input. It has ids and no titles, until the page labels the clip with the names on screen. */
  words: string;
  /** Whether the action has a duration. Otherwise it is instantaneous. */
  lasts: boolean;
  /** Null while the clip is open. For an instantaneous action, its start time. */
  endsAtUs: number | null;
  /** Something else ended the clip before its scheduled end. */
  closedEarly: boolean;
}

/**
 * The clips of a branch. `restart`, `resume`, `restore` and `heal` close the open clips of their target. A `set`
 * without an end closes earlier values of its knob.
 * @param marks the run's timeline marks. A node that starts closes its crash clips, and one that resumes closes its
 * pause clips, whatever the cause
 */
export function clipsOf(inputs: readonly Input[], marks: readonly Mark[] = []): Clip[] {
  const clips: Clip[] = [];
  const sorted = inputs.filter((input) => !input.muted).sort((a, b) => a.atUs - b.atUs);
  for (const input of sorted) {
    for (const clip of clips) {
      const isOpen = clip.endsAtUs === null || clip.endsAtUs > input.atUs;
      if (isOpen && closes(input, clip.input)) {
        clip.endsAtUs = input.atUs;
        clip.closedEarly = true;
      }
    }
    clips.push(clipOf(input));
  }
  for (const mark of marks) if (mark.life !== undefined) closeClipsAtMark(mark, mark.life, clips);
  return clips;
}

const ENDED_BY: Readonly<Partial<Record<LifecycleEffect, readonly ActionName[]>>> = {
  begins: ACTION_NAMES.filter(takesDown),
  resumes: ['pause'],
};

function closeClipsAtMark({ node, atUs }: Mark, effect: LifecycleEffect, clips: readonly Clip[]): void {
  const actions = ENDED_BY[effect];
  if (actions === undefined) return;
  for (const clip of clips) {
    if (!actions.includes(clip.input.action) || clip.input.target !== node || clip.input.atUs >= atUs)
      continue;
    if (clip.endsAtUs !== null && clip.endsAtUs <= atUs) continue;
    clip.endsAtUs = atUs;
    clip.closedEarly = true;
  }
}

/** The muted clips of a branch. They have no effect and are only drawn. */
export function mutedClipsOf(inputs: readonly Input[]): Clip[] {
  return inputs.filter((input) => input.muted).map(clipOf);
}

function clipOf(input: Input): Clip {
  const lasts = isLasting(input.action);
  const endsAtUs = lasts ? input.untilUs : input.atUs;
  return { input, words: inputLabel(input), lasts, endsAtUs, closedEarly: false };
}

/** Tells whether an input closes a clip. */
function closes(closer: Input, clip: Input): boolean {
  if (closer.action === 'set')
    return clip.action === 'set' && closer.untilUs === null && closer.target === clip.target;
  const closedBy = actionSpec(clip.action).closedBy ?? [];
  if (!closedBy.includes(closer.action)) return false;
  if (closer.action === 'heal')
    return closer.target === '' || closer.target === '*' || closer.target === clip.target;
  if (closer.action !== 'restore') return closer.target === clip.target;
  return sharesLink(closer.target, clip.target);
}

/** Tells whether two link targets have a one-way link in common. */
function sharesLink(a: string, b: string): boolean {
  const directions = (target: string): string[] => {
    const [from, to] = target.split(/<?->/);
    return target.includes('<->') ? [`${from}>${to}`, `${to}>${from}`] : [`${from}>${to}`];
  };
  return directions(a).some((way) => directions(b).includes(way));
}

/** The inputs of all branches. Shared inputs appear once per branch. */
export function allInputs({ branches }: InputLog): Input[] {
  return branches.flatMap(({ inputs }) => inputs);
}
