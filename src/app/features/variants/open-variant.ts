/** Opens a lab at the address of one of its variants: `#/rate-limiting/variant/leaky-bucket`. */
import type { Lesson } from '../../../scenario/lesson';
import type { Lab } from '../../../scenario/types';
import { knobsOfVariant, needsId, type Variant } from '../../../scenario/variants';
import { pathOf } from '../../state/address';
import { defaultStartOf, type RunStart } from '../../state/run/run-position';

/** The variant that the page's address names. */
export function variantInUrl(lesson: Lesson | null): Variant | undefined {
  const id = /^\/[\w-]+\/variant\/([\w-]*)/.exec(pathOf(location.hash))?.[1];
  return lesson?.variants?.list.find((one) => one.id === id);
}

export function startOfVariant(lab: Lab, lesson: Lesson, variant: Variant): RunStart {
  const start = defaultStartOf(lab, knobsOfVariant(lesson, variant));
  return {
    ...start,
    playing: true,
    spec: { ...start.spec, ...(needsId(variant) && { variant: variant.id }) },
  };
}
