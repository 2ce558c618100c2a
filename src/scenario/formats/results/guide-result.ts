/** What a visitor has answered in a guide, as the end of a link. Only the run gives points. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import type { KnobValues } from '../../model/build';
import { describeIssue, listOf, outlawProblem, textOf, wholeBetween } from '../checking';
import { isOutage, type Guide } from '../guides/guide';
import { GUIDE_LIMITS, type OwnGuide } from '../guides/guide-file';
import { ENDING, type Judged, type Rights } from '../guides/guide-goal';
import { knobs } from '../links/moment';
import { migrateTry } from '../migrations/stored-runs';
import { digitsOf, FIRST_HASHED_ENGINE, guideRevision } from '../revision';
import { seal, unseal } from '../seal';
import type { Packed } from './result-links';

/** Version 1 is the answers alone. Version 2 adds name and date, and version 3 what the student was asked and shown. */
export const RESULT_VERSION = 3;
export const NAME_LENGTH = 80;

export interface Work {
  /** The answer that the visitor has chosen, by the index of the stop that asks. */
  guesses: Readonly<Record<number, number>>;
  /** The stops whose task the visitor has done. */
  done: readonly number[];
  /** The knobs that the visitor hands in for a goal, by the index of its stop. */
  tries: Readonly<Record<number, KnobValues>>;
  /** The acts that the visitor has tried in an outage, in the order of their first try. */
  acts?: readonly number[];
}

/** Whether a question or goal earned its point, by the index of its stop. `ENDING` is the key of an outage's acts. */
export type Verdicts = Readonly<Record<number, boolean>>;

export interface Result {
  /** See `markOf`. */
  mark: string;
  name: string;
  /** By the visitor's clock, in seconds since 1970. */
  atSec: number;
  /** See `workCode`. */
  answers: string;
  tries: Work['tries'];
  acts?: Work['acts'];
  /** The verdicts that the visitor's page showed. */
  claims?: Verdicts;
  /** Not yet checked: see `carried-guide.ts`. There is none when the link has the whole guide. */
  carried?: unknown;
}

/** The released marks of the two Slack outages were computed with words of their facts, and results carry them. */
const RELEASED_MARKS: Readonly<Partial<Record<string, string>>> = {
  b6b2e121: '4d93c2dc',
  '8acf76b3': '803eef8c',
};

/** Eight digits by which a result names its guide. A lab's guide keeps them when only its words change. */
export function markOf(guide: Guide | OwnGuide): string {
  if (!('id' in guide)) {
    // A result shows by its mark in which terms its settings are.
    const engine = guide.engine >= FIRST_HASHED_ENGINE ? [guide.engine] : [];
    return digitsOf(sorted([guide.lab, guide.revision, guide.title, guide.stops, ...engine]));
  }
  if (!isOutage(guide)) return guideRevision(guide);
  const actions = guide.stops.map(({ inputs, onCall }) => [
    inputs,
    onCall && [
      onCall.untilSec,
      onCall.over.map((fact) => ({ ...fact, says: undefined })),
      onCall.acts.map((act) => act.inputs),
    ],
  ]);
  const digits = digitsOf([guideRevision(guide), actions]);
  return RELEASED_MARKS[digits] ?? digits;
}

/** A result that was made for an own guide under an older engine revision, in the terms of today. Others stay. */
export function migrateResult<T extends Pick<Result, 'mark' | 'tries'>>(
  result: T,
  guide: Guide | OwnGuide,
): T {
  const stored = 'stored' in guide ? guide.stored : undefined;
  if (!stored || result.mark !== markOf(stored)) return result;
  const tries = Object.entries(result.tries).map(([index, tried]): [string, KnobValues] => [
    index,
    Number(index) < stored.stops.length ? migrateTry(stored, Number(index), tried) : tried,
  ]);
  return { ...result, mark: markOf(guide), tries: Object.fromEntries(tries) };
}

/** Data whose JSON does not depend on the order of its fields. */
export function sorted(data: unknown): unknown {
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map(sorted);
  const fields = Object.entries(data).filter(([, value]) => value !== undefined);
  return fields.sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, value]) => [name, sorted(value)]);
}

/** For each stop the number of the guess, or 0, and `y` or `n` for the task. */
export function workCode({ stops }: Pick<Guide, 'stops'>, { guesses, done }: Omit<Work, 'tries'>): string {
  return stops.map((_, i) => `${i in guesses ? guesses[i] + 1 : 0}${done.includes(i) ? 'y' : 'n'}`).join('');
}

