/** The format of a backup file, and a parser that validates the whole file. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import { describeIssue, outlawProblem, shorten, type Whereabouts } from '../../../scenario/formats/checking';
import { jsonOf } from '../../../scenario/formats/file';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { timeSchema } from '../progress/answers';
import { progressSchema } from '../progress/file';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import { isValidEntry, entryKindOf } from './entries';

/** Version 2 adds talks. */
export const BACKUP_VERSION = 2;
export const MAX_BACKUP_MB = 50;
export const MAX_BACKUP_BYTES = MAX_BACKUP_MB * 1e6;

const objectSchema = v.custom<Fields>((fields) => fields === fieldsOf(fields), 'must be an object');
const runSchema = v.strictObject({ savedAtMs: timeSchema, changed: v.boolean(), moment: objectSchema });
const fileSchema = v.strictObject({
  faultline: v.literal('backup'),
  version: v.picklist([1, BACKUP_VERSION], `must be 1 or ${BACKUP_VERSION}`),
  savedAtMs: timeSchema,
  /** The `localStorage` entries, by key. */
  stored: objectSchema,
  progress: progressSchema,
  runs: v.array(runSchema, 'must be a list'),
});

export type Backup = v.InferOutput<typeof fileSchema>;
export type BackupRun = v.InferOutput<typeof runSchema>;

/** On failure, `problem` completes the sentence "<file> was not opened: …". */
export function readBackup(bytes: Uint8Array): Checked<Backup> {
  const reject = (problem: string): Checked<never> => ({ ok: false, problem });
  const json = jsonOf(bytes);
  if (!json.ok) return json;
  const { content, whereabouts: describeLocation } = json.value;
  const { version, progress } = fieldsOf(content);
  if (typeof version === 'number' && version > BACKUP_VERSION)
    return reject('a newer version of Faultline has saved it, so open it there.');
  const parsed = v.safeParse(fileSchema, content, { abortEarly: true });
  if (!parsed.success) return reject(describeIssue(parsed.issues[0], 'backup', describeLocation));
  const problem =
    outlawProblem({ progress }, 'backup', describeLocation) ??
    findInvalidEntry(parsed.output, describeLocation);
  return problem === null ? { ok: true, value: parsed.output } : reject(problem);
}

function findInvalidEntry({ stored, runs }: Backup, describeLocation: Whereabouts): string | null {
  for (const [name, fields] of Object.entries(stored)) {
    if (isValidEntry(name, fields)) continue;
    const says = `its entry “${shorten(name)}” is ${entryKindOf(name) ? 'damaged' : 'unknown'}`;
    return `${says}${describeLocation(['stored', name])}, so take another copy, or delete that entry.`;
  }
  const index = runs.findIndex(({ moment }) => !checkMoment(moment).ok);
  return index < 0
    ? null
    : `its run ${index + 1} is damaged${describeLocation(['runs', index])}, so take another copy, or delete that run.`;
}
