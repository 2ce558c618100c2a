/** The background jobs of the comparison of a lab's variants. */
import { RunStopped } from '../kernel/stopped';
import { playLessonRun } from '../run/lesson/play';
import { measureVariant } from '../run/sweep/variant-run';
import { ScenarioProblem } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';
import { LONG_SLICE_MS } from './slices';

export const lessonFault: JobFactory<'lessonFault'> =
  (system) =>
  ({ play, press }) =>
    playLessonRun(builtIn, system, play, press).session.branch.inputs;

export const variantRun: JobFactory<'variantRun'> = (system, options) => async (run) => {
  try {
    return await runInSlices(measureVariant(builtIn, system, run), options, LONG_SLICE_MS);
  } catch (error) {
    if (error instanceof ScenarioProblem || error instanceof RunStopped) return { problem: error.message };
    throw error;
  }
};
