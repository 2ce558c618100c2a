/** Exports, imports and resets all of the user's progress, for backups and progress files. */
import * as v from 'valibot';
import { TITLES } from '../../../exercises/shared/titles';
import { labEntries } from '../../../labs/index';
import type { Checked } from '../../../patterns/reading/checked';
import { describeIssue, idText, listOf, outlawProblem } from '../../../scenario/formats/checking';
import { sizeProblem } from '../../../scenario/formats/file';
import { readJson } from '../../../patterns/reading/json';
import { migrate } from '../../../scenario/formats/migrate';
import { readText } from '../../../patterns/reading/text';
import { notify } from '../../state/run/store';
import {
  canReadStorage,
  fieldsOf,
  keysWithPrefix,
  notDeletedMessage,
  readText as readStoredText,
  saveFields,
  removeText,
  type Fields,
} from '../../state/storage/storage';
import {
  ANSWERS_PREFIX,
  answersOf,
  CONTRASTS_ID,
  MARKS_PREFIX,
  markSchema,
  marksOf,
  portableRoundOf,
  ROUNDS_PREFIX,
  roundSchema,
  timeSchema,
} from './answers';
import {
  DONE_KEY,
  doneLabs,
  exerciseProgressId,
  PROGRESS_FORMAT,
  lastVisit,
  LAST_VISIT_KEY,
  reportChange,
} from './store';

const VERSION = 1;
const MAX_LABS = 500;
/** The topic of these notices. A new notice replaces the previous one with the same topic. */
const NOTICE_TOPIC = 'progress';

/** The schema of an object with arbitrary keys. `v.record` alone would also accept an array. */
const recordSchema = <T extends v.GenericSchema>(name: v.GenericSchema<string>, value: T) =>
  v.pipe(
    v.unknown(),
    v.check((fields) => fields === fieldsOf(fields), 'must be an object'),
    v.record(name, value),
    v.check((fields) => Object.keys(fields).length <= MAX_LABS, `must have at most ${MAX_LABS} fields`),
  );

const lastVisitSchema = v.strictObject({ lab: idText, atMs: timeSchema });
export const progressSchema = v.strictObject({
  /** The ids of the completed labs. */
  done: v.optional(listOf(idText, MAX_LABS, 'labs'), []),
  /** The lab that was visited last. */
  place: v.nullish(lastVisitSchema, null),
  /** Typed interview answers, by lab and question. */
  answers: v.optional(recordSchema(idText, recordSchema(v.string(), v.string('must be a text'))), {}),
  /** Self-assessments, by lab and question. */
  marks: v.optional(recordSchema(idText, recordSchema(v.string(), markSchema)), {}),
  /** Interview practice sessions, by their id. */
  rounds: v.optional(recordSchema(idText, roundSchema), {}),
});
const fileSchema = v.strictObject({
  $schema: v.optional(v.string()),
  faultline: v.literal('progress'),
  version: v.number(),
  ...progressSchema.entries,
});
type Progress = v.InferOutput<typeof progressSchema>;

/** All stored values whose keys have this prefix, keyed by the rest of the key. */
function readByPrefix<T>(prefix: string, read: (id: string) => T | null): Record<string, T> {
  const ids = keysWithPrefix(prefix).map((name) => name.slice(prefix.length));
  return Object.fromEntries(
    ids.sort().flatMap((id) => {
      const value = v.is(idText, id) ? read(id) : null;
      return value === null ? [] : [[id, value] as const];
    }),
  );
}

export function currentProgress(): Progress {
  const visit = lastVisit();
  return {
    done: doneLabs().filter((id) => v.is(idText, id)),
    place: v.is(lastVisitSchema, visit) ? visit : null,
    answers: readByPrefix(ANSWERS_PREFIX, (lab) => Object.fromEntries(answersOf(lab))),
    marks: readByPrefix(MARKS_PREFIX, (lab) => Object.fromEntries(marksOf(lab))),
    rounds: readByPrefix(ROUNDS_PREFIX, portableRoundOf),
  };
}

/** `3 ticks, 1 mark and 2 typed answers` */
function describeCounts({ done, marks, answers }: Progress): string {
  const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
  const countEntries = (byLab: Record<string, object>): number =>
    Object.values(byLab).flatMap((one) => Object.keys(one)).length;
  return `${pluralize(new Set(done).size, 'tick')}, ${pluralize(countEntries(marks), 'interview mark')} and ${pluralize(countEntries(answers), 'typed answer')}`;
}

