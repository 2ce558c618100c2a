import { useGuide } from '../../state/guide';
import { withGuides } from '../guide/with-guides';
import { controller } from '../../state/run/controller';
import { startExperiment } from '../../state/run/experiments';
import { useLab } from '../../state/run/store';

/** Starts again from the beginning: a guide or an experiment with all its parts, any other run with the current knobs. */
export async function startOver(): Promise<void> {
  if (useGuide.getState().guide) return withGuides((code) => code.restartGuide());
  const { trial } = useLab.getState();
  await (trial ? startExperiment(trial.experiment) : controller.restart());
}
