/** What every lab knows of the user's talks: which one gets the next slide, and how many slides it has. */
import { create } from 'zustand';
import { keysWithPrefix, loadFields, saveFields, watchStorage, type StorageFormat } from './storage/storage';

/** Each talk has its own key: this prefix and its id. */
export const TALK_PREFIX = 'faultline.talk.';
const CHOICE_KEY = 'faultline.talks';

export const TALK_FORMAT: StorageFormat = { subject: 'talk', version: 1, migrations: {} };

/** The address of the list of slides. With `/<id>` it chooses that talk. */
export const TALKS_PATH = '/talks';

export const EXAMPLE_TALK_PATH = '/talk/guide/how-systems-fail';

interface TalksState {
  /** The id of the current talk; null when there is none. */
  id: string | null;
  count: number;
  hasSlides: boolean;
}

/** The ids of all stored talks, the one changed last first. */
export function storedTalkIds(): string[] {
  return keysWithPrefix(TALK_PREFIX)
    .map((key) => ({ key, savedAtMs: Number(loadFields(key, TALK_FORMAT).savedAtMs) || 0 }))
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .map(({ key }) => key.slice(TALK_PREFIX.length));
}

function readState(): TalksState {
  const { current } = loadFields(CHOICE_KEY, TALK_FORMAT);
  const isStored = typeof current === 'string' && keysWithPrefix(TALK_PREFIX).includes(TALK_PREFIX + current);
  const id = isStored ? current : (storedTalkIds().at(0) ?? null);
  const slideIds = id === null ? null : loadFields(TALK_PREFIX + id, TALK_FORMAT).slideIds;
  const count = Array.isArray(slideIds) ? slideIds.length : 0;
  return { id, count, hasSlides: count > 0 };
}

/** Its state is a new object after each change of any talk, in this tab or another. */
export const useTalks = create<TalksState>(readState);

export function refreshTalks(): void {
  useTalks.setState(readState());
}

/** Makes a talk the one that gets new slides and that *Present* plays. */
export function chooseTalk(id: string): void {
  saveFields(CHOICE_KEY, TALK_FORMAT, { current: id });
  refreshTalks();
}

if (typeof addEventListener === 'function') {
  watchStorage(TALK_PREFIX.slice(0, -1), refreshTalks);
  // A page in the back/forward cache gets no storage events.
  addEventListener('pageshow', refreshTalks);
}
