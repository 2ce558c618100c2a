/** The *Start over* action. */
import { useGuide } from '../../state/guide';
import { withGuides } from '../guide/with-guides';
import { controller } from '../../state/run/controller';
import { startExperiment } from '../../state/run/experiments';
import { useLab } from '../../state/run/store';

/** Restarts the current guide or experiment from its beginning, or else the run with its current knobs. */
export async function startOver(): Promise<void> {
  if (useGuide.getState().guide) return withGuides((code) => code.restartGuide());
  const { trial } = useLab.getState();
  await (trial ? startExperiment(trial.experiment) : controller.restart());
}
