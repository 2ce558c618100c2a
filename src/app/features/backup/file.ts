/** The format of a backup file, and its reader. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import { describeIssue, outlawProblem, shorten } from '../../../scenario/formats/checking';
import { jsonOf } from '../../../scenario/formats/file';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import { timeSchema } from '../progress/answers';
import { progressSchema } from '../progress/file';
import { entryKindOf, isValidEntry } from './entries';
import { keepValidParts, type Path } from './valid-parts';

/** Version 2 adds talks, and version 3 the texts of forms and the SLOs of labs. */
export const BACKUP_VERSION = 3;
export const MAX_BACKUP_MB = 50;
export const MAX_BACKUP_BYTES = MAX_BACKUP_MB * 1e6;
const MAX_NAMED_PARTS = 5;

const headerSchema = v.object({
  faultline: v.literal('backup'),
  version: v.picklist([1, 2, BACKUP_VERSION], `must be from 1 to ${BACKUP_VERSION}`),
});
const runSchema = v.strictObject({
  savedAtMs: timeSchema,
  changed: v.boolean(),
  moment: v.custom<Fields>((moment) => checkMoment(moment).ok),
});
const contentSchema = v.strictObject({
  savedAtMs: v.optional(timeSchema, Date.now),
  /** The `localStorage` entries, by key. */
  stored: v.optional(
    v.custom<Fields>(
      (stored) =>
        stored === fieldsOf(stored) &&
        Object.entries(fieldsOf(stored)).every(([name, fields]) => isValidEntry(name, fields)),
    ),
    {},
  ),
  progress: v.optional(progressSchema, {}),
  runs: v.optional(v.array(runSchema), []),
});

export type Backup = v.InferOutput<typeof contentSchema>;
export type BackupRun = v.InferOutput<typeof runSchema>;

function isValidContent(content: unknown): boolean {
  // Entries and runs are searched for forbidden values by their own checks.
  return (
    outlawProblem({ ...fieldsOf(content), stored: null, runs: null }, 'backup') === null &&
    v.is(contentSchema, content)
  );
}

/** Saving and restoring use this same check, so the page restores every part of a file that it has saved. */
export function validContent(content: Fields): { backup: Backup; damaged: Path[] } {
  const { value = {}, damaged } = keepValidParts(content, isValidContent);
  return { backup: v.parse(contentSchema, value), damaged };
}

/** Names the first few parts, and counts the others. */
export function describeParts(paths: readonly Path[], describe: (path: Path) => string): string {
  const named = paths.slice(0, MAX_NAMED_PARTS).map(describe);
  const moreCount = paths.length - named.length;
  return new Intl.ListFormat('en-GB').format(moreCount > 0 ? [...named, `${moreCount} more`] : named);
}

/** `the system “Shop”`, `run 3`, or the key of an entry without a title. */
export function describePart(content: Fields, [field, key, ...inside]: Path): string {
  if (field === 'runs' && typeof key === 'number') return `run ${key + 1}`;
  const quoted = (parts: readonly unknown[]): string => `“${shorten(parts.join('.'))}”`;
  if (field !== 'stored' || typeof key !== 'string') return quoted([field, key ?? [], inside].flat());
  const entry = fieldsOf(fieldsOf(content.stored)[key]);
  const { title } = fieldsOf(entry.scenario ?? entry.talk ?? entry);
  const category = entryKindOf(key)?.category;
  return category && typeof title === 'string' && title !== ''
    ? `the ${category} ${quoted([title])}`
    : quoted([key, ...inside]);
}

/**
 * On failure, `problem` completes the sentence "<file> was not opened: …".
 * @returns the valid parts, and a sentence that names the others, if there are any
 */
export function readBackup(bytes: Uint8Array): Checked<{ backup: Backup; notes: string[] }> {
  const json = jsonOf(bytes);
  if (!json.ok) return json;
  const { content: file, whereabouts } = json.value;
  const { faultline, version, ...content } = fieldsOf(file);
  if (typeof version === 'number' && version > BACKUP_VERSION)
    return { ok: false, problem: 'a newer version of Faultline has saved it, so open it there.' };
  const header = v.safeParse(headerSchema, { faultline, version }, { abortEarly: true });
  if (!header.success) return { ok: false, problem: describeIssue(header.issues[0], 'backup', whereabouts) };
  const { backup, damaged } = validContent(content);
  const parts = describeParts(damaged, (path) => describePart(content, path) + whereabouts(path));
  const notes =
    damaged.length > 0
      ? [`Skipped as damaged or unknown: ${parts}. Another copy of the file may be intact.`]
      : [];
  return { ok: true, value: { backup, notes } };
}
