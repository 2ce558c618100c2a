/** The result of an exercise. It holds the code and no verdict: whoever reads it checks it again. */
import * as v from 'valibot';
import type { Checked } from '../../patterns/reading/checked';
import { textOf, wholeBetween } from '../../scenario/formats/checking';
import { NAME_LENGTH, oneLine, RESULT_VERSION } from '../../scenario/formats/results/guide-result';
import type { Packed } from '../../scenario/formats/results/result-links';
import { ENGINE_REVISION } from '../../scenario/formats/revision';
import { programForm } from '../../scenario/formats/scenarios/schema';
import { DAMAGED, seal, unseal } from '../../scenario/formats/seal';
import { CODE_LAB } from '../../scenario/system/types';
import type { CheckPlan } from './types';

export interface CodeResult extends CheckPlan {
  name: string;
  atSec: number;
  /** Another engine revision checked it for its student. */
  mayDiffer?: boolean;
}

export async function codeResultPath({ exercise, program, name, atSec }: CodeResult): Promise<string> {
  const content = {
    x: exercise,
    n: name,
    t: atSec,
    e: ENGINE_REVISION,
    o: [program.language, program.source],
  };
  return `/${CODE_LAB}${exercise}/r/${await seal(RESULT_VERSION, content)}`;
}

const written = v.strictObject({
  x: textOf(40),
  n: textOf(NAME_LENGTH),
  t: wholeBetween(0, 1e11),
  // Version 2 has none.
  e: v.optional(v.number()),
  o: v.strictTuple([programForm.entries.language, programForm.entries.source]),
});

export async function readCodeResult(code: Packed): Promise<Checked<CodeResult>> {
  const content = await unseal(code, RESULT_VERSION);
  if (!content.ok) return content;
  if (!v.is(written, content.value)) return DAMAGED;
  const { x: exercise, n, t: atSec, e: engine, o } = content.value;
  return {
    ok: true,
    value: {
      exercise,
      name: oneLine(n),
      atSec,
      program: { language: o[0], source: o[1] },
      mayDiffer: engine !== ENGINE_REVISION,
    },
  };
}
