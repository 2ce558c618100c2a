/** Handles the route `#/<lab>/experiment/<id>`. */
import { startExperimentWithNotice } from '../../state/run/experiments';
import { notify, useLab } from '../../state/run/store';
import { WIDE_SCREEN } from '../../state/sheet';
import { pointAtExperiment } from './point-at';

/** Runs the experiment that a path names. Text after the id is ignored: a link may be pasted with punctuation. */
export async function openExperiment(path: string): Promise<void> {
  const id = /\/experiment\/([\w-]*)/.exec(path)?.[1] ?? '';
  const experiment = useLab.getState().lab?.experiments.find((one) => one.id === id);
  if (!experiment) {
    notify(`This lab has no experiment called “${id.slice(0, 60)}”. Its story lists them all.`, 'warn');
    return;
  }
  await startExperimentWithNotice(experiment);
  // On a narrow screen the story would cover the run.
  if (matchMedia(WIDE_SCREEN).matches) pointAtExperiment(id);
}
