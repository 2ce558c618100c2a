/** Reads the id of a variant that comes from outside: an address, a command or a file. */
import type { Checked } from '../../patterns/reading/checked';
import type { Lesson } from './lesson';
import { needsId, type Variant } from './variants';

/** The variant with an id, or a sentence with the known ids. */
export function findVariant(labId: string, lesson: Lesson | null, id: string): Checked<Variant> {
  const list = lesson?.variants?.list ?? [];
  const value = list.find((one) => one.id === id);
  if (value) return { ok: true, value };
  const known = list.map((one) => one.id).join(', ') || 'no variants';
  return {
    ok: false,
    problem: `The lab ${labId} has no variant called “${id.slice(0, 60)}”; it has ${known}.`,
  };
}

/** Why the field `variant` of a moment or a slide has no effect; null if it has one, or is absent. */
export function savedVariantProblem(
  { lab, variant }: { lab: string; variant?: string },
  lesson: Lesson | null,
): string | null {
  if (variant === undefined) return null;
  const found = findVariant(lab, lesson, variant);
  if (!found.ok) return found.problem;
  return needsId(found.value)
    ? null
    : `The field variant has no effect: in ${lab}, the settings select the variant.`;
}
