/** The background jobs that compare the variants of a lab. */
import type { Input } from '../kernel/shared/input';
import type { LessonStepStart } from '../run/lesson/play';
import type { ComparedSystem, VariantResult, VariantRun } from '../run/sweep/variant-run';
import type { Play } from '../scenario/lab/lesson';

export interface VariantJobs {
  /** The inputs that a lesson step injects, with their times and nodes resolved. */
  lessonFault: {
    plan: ComparedSystem;
    job: { play: Play; press: LessonStepStart };
    result: readonly Input[];
  };
  /** One seed of one variant. A run that fails does not stop the others. */
  variantRun: { plan: ComparedSystem; job: VariantRun; result: VariantResult | { problem: string } };
}
