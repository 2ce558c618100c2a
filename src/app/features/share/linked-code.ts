/** Extracts the learner's program from an exercise URL, which holds either a shared moment or a submitted result. */
import { readCodeResult } from '../../../exercises/shared/result';
import type { Checked } from '../../../patterns/reading/checked';
import type { Moment } from '../../../scenario/formats/links/moment';
import { CODE_LAB, type Program } from '../../../scenario/system/types';
import { pathOf } from '../../state/address';
import { encodedMomentIn } from './link';
import { readLink } from './read-link';

export interface LinkedCode {
  program: Program;
  /** Null for a result. */
  moment: Moment | null;
  /** The name of whoever submitted the result; otherwise empty. */
  name: string;
}

/** Null when the URL contains no program. */
export async function linkedCode(fragment: string, exercise: string): Promise<Checked<LinkedCode> | null> {
  const encoded = encodedMomentIn(fragment, CODE_LAB + exercise);
  if (encoded !== null) {
    const read = await readLink(CODE_LAB + exercise, encoded);
    if (!read.ok) return read;
    const { program } = read.value;
    return program ? { ok: true, value: { program, moment: read.value, name: '' } } : null;
  }
  const [, version, packed = ''] = /^\/code\/\w+\/r\/(\d*)\.?([\w-]*)/.exec(pathOf(fragment)) ?? [];
  if (version === undefined) return null;
  const read = await readCodeResult({ version: Number(version), packed });
  return read.ok
    ? { ok: true, value: { program: read.value.program, name: read.value.name, moment: null } }
    : { ok: false, problem: `The result was not opened: ${read.problem}` };
}
