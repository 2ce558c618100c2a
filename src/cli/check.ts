import { loadLesson } from '../labs/lessons';
import { loadClaims } from '../labs/claims';
import { loadGuide } from '../labs/guides';
import { loadLab } from '../labs/index';
import { labIdOf, outageOf } from '../labs/outages/index';
import { noSuchLab } from '../library/subject';
import { judgeLesson } from '../run/lesson/judge';
import { judgeExperiment } from '../run/grading/experiment';
import { judgeOutage } from '../run/grading/outage';
import { builtIn, loadParts } from '../scenario/model/parts';
import { isFile } from './file';
import { checkSlides } from './slides/check';

/** The time at which the buttons of the lesson steps are pressed. */
const PRESS_SEC = 11;

/**
 * Runs every experiment and every lesson step of a lab, the facts of an outage, or the slides of a file. The exit code is
 * 1 when a claim did not hold.
 */
export async function checkLab(id: string, json: boolean): Promise<void> {
  const lab = await loadLab(labIdOf(id));
  if (!lab && isFile(id) && !/^outages\/[\w-]+$/.test(id)) return checkSlides(id, json);
  if (!lab) throw noSuchLab(id);
  await loadParts(lab.scenario, lab.invariants);
  const tell = (title: string, held: boolean, says: string): void => {
    if (!json) process.stdout.write(`${held ? 'held   ' : 'failed '} ${title}: ${says}\n`);
    if (!held) process.exitCode = 1;
  };
  const guide = outageOf(labIdOf(id)) && (await loadGuide(labIdOf(id), 'tour'));
  const facts = guide ? judgeOutage(builtIn, lab, guide) : [];
  for (const { title, held, says } of facts) tell(title, held, says);
  const claims = guide ? {} : await loadClaims(id);
  const experiments = lab.experiments.map((experiment) => {
    const { held, says } = judgeExperiment(builtIn, lab, experiment, claims);
    const seed = experiment.needsSeed === undefined ? '' : ` It needs its seed. ${experiment.needsSeed}`;
    tell(experiment.title, held, says + seed);
    return { id: experiment.id, title: experiment.title, held, says, needsSeed: experiment.needsSeed };
  });
  const own = await loadLesson(id);
  const lessonSteps = own
    ? judgeLesson(builtIn, lab, own, { seed: lab.scenario.seed, atSec: PRESS_SEC })
    : [];
  for (const { id: lessonStep, button, held, says } of lessonSteps)
    tell(`${lessonStep}, “${button}”`, held, says);
  if (json)
    process.stdout.write(
      `${JSON.stringify({ lab: id, experiments: [...facts, ...experiments], beats: lessonSteps }, null, 2)}\n`,
    );
}
