/** Experiments that start outside the story: by a command, or by the address `#/<lab>/experiment/<id>`. */
import type { Experiment } from '../../../scenario/types';
import { startExperiment } from '../../state/run/experiments';
import { notify, useLab } from '../../state/run/store';
import { WIDE } from '../../state/sheet';
import { pointAtExperiment } from './point-at';

/** Runs an experiment and shows a notice about it, because only the story shows that an experiment has begun. */
export async function announced(experiment: Experiment): Promise<void> {
  await startExperiment(experiment);
  if (useLab.getState().trial?.experiment !== experiment) return;
  const text = `${experiment.title}: under way, with a verdict at ${experiment.untilSec} s.`;
  notify(text, 'calm', undefined, experiment.id);
}

/** Runs the experiment that a path names. Other text of a sentence may follow its id. */
export async function openExperiment(path: string): Promise<void> {
  const id = /\/experiment\/([\w-]*)/.exec(path)?.[1] ?? '';
  const experiment = useLab.getState().lab?.experiments.find((one) => one.id === id);
  if (!experiment) {
    notify(`This lab has no experiment called “${id.slice(0, 60)}”. Its story lists them all.`, 'warn');
    return;
  }
  await announced(experiment);
  // On a narrow screen the story would cover the run.
  if (matchMedia(WIDE).matches) pointAtExperiment(id);
}
