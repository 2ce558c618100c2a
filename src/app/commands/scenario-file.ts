/** Opens a scenario, a recording or a guide in place of the run on screen. If this fails, the run stays. */
import { navigate } from 'wouter/use-hash-location';
import { labEntries } from '../../labs/index';
import type { Checked } from '../../patterns/reading/checked';
import { createLog } from '../../run/history/log';
import { placedInFile, readFile, sizeProblem } from '../../scenario/file';
import { labWith } from '../../scenario/fitted';
import { LIMITS } from '../../scenario/schema';
import { readText } from '../../patterns/reading/text';
import type { Scenario } from '../../scenario/types';
import { addFiles } from '../guide/class/store';
import { withGuides } from '../guide/with-guides';
import { isProgress, loadProgress } from '../progress/file';
import { controller } from '../run/controller';
import type { Placed } from '../run/place';
import { notify, useLab } from '../run/store';
import { goToLab } from '../share/go-to-lab';
import { openMoment } from '../share/open';
import { useShare } from '../share/state';

/** The end of a link to a result, also when it is escaped. */
const RESULT = /(\/|%2F)r(\/|%2F)\d/i;
/** A scenario from the gallery opens in the page of this lab. */
const HOST_LAB = 'load-balancing';

/** Opens dropped files: results in the table of a class, and anything else in its lab. */
export async function openFiles(files: readonly File[]): Promise<void> {
  const [file] = files;
  const bytes = file && (await bytesOf(file));
  if (!file || !bytes) return;
  const read = bytes.ok ? readFile(file.name, bytes.value) : bytes;
  const isInLab = useShare.getState().hasArrived;
  if ((files.length > 1 || !read.ok) && (await haveResults(files))) {
    addFiles(files);
    navigate('/class');
    return;
  }
  const open = async (): Promise<void> => {
    await openFile(file);
    if (files.length > 1) notify(`One file opens at a time, so only ${file.name} was taken.`, 'warn');
  };
  const lab =
    read.ok && ('guide' in read.value ? read.value.guide.lab : (read.value.moment?.lab ?? HOST_LAB));
  if (isInLab || lab === false) await open();
  else if (labEntries.some(({ id }) => id === lab)) goToLab(lab, () => void open());
  else notify(`${file.name} was not opened: there is no lab called ${lab}.`, 'bad');
}

async function haveResults(files: readonly File[]): Promise<boolean> {
  for (const file of files) {
    const text = await file
      .slice(0, LIMITS.fileBytes)
      .arrayBuffer()
      .then(
        (bytes) => readText(new Uint8Array(bytes)),
        () => null,
      );
    if (file.name.endsWith('.eml') || (text?.ok && RESULT.test(text.value.text.replace(/[\s>=]/g, ''))))
      return true;
  }
  return false;
}

/** Opens a file in the current lab. If this fails, one sentence gives the reason. */
async function openFile(file: File): Promise<void> {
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
