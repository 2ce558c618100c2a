/** Runs a lab as the page does at the address of a variant. */
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import { buildModel } from '../scenario/model/build';
import type { Catalogue } from '../scenario/model/catalogue';
import type { Lesson } from '../scenario/lab/lesson';
import { releasedLessonOf } from '../scenario/lab/released-variants';
import { scopeOf, type SignalScope } from '../scenario/lab/signals';
import type { Lab } from '../scenario/lab/types';
import { findVariant } from '../scenario/lab/variant-id';
import {
  diagramOf,
  knobsOfVariant,
  needsId,
  omissionsOf,
  variantFigure,
  variantOf,
  type KnobReader,
  type Variant,
} from '../scenario/lab/variants';
import type { Subject } from './subject';
import { UsageError } from './usage-error';

export const VARIANT_NEEDS_LAB =
  'A variant needs the name of a lab: a scenario, a file or a link has its own settings.';

/** The lesson with a subject's variants. Their settings can change within a revision, so a name with one gets the released. */
export function lessonOfSubject({ released }: Subject, lab: Lab, today: Lesson | null): Lesson | null {
  return released ? releasedLessonOf(lab, today, released) : today;
}

/**
 * A lab with its variants, and with the settings of the one that `id` names.
 * @throws UsageError for an unknown id, and for an outage or a revision without variants
 */
export function withVariant(subject: Subject, lab: Lab, today: Lesson | null, id?: string): Subject {
  const lesson = lessonOfSubject(subject, lab, today);
  if (id === undefined) return { ...subject, lesson };
  if (!lesson) throw new UsageError(`${subject.name} has no variants.`);
  const found = findVariant(subject.name, lesson, id);
  if (!found.ok) throw new UsageError(found.problem);
  const knobs = knobsOfVariant(lesson, found.value);
  return { ...subject, lesson, variant: { lab, lesson, knobs, ...(needsId(found.value) && { id }) } };
}

/** The variant that the settings at the end of a run select. */
export function variantOfRun(
  catalogue: Catalogue,
  { lesson, variant }: Subject,
  plan: SweepPlan,
): Variant | undefined {
  return lesson ? variantOf(lesson, finalSettings(catalogue, plan), variant?.id) : undefined;
}

/** Whose requests the signals count. As in the page, further settings may turn one variant into another. */
export function scopeOfRun(
  catalogue: Catalogue,
  { variant, scope = {} }: Subject,
  plan: SweepPlan,
): SignalScope {
  if (!variant) return scope;
  const { lab, lesson, id } = variant;
  const valueOf = finalSettings(catalogue, plan);
  const figure = variantFigure(lesson, variantOf(lesson, valueOf, id));
  const unused = omissionsOf(lesson, valueOf, id).unused?.nodes;
  return { ...scopeOf(lab, diagramOf(lab, lesson, valueOf, id)?.cards, figure?.metric), unused };
}

/** The settings at the end of a run. */
export function finalSettings(
  catalogue: Catalogue,
  { scenario, knobs, inputs, untilUs }: Pick<SweepPlan, 'scenario' | 'knobs' | 'inputs' | 'untilUs'>,
): KnobReader {
  const { nodes } = buildModel(catalogue, scenario, knobs);
  const changes = inputs
    .filter(
      (input) => input.action === 'set' && input.atUs <= untilUs && (input.untilUs ?? Infinity) > untilUs,
    )
    .sort((a, b) => b.atUs - a.atUs);
  return (target) => {
    const [name, param] = target.split('.');
    const members = nodes.filter(({ id, group }) => id === name || group === name);
    if (param === 'present') return members.filter(({ present }) => present).length;
    return (
      changes.find((input) => input.target === target)?.args[0] ??
      members.at(0)?.params[param] ??
      knobs[target]
    );
  };
}
