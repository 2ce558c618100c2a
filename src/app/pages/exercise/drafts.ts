/** Browser storage for an exercise: the draft, the code that was last replaced, and the runs that failed. */
import { starterOf, type Exercise } from '../../../exercises/list';
import type { Trial } from '../../../exercises/types';
import type { Program } from '../../../scenario/types';
import { parseInput } from '../../../scenario/read-input';
import { formatInput } from '../../../scenario/words';
import { otherNames } from '../../features/backup/others';
import {
  fieldsOf,
  isUnstored,
  loadFields,
  saveFields,
  type Fields,
  type StorageFormat,
} from '../../state/storage/storage';

const FORM: StorageFormat = { subject: 'code', version: 1, migrations: {} };
const FAILURES_KEPT = 5;

type Slot = 'draft' | 'replaced';
const nameOf = (id: string, slot: Slot | 'failures'): string => `faultline.code.${id}.${slot}`;

function programIn({ language, source }: Fields): Program | null {
  return typeof source === 'string' ? { language: language === 'ts' ? 'ts' : 'js', source } : null;
}

export function keptCode(id: string, slot: Slot = 'draft'): Program | null {
  return programIn(loadFields(nameOf(id, slot), FORM));
}

/** Other versions of the draft that came from restored backups, with the time of each backup. */
export function otherCode(id: string): { name: string; program: Program; savedAtMs: number }[] {
  return otherNames(nameOf(id, 'draft')).flatMap((name) => {
    const fields = loadFields(name, FORM);
    const program = programIn(fields);
    return program ? { name, program, savedAtMs: Number(fields.savedAtMs ?? 0) } : [];
  });
}

export function keepCode(id: string, program: Program, slot: Slot = 'draft'): void {
  saveFields(nameOf(id, slot), FORM, program);
}

export const isDraftUnstored = (id: string): boolean => isUnstored(nameOf(id, 'draft'));

export const isSameCode = (a: Program, b: Program): boolean =>
  a.source === b.source && a.language === b.language;

/** Some exercises begin with the learner's code of an earlier one. */
export function starterFor(exercise: Exercise): Program {
  const earlier = exercise.startsFrom && keptCode(exercise.startsFrom);
  return { language: earlier?.language ?? 'js', source: starterOf(exercise, earlier?.source) };
}

/** The stored failing runs, newest first. */
export function keptFailures(id: string): Trial[] {
  const { runs } = loadFields(nameOf(id, 'failures'), FORM);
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
export function keepFailure(id: string, trial: Trial): void {
  const runs = [trial, ...keptFailures(id).filter(({ seed }) => seed !== trial.seed)]
    .slice(0, FAILURES_KEPT)
    .map(({ seed, inputs }) => ({ seed, faults: inputs.map(formatInput) }));
  saveFields(nameOf(id, 'failures'), FORM, { runs });
}
