/**
 * Converts the short form of a moment back to the form of files, which is checked there. Unknown fields are ignored. So
 * a link of a newer page still opens when it only has additional data.
 */
import type { Checked } from '../../../patterns/reading/checked';
import { outlawProblem } from '../checking';
import { checkMoment, MOMENT_LIMITS, type Moment } from './moment';
import { branchId, FIRST_TITLE, inputId } from './moment-link';
import { CODE_LAB } from '../../system/types';

/** Reads the moment of a link to a lab. The result is the moment, or one sentence with the problem and its place. */
export function readShortMoment(lab: string, version: number, content: unknown): Checked<Moment> {
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return { ok: false, problem: 'The moment must be an object.' };
  const outlaw = outlawProblem(content, 'moment');
  if (outlaw !== null) return { ok: false, problem: outlaw };
  return checkMoment(expand(lab, version, new Map(Object.entries(content))));
}

/** Converts the content to the form of files. Invalid parts are passed on unchanged, and the check finds them. */
function expand(lab: string, version: number, from: ReadonlyMap<string, unknown>): Record<string, unknown> {
  const branches = from.get('b');
  const ids = Array.isArray(branches)
    ? branches.slice(0, MOMENT_LIMITS.branches + 1).map((one, index) => branchIdOf(one, index))
    : [];
  const [at, own, axis, step] = ['t', 'o', 'a', 'f'].map((field) => from.get(field));
  const [us, events] = isList(at) ? at : [at, at];
  return {
    version,
    lab,
    ...(lab.startsWith(CODE_LAB)
      ? { program: isList(own) ? { language: own[0], source: own[1] } : own }
      : { scenario: own }),
    engine: from.get('e'),
    revision: from.get('r'),
    knobs: from.get('k') ?? {},
    seed: from.get('s'),
    inputs: expandEach(from.get('i') ?? [], MOMENT_LIMITS.inputs, longInput),
    branches: expandEach(branches, MOMENT_LIMITS.branches, (one, index) => longBranch(one, index, ids)),
    current: from.get('c') ?? ids[0],
    bookmarks: expandEach(from.get('m') ?? [], MOMENT_LIMITS.bookmarks, (one) => longBookmark(one, ids)),
    us,
    events,
    selection: longSelection(from.get('x') ?? null),
    views: from.get('w') ?? [],
    speed: from.get('p'),
    hash: from.get('h') ?? null,
    beat: from.get('n'),
    pressUs: from.get('u'),
    chart: isList(axis) ? { fromUs: axis[0], toUs: axis[1], columnUs: axis[2] } : axis,
    why: from.get('y'),
    followed: from.get('q'),
    step: isList(step) ? { size: step[0], follows: step[1] } : step,
    code: from.get('l'),
    variant: from.get('v'),
    numbers: from.get('d'),
    back: from.get('g'),
  };
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

/**
 * Expands the items of a list, at most one more than allowed. This is enough for the check to notice that there are
 * too many.
 */
function expandEach(list: unknown, limit: number, each: (item: unknown, index: number) => unknown): unknown {
  return isList(list) ? list.slice(0, limit + 1).map(each) : list;
}

function longInput(from: unknown, index: number): unknown {
  if (!isList(from)) return from;
  const [atUs, action, target, lastsUs = 0, args = 0, id = 0, muted = 0, switchesTo = 0] = from;
  const ends = typeof atUs === 'number' && typeof lastsUs === 'number' ? atUs + lastsUs : lastsUs;
  return {
    id: id === 0 ? inputId(index) : id,
    atUs,
    untilUs: lastsUs === 0 ? null : ends,
    action,
    target,
    args: args === 0 ? [] : args,
    muted: muted === 0 || muted === 1 ? muted === 1 : muted,
    ...(switchesTo !== 0 && { switchesTo }),
  };
}

function branchIdOf(from: unknown, index: number): unknown {
  const id = isList(from) ? (from[5] ?? 0) : 0;
  return id === 0 ? branchId(index) : id;
}

function longBranch(from: unknown, index: number, ids: readonly unknown[]): unknown {
  if (!isList(from)) return from;
  const [inputs, headUs = 0, forkAtUs = 0, parent = 0, title = 0] = from;
  return {
    id: ids[index],
    parentId: parent === 0 ? null : typeof parent === 'number' ? ids[parent - 1] : parent,
    forkAtUs,
    title: title === 0 ? FIRST_TITLE : title,
    inputs: longInputs(inputs),
    headUs,
  };
}

function longBookmark(from: unknown, ids: readonly unknown[]): unknown {
  if (!isList(from)) return from;
  const [branch, us, events, note, id] = from;
  return { id, branch: typeof branch === 'number' ? ids[branch] : branch, us, events, note };
}

/** Expands ranges to numbers, at most one more than allowed, however many the ranges claim. */
function longInputs(pairs: unknown): unknown {
  if (!isList(pairs) || pairs.length % 2 === 1 || !pairs.every((one) => Number.isInteger(one))) return pairs;
  const places: number[] = [];
  for (let i = 0; i < pairs.length; i += 2) {
    const [from, count] = [Number(pairs[i]), Number(pairs[i + 1])];
    for (let k = 0; k < count && places.length <= MOMENT_LIMITS.inputs; k++) places.push(from + k);
  }
  return places;
}

function longSelection(from: unknown): unknown {
  if (!isList(from)) return from;
  const [kind, a, b] = from;
  if (kind === 'n') return { kind: 'node', id: a };
  if (kind === 'l') return { kind: 'link', from: a, to: b };
  return kind === 'm' ? { kind: 'message', link: a, number: b } : from;
}
