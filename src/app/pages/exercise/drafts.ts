/** Browser storage for an exercise: the draft, the code that was last replaced, and the runs that failed. */
import { starterOf, type Exercise } from '../../../exercises/shared/list';
import type { Trial } from '../../../exercises/shared/types';
import type { Program } from '../../../scenario/system/types';
import { parseInput } from '../../../scenario/text/read-input';
import { formatInput } from '../../../scenario/text/words';
import {
  fieldsOf,
  isUnstored,
  loadFields,
  saveFields,
  type Fields,
  type StorageFormat,
} from '../../state/storage/storage';
import { otherVersionKeys, saveVersion } from '../../state/storage/versions';

const STORAGE_FORMAT: StorageFormat = { subject: 'code', version: 1, migrations: {} };
const MAX_SAVED_FAILURES = 5;

/** `draft` is the learner's code. `replaced` is the code that a file, a link or the starter has overwritten. */
type Slot = 'draft' | 'replaced';
const storageKeyOf = (id: string, slot: Slot | 'failures'): string => `faultline.code.${id}.${slot}`;

function programIn({ language, source }: Fields): Program | null {
  return typeof source === 'string' ? { language: language === 'ts' ? 'ts' : 'js', source } : null;
}

export function loadCode(id: string, slot: Slot = 'draft'): Program | null {
  return programIn(loadFields(storageKeyOf(id, slot), STORAGE_FORMAT));
}

/** Other versions of the draft that came from backups or other tabs. */
export function loadOtherVersions(id: string): { name: string; program: Program; savedAtMs: number }[] {
  return otherVersionKeys(storageKeyOf(id, 'draft')).flatMap((name) => {
    const fields = loadFields(name, STORAGE_FORMAT);
    const program = programIn(fields);
    return program ? { name, program, savedAtMs: Number(fields.savedAtMs ?? 0) } : [];
  });
}

/**
 * @param before the code that the user has edited. Any other stored draft stays, as another version
 * @returns whether there was such a draft
 */
export function saveCode(id: string, program: Program, before: Program): boolean {
  const fields = { ...program, savedAtMs: Date.now() };
  return saveVersion(storageKeyOf(id, 'draft'), STORAGE_FORMAT, fields, (stored) => {
    const code = programIn(stored);
    return code !== null && (isSameCode(code, before) || isSameCode(code, program));
  });
}

export function saveReplacedCode(id: string, program: Program): void {
  saveFields(storageKeyOf(id, 'replaced'), STORAGE_FORMAT, { ...program, savedAtMs: Date.now() });
}

export const isDraftUnstored = (id: string): boolean => isUnstored(storageKeyOf(id, 'draft'));

export const isSameCode = (a: Program, b: Program): boolean =>
  a.source === b.source && a.language === b.language;

/** Some exercises begin with the learner's code of an earlier one. */
export function starterFor(exercise: Exercise): Program {
  const earlier = exercise.startsFrom && loadCode(exercise.startsFrom);
  return { language: earlier?.language ?? 'js', source: starterOf(exercise, earlier?.source) };
}

/** The stored failing runs, newest first. */
export function loadFailures(id: string): Trial[] {
  const { runs } = loadFields(storageKeyOf(id, 'failures'), STORAGE_FORMAT);
  return (Array.isArray(runs) ? runs : []).flatMap((run) => {
    const { seed, faults } = fieldsOf(run);
    if (!Number.isSafeInteger(seed) || !Array.isArray(faults)) return [];
    const inputs = faults
      .map((text, i) => parseInput(String(text), `i${i + 1}`))
      .flatMap((read) => (read.ok ? read.value : []));
    return inputs.length === faults.length ? { seed: Number(seed), inputs } : [];
  });
}

/** Stores a failing run, replacing any earlier one with the same seed. */
export function saveFailure(id: string, trial: Trial): void {
  const runs = [trial, ...loadFailures(id).filter(({ seed }) => seed !== trial.seed)]
    .slice(0, MAX_SAVED_FAILURES)
    .map(({ seed, inputs }) => ({ seed, faults: inputs.map(formatInput) }));
  saveFields(storageKeyOf(id, 'failures'), STORAGE_FORMAT, { runs });
}
