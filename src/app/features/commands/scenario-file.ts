/**
 * Detects the type of a dropped or picked file (scenario, recording, talk, guide, challenge, backup, Mermaid flowchart,
 * student results) and opens it. If this fails, the current run is kept.
 */
import { navigate } from 'wouter/use-hash-location';
import type { Checked } from '../../../patterns/reading/checked';
import {
  isChallenge,
  isTalk,
  placedInFile,
  readFile,
  readJsonFile,
  sizeProblem,
  type FileContent,
} from '../../../scenario/formats/file';
import { PACKED_CHARS } from '../../../scenario/formats/pack';
import { isRecording } from '../../../scenario/formats/recording';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { readText } from '../../../patterns/reading/text';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { isBackup, MARK_BYTES } from '../../../scenario/formats/backup-mark';
import { loadBackup } from '../backup/actions';
import { addFiles } from '../../state/class';
import { withGuides } from '../guide/with-guides';
import { loadAndRun } from '../../state/loading/on-demand';
import { openOwnFile, readInWorker } from '../open-system/file';
import { isProgressFile, loadProgress } from '../progress/file';
import type { ErrorLocator } from '../../state/run/run-position';
import { notify } from '../../state/run/store';
import { isKnownLab } from '../share/title';
import { goToLab } from '../share/go-to-lab';
import { momentLink } from '../share/link';
import { openMoment } from '../share/open';
import { useShare } from '../../state/share';
import { fieldsOf } from '../../state/storage/storage';
import { mermaidIn } from '../../../builder/mermaid/sign';
import { openFlowchart } from '../mermaid/with-mermaid';

/** Matches the `/r/<digit>` part of a link to a student's result, also when it is URL-encoded. */
const RESULT_LINK = /(\/|%2F)r(\/|%2F)\d/i;

/** Restores the backups among some files. @returns the other files */
async function restoreBackupsAmong(files: readonly File[]): Promise<File[]> {
  const others: File[] = [];
  for (const file of files) {
    const firstBytes = await file
      .slice(0, MARK_BYTES)
      .arrayBuffer()
      .catch(() => null);
    if (firstBytes && isBackup(new Uint8Array(firstBytes))) await loadBackup(file);
    else others.push(file);
  }
  return others;
}

/**
 * Opens dropped files: restores backups, adds student results to the class table, and opens anything else in its lab.
 */
export async function openFiles(dropped: readonly File[]): Promise<void> {
  const files = await restoreBackupsAmong(dropped);
  const [file] = files;
  const bytes = file && (await bytesOf(file));
  if (!file || !bytes) return;
  const parsed = bytes.ok ? readFile(file.name, bytes.value) : bytes;
  const isInLab = useShare.getState().hasArrived;
  if (
    (files.length > 1 || !(parsed.ok || (bytes.ok && hasNodes(bytes.value)))) &&
    (await containResults(files))
  ) {
    await addFiles(files);
    navigate('/class');
    return;
  }
  const open = async (): Promise<void> => {
    await openFile(file);
    if (files.length > 1) notify(`One file opens at a time, so only ${file.name} was taken.`, 'warn');
  };
  const lab = parsed.ok ? labOf(parsed.value) : OWN_LAB;
  if (isInLab || lab === OWN_LAB) await open();
  else if (isKnownLab(lab)) goToLab(lab, () => void open());
  else notify(`${file.name} was not opened: there is no lab called ${lab}.`, 'bad');
}

/** The lab that must be open first. `OWN_LAB` for a user-built system, an exercise or a talk, which open their own pages. */
function labOf(content: FileContent): string {
  if ('guide' in content) return content.guide.lab;
  const { moment } = content;
  return moment && !moment.scenario && !moment.program ? moment.lab : OWN_LAB;
}

/** Tells whether a file is meant as a scenario, or is a recording with one. */
function containsScenario(name: string, bytes: Uint8Array): boolean {
  const json = readJsonFile(name, bytes);
  if (!json.ok) return false;
  const { content } = json.value;
  return !isRecording(content) || (content.faultline === 'recording' && 'scenario' in content);
}

