/** Exports, imports and resets all of the user's progress, for backups and progress files. */
import * as v from 'valibot';
import { TITLES } from '../../../exercises/titles';
import { labEntries } from '../../../labs/index';
import type { Checked } from '../../../patterns/reading/checked';
import { describeIssue, idText, listOf, outlawProblem } from '../../../scenario/checking';
import { sizeProblem } from '../../../scenario/file';
import { readJson } from '../../../patterns/reading/json';
import { migrate } from '../../../scenario/migrate';
import { placeIn, readText } from '../../../patterns/reading/text';
import { notify } from '../../state/run/store';
import { fieldsOf, keysWithPrefix, saveFields, removeText, type Fields } from '../../state/storage/storage';
import {
  ANSWERS,
  answersOf,
  MARKS,
  markSchema,
  marksOf,
  roundOf,
  ROUNDS,
  roundSchema,
  timeSchema,
} from './answers';
import { DONE, doneLabs, exerciseTick, FORM, lastPlace, PLACE, reportChange } from './store';

const VERSION = 1;
const MOST_LABS = 500;
/** The topic of these notices. A new notice replaces the previous one with the same topic. */
const ABOUT = 'progress';

/** The schema of an object with arbitrary keys. `v.record` alone would also accept an array. */
const byName = <T extends v.GenericSchema>(name: v.GenericSchema<string>, value: T) =>
  v.pipe(
    v.unknown(),
    v.check((fields) => fields === fieldsOf(fields), 'must be an object'),
    v.record(name, value),
    v.check((fields) => Object.keys(fields).length <= MOST_LABS, `must have at most ${MOST_LABS} fields`),
  );

const placeSchema = v.strictObject({ lab: idText, atMs: timeSchema });
export const progressSchema = v.strictObject({
  done: v.optional(listOf(idText, MOST_LABS, 'labs'), []),
  place: v.nullish(placeSchema, null),
  answers: v.optional(byName(idText, byName(v.string(), v.string('must be a text'))), {}),
  marks: v.optional(byName(idText, byName(v.string(), markSchema)), {}),
  rounds: v.optional(byName(idText, roundSchema), {}),
});
const fileSchema = v.strictObject({
  $schema: v.optional(v.string()),
  faultline: v.literal('progress'),
  version: v.number(),
  ...progressSchema.entries,
});
type Progress = v.InferOutput<typeof progressSchema>;

/** All stored values whose keys have this prefix, keyed by the rest of the key. */
function stored<T>(start: string, read: (id: string) => T | null): Record<string, T> {
  const ids = keysWithPrefix(start).map((name) => name.slice(start.length));
  return Object.fromEntries(
    ids.sort().flatMap((id) => {
      const value = v.is(idText, id) ? read(id) : null;
      return value === null ? [] : [[id, value] as const];
    }),
  );
}

export function currentProgress(): Progress {
  const place = lastPlace();
  return {
    done: doneLabs().filter((id) => v.is(idText, id)),
    place: v.is(placeSchema, place) ? place : null,
    answers: stored(ANSWERS, (lab) => Object.fromEntries(answersOf(lab))),
    marks: stored(MARKS, (lab) => Object.fromEntries(marksOf(lab))),
    rounds: stored(ROUNDS, roundOf),
  };
}

/** `3 ticks, 1 mark and 2 typed answers` */
function countOf({ done, marks, answers }: Progress): string {
  const some = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`;
  const all = (byLab: Record<string, object>): number =>
    Object.values(byLab).flatMap((one) => Object.keys(one)).length;
  return `${some(new Set(done).size, 'tick')}, ${some(all(marks), 'interview mark')} and ${some(all(answers), 'typed answer')}`;
}

export function resetProgress(): void {
  for (const name of [DONE, PLACE, ...[ANSWERS, MARKS, ROUNDS].flatMap(keysWithPrefix)]) removeText(name);
  reportChange();
  notify('Your progress is deleted.', 'calm', undefined, ABOUT);
}

/** True if the file declares itself a progress file, even if it is otherwise invalid. */
export function isProgress(bytes: Uint8Array): boolean {
  const read = readText(bytes);
  return read.ok && /(?<!\\)"faultline"\s*:\s*"progress"/.test(read.value.text);
}

/** Parses and validates a progress file. An error is worded to follow "… was not loaded:". */
function readProgress(bytes: Uint8Array): Checked<Progress> {
  const refused = (problem: string): Checked<never> => ({ ok: false, problem });
  const read = readText(bytes);
  if (!read.ok) return refused(`${read.problem}.`);
  const { text, foreignAt } = read.value;
  if (foreignAt >= 0) return refused(`it is not UTF-8 (${placeIn(text, foreignAt)}): save it as UTF-8.`);
  const json = readJson(text);
  if (!json.ok) return refused(`it is not JSON (${json.problem}).`);
  const { value, placeOf } = json.value;
  const { faultline, version } = fieldsOf(value);
  if (faultline !== 'progress')
    return refused('it holds no progress. Choose a file that “Save all work” has made.');
  const whereabouts = (path: readonly PropertyKey[]): string => ` (${placeOf(path)})`;
  const problem = outlawProblem(value, 'progress', whereabouts);
  if (problem !== null) return refused(problem);
  const current = migrate(value, version, VERSION, {}, 'progress');
  if (!current.ok) return current;
  const parsed = v.safeParse(fileSchema, current.value, { abortEarly: true });
  return parsed.success
    ? { ok: true, value: parsed.output }
    : refused(describeIssue(parsed.issues[0], 'progress', whereabouts));
}

/**
 * The storage entries to write for an import. Completed labs and answers are merged. For marks, rounds and the last
 * visited lab, the later one wins.
 */
export function* mergedProgress({
  done,
  place,
  answers,
  marks,
  rounds,
}: Progress): Generator<[string, Fields]> {
  if (done.length > 0) yield [DONE, { labs: [...new Set([...doneLabs(), ...done])] }];
  if (place && place.atMs > (lastPlace()?.atMs ?? -1)) yield [PLACE, place];
  for (const [lab, more] of Object.entries(answers))
    yield [ANSWERS + lab, Object.fromEntries([...answersOf(lab, more)].filter(([, text]) => text !== ''))];
  for (const [lab, more] of Object.entries(marks))
    yield [MARKS + lab, Object.fromEntries(marksOf(lab, more))];
  for (const [id, round] of Object.entries(rounds))
    if (round.atMs > (roundOf(id)?.atMs ?? -1)) yield [ROUNDS + id, round];
}

/** Merges a progress file into this browser's progress, and shows a notice with the result or the error. */
export async function loadProgress(file: File): Promise<void> {
  const { name } = file;
  const tooLarge = sizeProblem(name, file.size);
  const read = tooLarge === null ? readProgress(new Uint8Array(await file.arrayBuffer())) : null;
  if (!read?.ok) {
    notify(tooLarge ?? `${name} was not loaded: ${read?.problem ?? ''}`, 'bad', undefined, ABOUT);
    return;
  }
  for (const [name, fields] of mergedProgress(read.value)) saveFields(name, FORM, fields);
  reportChange();
  const { done, answers, marks } = read.value;
  const foreign = [...done, ...Object.keys({ ...answers, ...marks })].find(
    (lab) => !labEntries.some(({ id }) => id === lab) && !TITLES.some(({ id }) => exerciseTick(id) === lab),
  );
  const more =
    foreign === undefined ? '' : ` This page has no lab “${foreign}”: its progress is kept, but not shown.`;
  notify(`Loaded ${name}: ${countOf(read.value)} were merged with yours.${more}`, 'calm', undefined, ABOUT);
}
