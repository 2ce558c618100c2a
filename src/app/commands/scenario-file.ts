/** Opens a scenario, a recording or a guide in place of the run on screen. If this fails, the run stays. */
import { createLog } from '../../run/log';
import { placedInFile, readFile, sizeProblem } from '../../scenario/file';
import { labWith } from '../../scenario/fitted';
import type { Checked } from '../../scenario/schema';
import type { Scenario } from '../../scenario/types';
import { withGuides } from '../guide/with-guides';
import { isProgress, loadProgress } from '../progress/file';
import { controller } from '../run/controller';
import type { Placed } from '../run/place';
import { notify, useLab } from '../run/store';
import { openMoment } from '../share/open';
import { useShare } from '../share/state';

/** Opens a file in the current lab. If this fails, one sentence gives the reason. */
export async function openFile(file: File): Promise<void> {
  const { name } = file;
  const bytes = await bytesOf(file);
  if (bytes.ok && isProgress(bytes.value)) return loadProgress(file);
  const checked = bytes.ok ? readFile(name, bytes.value) : bytes;
  if (!bytes.ok || !checked.ok) {
    if (!checked.ok) notify(checked.problem, 'bad');
    return;
  }
  if ('guide' in checked.value) {
    const { guide } = checked.value;
    return withGuides((code) => code.openOwnGuide(guide, name));
  }
  const placed: Placed = (sentence, path) => placedInFile(bytes.value, sentence, path);
  const { scenario, moment } = checked.value;
  if (moment) await openMoment(moment, name, placed);
  else await openScenario(scenario, name, placed);
}

async function bytesOf(file: File): Promise<Checked<Uint8Array>> {
  const tooLarge = sizeProblem(file.name, file.size);
  if (tooLarge !== null) return { ok: false, problem: tooLarge };
  try {
    return { ok: true, value: new Uint8Array(await file.arrayBuffer()) };
  } catch {
    // The file is a folder or no longer exists.
    return { ok: false, problem: `${file.name} cannot be read.` };
  }
}

async function openScenario(scenario: Scenario, name: string, placed: Placed): Promise<void> {
  const { home } = useShare.getState();
  if (!home) return;
  const fitted = labWith(home.lab, scenario);
  const { invariants } = fitted;
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants, log: createLog() };
  // The worker reports an invalid scenario, and the previous run stays.
  if (!(await controller.openInstead(`open ${name}`, { spec, name, placed }))) return;
  useLab.setState({ lab: fitted, speed: scenario.pace });
  useShare.setState({ arrival: null });
  notify(`Opened ${name}: ${scenario.title}.`);
}