/** @returns null when the answers do not fit the guide */
export function readWork(
  { stops }: Pick<Guide, 'stops'>,
  code: string,
  tries: Work['tries'] = {},
  acts?: Work['acts'],
): Work | null {
  const offered = stops.find(({ onCall }) => onCall)?.onCall?.acts.length ?? 0;
  if (acts?.some((act, i) => act >= offered || acts.indexOf(act) !== i)) return null;
  if (code.length !== 2 * stops.length || !/^(\d[yn])+$/.test(code)) return null;
  if (Object.keys(tries).some((index) => !stops.at(Number(index))?.goal)) return null;
  const guesses: Record<number, number> = {};
  const done: number[] = [];
  for (const [i, { question, task }] of stops.entries()) {
    const [number, isDone] = [Number(code[2 * i]), code[2 * i + 1] === 'y'];
    if (number > (question?.answers.length ?? 0) || (isDone && !task)) return null;
    if (number > 0) guesses[i] = number - 1;
    if (isDone) done.push(i);
  }
  return { guesses, done, tries, ...(acts && { acts }) };
}

/** The verdicts on all that was answered or tried, as far as the runs have given them. */
export function verdictsOn(
  { guesses, acts = [] }: Pick<Work, 'guesses' | 'acts'>,
  rights: Rights,
  judged: Readonly<Record<number, Judged>>,
): Verdicts {
  const verdicts: Record<number, boolean> = {};
  for (const [key, right] of Object.entries(rights)) {
    const index = Number(key);
    if (index in guesses) verdicts[index] = right.includes(guesses[index]);
    if (index === ENDING && acts.length > 0) verdicts[index] = acts.some((act) => right.includes(act));
  }
  for (const [index, { isMet }] of Object.entries(judged)) verdicts[Number(index)] = isMet;
  return verdicts;
}

/** The keys of the verdicts that a result claims otherwise. */
export function disputedKeys(verdicts: Verdicts, claims: Verdicts = {}): number[] {
  return Object.keys(verdicts)
    .map(Number)
    .filter((key) => key in claims && claims[key] !== verdicts[key]);
}

export const WHY_DISPUTED =
  'The points are those of today’s run. Another version of Faultline may have shown other figures, or the link was edited.';

/** A text on one line, without the characters that steer a terminal or turn the direction of writing. */
export function oneLine(text: string): string {
  return text.replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
}

const LATEST_SEC = 1e11;
export const MOST_ACTS = 20;

const written = v.strictObject({
  g: textOf(8),
  n: textOf(NAME_LENGTH),
  t: wholeBetween(0, LATEST_SEC),
  a: textOf(2 * GUIDE_LIMITS.stops),
  k: listOf(v.strictTuple([wholeBetween(0, GUIDE_LIMITS.stops), knobs]), GUIDE_LIMITS.stops, 'tries'),
  o: v.optional(listOf(wholeBetween(0, MOST_ACTS), MOST_ACTS, 'acts')),
  v: v.optional(
    listOf(
      v.strictTuple([wholeBetween(ENDING, GUIDE_LIMITS.stops), v.boolean()]),
      GUIDE_LIMITS.stops + 1,
      'verdicts',
    ),
  ),
  q: v.optional(v.unknown()),
});

/** The short form of a result: plain data for JSON. */
export function writeResult({
  mark,
  name,
  atSec,
  answers,
  tries,
  acts = [],
  claims,
  carried,
}: Result): object {
  const pairsOf = (values: object): unknown[] =>
    Object.entries(values).map(([index, value]: [string, unknown]) => [Number(index), value]);
  return {
    g: mark,
    n: name,
    t: atSec,
    a: answers,
    k: pairsOf(tries),
    ...(acts.length > 0 && { o: acts }),
    ...(claims && { v: pairsOf(claims) }),
    ...(carried !== undefined && { q: carried }),
  };
}

export function checkResult(content: unknown): Checked<Result> {
  const outlaw = outlawProblem(content, 'result');
  if (outlaw !== null) return { ok: false, problem: outlaw };
  const read = v.safeParse(written, content, { abortEarly: true });
  if (!read.success) return { ok: false, problem: describeIssue(read.issues[0], 'result') };
  const { g: mark, n, t: atSec, a: answers, k, o: acts, v: claims, q: carried } = read.output;
  const tries = Object.fromEntries(k);
  return {
    ok: true,
    value: {
      mark,
      name: oneLine(n),
      atSec,
      answers,
      tries,
      ...(acts && { acts }),
      ...(claims && { claims: Object.fromEntries(claims) }),
      ...(carried !== undefined && { carried }),
    },
  };
}

/** What follows `/r/`: `3.<packed>.e`. */
export function resultCode(result: Result): Promise<string> {
  return seal(RESULT_VERSION, writeResult(result));
}

/** Reads the packed part of a result. A problem is the end of a sentence. */
export async function readResult(code: Packed): Promise<Checked<Result>> {
  const content = await unseal(code, RESULT_VERSION);
  return content.ok ? checkResult(content.value) : content;
}

/** `2026-03-09 14:05`, in the time zone of this machine. */
export function dateWords(atSec: number): string {
  return new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'short' }).format(atSec * 1000);
}
