/** Keeps how far the visitor has come in the last guides, so that a reload loses no answer. */
import type { Guide } from '../../../scenario/guide';
import { checkResult, readWork, workCode, writeResult, type Work } from '../../../scenario/guide-result';
import { displayModeOf } from '../../state/address';
import {
  fieldsOf,
  watchStorage,
  loadFields,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';
import { useGuide } from '../../state/guide';

const NAME = 'faultline.guides';
const FORM: StorageFormat = { subject: 'progress in guides', version: 1, migrations: {} };
const WALKS_KEPT = 20;

function stored(): { name: string; walks: unknown[] } {
  const { name, walks } = loadFields(NAME, FORM);
  return { name: typeof name === 'string' ? name : '', walks: Array.isArray(walks) ? walks : [] };
}

/** The name under which the visitor has last made a result. */
export function keptName(): string {
  return stored().name;
}

export function keepName(name: string): void {
  saveFields(NAME, FORM, { ...stored(), name });
}

/** A talk and a frame begin at their start. */
function isWholePage(): boolean {
  return displayModeOf(location.hash).length === 0;
}

function walkIn(guide: Guide, mark: string): { index: number; work: Work } | null {
  const { stop, result } = fieldsOf(stored().walks.find((walk) => fieldsOf(walk).mark === mark));
  const read = checkResult(result);
  const work = read.ok ? readWork(guide, read.value.answers, read.value.tries, read.value.acts) : null;
  return work && Number.isInteger(stop) ? { index: Number(stop), work } : null;
}

/** Where the visitor has left a guide: after a reload, and in an own guide also on another day. */
export function leftIn(guide: Guide, mark: string): { index: number; work: Work; isReload: boolean } | null {
  const walk = walkIn(guide, mark);
  if (!walk || !isWholePage()) return null;
  const { work } = walk;
  const isReload = fieldsOf(history.state).guide === mark;
  const hasWork = [work.guesses, work.done, work.tries].some((part) => Object.keys(part).length > 0);
  return isReload || (hasWork && guide.id === 'own') ? { ...walk, isReload } : null;
}

/** Stores each step in a guide, until it is closed. */
export function keepWalk(guide: Guide, mark: string): void {
  if (useGuide.getState().guide !== guide) return;
  // The next step would write over the answers that a backup has brought. Its events come from this page.
  const endFollowing = watchStorage(NAME, ({ isTrusted }) => {
    const work = isTrusted ? null : walkIn(guide, mark)?.work;
    if (!work || !isWholePage()) return;
    useGuide.setState(({ guesses, done, tries, acts = [] }) => ({
      guesses: { ...work.guesses, ...guesses },
      done: [...new Set([...done, ...work.done])],
      tries: { ...work.tries, ...tries },
      acts: [...new Set([...acts, ...(work.acts ?? [])])],
    }));
  });
  const end = useGuide.subscribe((state, before) => {
    if (state.guide !== guide) for (const one of [end, endFollowing]) one();
    if (state.guide !== guide || !isWholePage()) return;
    if (
      (['index', 'guesses', 'done', 'tries', 'acts'] as const).every((part) => state[part] === before[part])
    )
      return;
    const result = writeResult({
      mark,
      name: '',
      atSec: 0,
      answers: workCode(guide, state),
      tries: state.tries,
      acts: state.acts,
    });
    const { name, walks } = stored();
    const others = walks.filter((walk) => fieldsOf(walk).mark !== mark);
    saveFields(NAME, FORM, {
      name,
      walks: [{ mark, stop: state.index, result }, ...others].slice(0, WALKS_KEPT),
    });
    // The entry of the history outlasts a reload, and a new visit has none.
    history.replaceState({ ...fieldsOf(history.state), guide: mark }, '');
  });
}
