/** Opens the run behind a row of the table of variants. */
import { closeDialogsWithoutResuming } from '../../../state/dialogs';
import { offerLesson } from '../../../state/lesson/store';
import { controller } from '../../../state/run/controller';
import { notify } from '../../../state/run/store';
import { SEED_COUNT, specOf } from './plan';
import type { Row } from './table';
import type { OpenLab } from './user-run';

/** One undo step. The run is paused at the end of the window, so that the charts show what was measured. */
export async function openRow(state: OpenLab, { variant, run }: Row): Promise<void> {
  if (!run) return;
  closeDialogsWithoutResuming();
  if (controller.leaveReplay) await controller.leaveReplay();
  const spec = specOf(state, variant, run);
  const at = { branch: spec.log.current, us: run.untilUs, events: Number.MAX_SAFE_INTEGER };
  if (!(await controller.openUndoable(`open “${variant.title}”`, { spec, at, playing: false }))) return;
  offerLesson(null);
  notify(
    `Opened “${variant.title}” with seed ${run.seed}, one of the row’s ${SEED_COUNT} runs. Undo takes you back.`,
    'calm',
    undefined,
    'sweep',
  );
}