function holdsTalk(bytes: Uint8Array): boolean {
  const json = readJsonFile('', bytes);
  return json.ok && isTalk(json.value.content);
}

function hasNodes(bytes: Uint8Array): boolean {
  const json = readJsonFile('', bytes);
  return json.ok && 'nodes' in fieldsOf(json.value.content);
}

/**
 * Handles files dropped on the class page. All are treated as student results, except backups and a single scenario or talk.
 */
export async function openOnClassPage(files: readonly File[]): Promise<void> {
  const bytes = files.length === 1 && files[0] ? await bytesOf(files[0]) : null;
  if (bytes?.ok && (hasNodes(bytes.value) || holdsTalk(bytes.value))) await openFiles(files);
  else await addFiles(await restoreBackupsAmong(files));
}

/**
 * Handles files dropped on a challenge page: a scenario becomes the user's design, and anything else opens as usual.
 */
export async function openOnChallengePage(
  files: readonly File[],
  onDesign: (design: Scenario) => void,
): Promise<void> {
  const file = files.length === 1 ? files[0] : undefined;
  const bytes = file && (await bytesOf(file));
  if (!file || !bytes?.ok || !hasNodes(bytes.value)) return openFiles(files);
  const parsed = await readInWorker(file.name, bytes.value);
  if (!parsed.ok) notify(parsed.problem, 'bad', undefined, file.name);
  else if (!parsed.value.scenario) await openFiles(files);
  else {
    onDesign(parsed.value.scenario);
    notify(`${file.name} is now your design. Undo brings the old one back.`);
  }
}

async function containResults(files: readonly File[]): Promise<boolean> {
  for (const file of files) {
    const text = await file
      .slice(0, LIMITS.fileBytes)
      .arrayBuffer()
      .then(
        (bytes) => readText(new Uint8Array(bytes), { stream: true }),
        () => null,
      );
    if (file.name.endsWith('.eml') || (text?.ok && RESULT_LINK.test(text.value.replace(/[\s>=]/g, ''))))
      return true;
  }
  return false;
}

/** Opens a file in the current lab. If this fails, one sentence gives the reason. */
async function openFile(file: File): Promise<void> {
  const { name } = file;
  const bytes = await bytesOf(file);
  if (bytes.ok && isProgressFile(bytes.value)) return loadProgress(file);
  if (bytes.ok && isChallenge(bytes.value)) {
    await loadAndRun(
      'The challenges',
      () => import('../own-challenge/open'),
      ({ openChallengeFile }) => openChallengeFile(name, bytes.value),
      `${name} could not be opened.`,
    );
    return;
  }
  if (bytes.ok && containsScenario(name, bytes.value)) return openOwnFile(name, bytes.value);
  const flowchart = bytes.ok ? mermaidIn(bytes.value) : null;
  if (flowchart !== null) return openFlowchart(name, flowchart);
  const checked = bytes.ok ? readFile(name, bytes.value) : bytes;
  if (!bytes.ok || !checked.ok) {
    if (!checked.ok) notify(checked.problem, 'bad');
    return;
  }
  if ('talk' in checked.value) {
    const { talk } = checked.value;
    return loadAndRun(
      'The code for talks',
      () => import('../talk/open-file'),
      ({ openTalkFile }) => {
        openTalkFile(name, talk);
      },
      `${name} could not be opened.`,
    );
  }
  if ('guide' in checked.value) {
    const { guide } = checked.value;
    return withGuides((code) => code.openOwnGuide(guide, name));
  }
  const locateError: ErrorLocator = (sentence, path) => placedInFile(bytes.value, sentence, path);
  const { moment } = checked.value;
  // The exercise page reads its code from the URL, which limits the length.
  if (moment?.program && (await momentLink(moment, '')).length > PACKED_CHARS)
    notify(
      `${name} was not opened: its code is too long for the page, but “faultline run” repeats it.`,
      'bad',
    );
  else if (moment) await openMoment(moment, name, locateError);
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
