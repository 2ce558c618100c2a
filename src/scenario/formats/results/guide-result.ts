/** What a visitor has answered in a guide, as the end of a link. It holds no verdict: the run gives that. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import type { KnobValues } from '../../model/build';
import { describeIssue, listOf, outlawProblem, textOf, wholeBetween } from '../checking';
import { isOutage, type Guide } from '../guides/guide';
import { GUIDE_LIMITS, type OwnGuide } from '../guides/guide-file';
import { knobs } from '../links/moment';
import { migrateTry } from '../migrations/stored-runs';
import { pack, unpack } from '../pack';
import { digitsOf, FIRST_HASHED_ENGINE, guideRevision } from '../revision';

/** Results of version 1 are the answers alone, and do not name their version. */
export const RESULT_VERSION = 2;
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

function sorted(data: unknown): unknown {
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

/** A text on one line, without the characters that steer a terminal or turn the direction of writing. */
export function oneLine(text: string): string {
  return text.replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
}

const LATEST_SEC = 1e11;
const MOST_ACTS = 20;

const written = v.strictObject({
  g: textOf(8),
  n: textOf(NAME_LENGTH),
  t: wholeBetween(0, LATEST_SEC),
  a: textOf(2 * GUIDE_LIMITS.stops),
  k: listOf(v.strictTuple([wholeBetween(0, GUIDE_LIMITS.stops), knobs]), GUIDE_LIMITS.stops, 'tries'),
  o: v.optional(listOf(wholeBetween(0, MOST_ACTS), MOST_ACTS, 'acts')),
});

/** The short form of a result: plain data for JSON. */
export function writeResult({ mark, name, atSec, answers, tries, acts = [] }: Result): object {
  const k = Object.entries(tries).map(([index, turned]) => [Number(index), turned]);
  return { g: mark, n: name, t: atSec, a: answers, k, ...(acts.length > 0 && { o: acts }) };
}

export function checkResult(content: unknown): Checked<Result> {
  const outlaw = outlawProblem(content, 'result');
  if (outlaw !== null) return { ok: false, problem: outlaw };
  const read = v.safeParse(written, content, { abortEarly: true });
  if (!read.success) return { ok: false, problem: describeIssue(read.issues[0], 'result') };
  const { g: mark, n, t: atSec, a: answers, k, o: acts } = read.output;
  const tries = Object.fromEntries(k);
  return { ok: true, value: { mark, name: oneLine(n), atSec, answers, tries, ...(acts && { acts }) } };
}

const CHECK_DIGITS = 8;

/** What follows `/r/`: `2.<packed>.e`. Digits before the JSON show whether a character has changed on the way. */
export async function resultCode(result: Result): Promise<string> {
  const json = JSON.stringify(writeResult(result));
  return `${RESULT_VERSION}.${await pack(digitsOf(json) + json)}.e`;
}

/** Reads the packed part of a result. A problem is the end of a sentence. */
export async function readResult(version: number, packed: string): Promise<Checked<Result>> {
  if (version > RESULT_VERSION) return { ok: false, problem: 'a newer version of Faultline has made it.' };
  const text = await unpack(packed);
  const json = text.ok ? text.value.slice(CHECK_DIGITS) : '';
  try {
    if (text.ok && text.value.startsWith(digitsOf(json))) return checkResult(JSON.parse(json));
  } catch {
    // The digits are right, but no page has written them.
  }
  return { ok: false, problem: 'it is cut off or damaged.' };
}

/** `2026-03-09 14:05`, in the time zone of this machine. */
export function dateWords(atSec: number): string {
  return new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'short' }).format(atSec * 1000);
}
