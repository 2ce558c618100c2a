/** Edits to the code of an exercise. Each is saved immediately, unless the code came from a link. */
import { readCodeFile } from '../../../exercises/shared/code-file';
import { CODE_LAB, type Program } from '../../../scenario/system/types';
import { requestPersistence } from '../../state/storage/persistence';
import { loadAndRun } from '../../state/loading/on-demand';
import { notify } from '../../state/run/store';
import { isDraftUnstored, isSameCode, saveCode, saveReplacedCode, loadCode } from './drafts';
import { useExercise } from '../../state/exercise';

const NOTICE_TOPIC = 'code';
/** Larger files are not read: in any encoding, they exceed the size limit for a node's code. */
const MAX_FILE_BYTES = 1 << 21;

/** @param stored the draft that this edit replaces, if that is not the code on screen */
export function editProgram(change: Partial<Program>, stored?: Program): void {
  const { exercise, linked, program: before } = useExercise.getState();
  const { language, source } = { ...before, ...change };
  const program = isSameCode(before, { language, source }) ? before : { language, source };
  if (exercise && !linked) {
    if (saveCode(exercise.id, program, stored ?? before))
      notify('Another tab has changed this code. Its version is in the File menu.', 'warn');
    requestPersistence();
  }
  useExercise.setState({ program });
}

/** Replaces all of the code. The old one can be brought back, also after a reload. */
export function replaceCode(
  program: Program,
  noticeText: string,
  before = useExercise.getState().program,
): void {
  const { exercise, linked, visit } = useExercise.getState();
  if (exercise && !linked && !isSameCode(before, program)) saveReplacedCode(exercise.id, before);
  editProgram(program, before);
  const run = (): void => {
    if (useExercise.getState().visit === visit) replaceCode(before, 'The earlier code is back.');
  };
  notify(noticeText, 'calm', { title: 'Undo', run }, NOTICE_TOPIC);
}

export function adoptLinkedCode(): void {
  const { exercise, program } = useExercise.getState();
  if (!exercise) return;
  history.replaceState(null, '', `#/${CODE_LAB}${exercise.id}`);
  useExercise.setState({ linked: null });
  replaceCode(program, 'This code is now your draft.', loadCode(exercise.id) ?? program);
}

async function openCodeFile(file: File, noticeSuffix: string): Promise<void> {
  const bytes =
    file.size > MAX_FILE_BYTES
      ? 'is too large: a node may have 1 MB'
      : await file.arrayBuffer().catch(() => 'cannot be read');
  const read =
    typeof bytes === 'string'
      ? { ok: false as const, problem: `${file.name} ${bytes}.` }
      : readCodeFile(file.name, new Uint8Array(bytes));
  if (read.ok) replaceCode(read.value, `Opened ${file.name}.${noticeSuffix}`);
  else notify(read.problem, 'bad', undefined, NOTICE_TOPIC);
}

/** Recordings, scenarios and results open as on every page. Any other file is taken as code. */
export function openExerciseFiles(files: readonly File[]): void {
  const file = files.find(({ name }) => !/(?<!\.[jt]s)\.(json|mmd|mermaid|md|txt|eml)$/i.test(name));
  if (file)
    void openCodeFile(file, files.length > 1 ? ' A node is one file, so the others were left out.' : '');
  else
    void loadAndRun(
      'The code that opens files',
      () => import('../../features/commands/scenario-file'),
      ({ openFiles }) => openFiles(files),
      'The file could not be opened.',
    );
}

/**
 * Keeps the draft in sync between tabs, so that none overwrites another, and warns before closing with an unsaved
 * draft.
 * @returns a function that removes the listeners
 */
export function syncDraft(id: string): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const reloadDraft = (event: Event): void => {
    const { exercise, linked, program } = useExercise.getState();
    const storedCode = loadCode(id);
    if (exercise?.id !== id || linked || !storedCode || isSameCode(storedCode, program)) return;
    useExercise.setState({ program: storedCode });
    // Restoring a backup dispatches a synthetic event from this page, and shows its own notice.
    if (event.isTrusted) notify('Another tab has changed this code.', 'calm', undefined, NOTICE_TOPIC);
  };
  for (const type of ['storage', 'focus', 'pageshow']) window.addEventListener(type, reloadDraft, { signal });
  const warn = (event: Event): void => {
    if (isDraftUnstored(id)) event.preventDefault();
  };
  window.addEventListener('beforeunload', warn, { signal });
  return () => {
    listeners.abort();
  };
}