export function resetProgress(): void {
  const names = [
    DONE_KEY,
    LAST_VISIT_KEY,
    ...[ANSWERS_PREFIX, MARKS_PREFIX, ROUNDS_PREFIX].flatMap(keysWithPrefix),
  ];
  for (const name of names) removeText(name);
  const isGone = canReadStorage() && names.every((name) => readStoredText(name) === null);
  reportChange();
  if (isGone) notify('Your progress is deleted.', 'calm', undefined, NOTICE_TOPIC);
  else notify(notDeletedMessage('your progress'), 'bad', undefined, NOTICE_TOPIC);
}

/** True if the file declares itself a progress file, even if it is otherwise invalid. */
export function isProgressFile(bytes: Uint8Array): boolean {
  const read = readText(bytes);
  return read.ok && /(?<!\\)"faultline"\s*:\s*"progress"/.test(read.value);
}

/** Parses and validates a progress file. An error is worded to follow "… was not loaded:". */
function readProgress(bytes: Uint8Array): Checked<Progress> {
  const failure = (problem: string): Checked<never> => ({ ok: false, problem });
  const read = readText(bytes);
  if (!read.ok) return failure(`${read.problem}.`);
  const json = readJson(read.value);
  if (!json.ok) return failure(`it is not JSON (${json.problem}).`);
  const { value, placeOf } = json.value;
  const { faultline, version } = fieldsOf(value);
  if (faultline !== 'progress')
    return failure('it holds no progress. Choose a file that “Save all work” has made.');
  const locate = (path: readonly PropertyKey[]): string => ` (${placeOf(path)})`;
  const problem = outlawProblem(value, 'progress', locate);
  if (problem !== null) return failure(problem);
  const current = migrate(value, version, VERSION, {}, 'progress');
  if (!current.ok) return current;
  const parsed = v.safeParse(fileSchema, current.value, { abortEarly: true });
  return parsed.success
    ? { ok: true, value: parsed.output }
    : failure(describeIssue(parsed.issues[0], 'progress', locate));
}

/**
 * The storage entries to write for an import. Completed labs and answers are merged. For marks, rounds and the last
 * visited lab, the later one wins.
 */
export function* mergedProgress({
  done,
  place: visit,
  answers,
  marks,
  rounds,
}: Progress): Generator<[string, Fields]> {
  if (done.length > 0) yield [DONE_KEY, { labs: [...new Set([...doneLabs(), ...done])] }];
  if (visit && visit.atMs > (lastVisit()?.atMs ?? -1)) yield [LAST_VISIT_KEY, visit];
  for (const [lab, imported] of Object.entries(answers))
    yield [
      ANSWERS_PREFIX + lab,
      Object.fromEntries([...answersOf(lab, imported)].filter(([, text]) => text !== '')),
    ];
  for (const [lab, imported] of Object.entries(marks))
    yield [MARKS_PREFIX + lab, Object.fromEntries(marksOf(lab, imported))];
  for (const [id, round] of Object.entries(rounds))
    if (round.atMs > (portableRoundOf(id)?.atMs ?? -1)) yield [ROUNDS_PREFIX + id, round];
}

/** Merges a progress file into this browser's progress, and shows a notice with the result or the error. */
export async function loadProgress(file: File): Promise<void> {
  const { name } = file;
  const tooLarge = sizeProblem(name, file.size);
  const read = tooLarge === null ? readProgress(new Uint8Array(await file.arrayBuffer())) : null;
  if (!read?.ok) {
    notify(tooLarge ?? `${name} was not loaded: ${read?.problem ?? ''}`, 'bad', undefined, NOTICE_TOPIC);
    return;
  }
  for (const [name, fields] of mergedProgress(read.value)) saveFields(name, PROGRESS_FORMAT, fields);
  reportChange();
  const { done, answers, marks } = read.value;
  const unknownLab = [...done, ...Object.keys({ ...answers, ...marks })].find(
    (lab) =>
      lab !== CONTRASTS_ID &&
      !labEntries.some(({ id }) => id === lab) &&
      !TITLES.some(({ id }) => exerciseProgressId(id) === lab),
  );
  const unknownLabNote =
    unknownLab === undefined
      ? ''
      : ` This page has no lab “${unknownLab}”: its progress is kept, but not shown.`;
  notify(
    `Loaded ${name}: ${describeCounts(read.value)} were merged with yours.${unknownLabNote}`,
    'calm',
    undefined,
    NOTICE_TOPIC,
  );
}
