/**
 * Stores the user's talks. Every change reads the stored talk first and names slides by id, so that it keeps what
 * another tab has done meanwhile.
 */
import { canonical } from '../../../challenges/shared/fairness';
import type { Checked } from '../../../patterns/reading/checked';
import { canPlayOn, isRunSlide, type Talk, type TalkSlide } from '../../../scenario/formats/talks/talk';
import { checkTalk, TALK_LIMITS, writeTalk } from '../../../scenario/formats/talks/talk-file';
import { randomId } from '../../state/storage/drafts';
import { requestPersistence } from '../../state/storage/persistence';
import { isUnstored, loadFields, readText, removeText, saveFields } from '../../state/storage/storage';
import {
  chooseTalk,
  refreshTalks,
  storedTalkIds,
  TALK_FORMAT,
  TALK_PREFIX,
  useTalks,
} from '../../state/talks';
import { parseKeptTalk, plainTalk, talkFields, UNTITLED, type KeptSlide, type KeptTalk } from './stored';

/** The list reads all talks at each key press, so a text is parsed only once. */
const parsed = new Map<string, { text: string | null; talk: KeptTalk | null }>();

/** Null when there is no such talk, or it cannot be read. */
export function loadTalk(id: string): KeptTalk | null {
  const text = readText(TALK_PREFIX + id);
  if (parsed.get(id)?.text !== text)
    parsed.set(id, { text, talk: parseKeptTalk(id, loadFields(TALK_PREFIX + id, TALK_FORMAT)) });
  return parsed.get(id)?.talk ?? null;
}

export const allTalks = (): KeptTalk[] => storedTalkIds().flatMap((id) => loadTalk(id) ?? []);

export const isTalkUnstored = (id: string): boolean => isUnstored(TALK_PREFIX + id);

function currentKeptTalk(): KeptTalk | null {
  refreshTalks();
  const { id } = useTalks.getState();
  return id === null ? null : loadTalk(id);
}

export function currentTalk(): Promise<Talk | null> {
  const talk = currentKeptTalk();
  return Promise.resolve(talk && plainTalk(talk));
}

/** Stores only what can be read again. @returns the reason why the talk was not stored, or null */
function saveTalk(talk: KeptTalk): string | null {
  if (talk.slides.length > TALK_LIMITS.slides)
    return `A talk can have at most ${TALK_LIMITS.slides} slides, so delete one or start a new talk.`;
  const fields = talkFields(talk, Date.now());
  const checked = checkTalk(JSON.parse(JSON.stringify(fields.talk)));
  if (!checked.ok) return checked.problem;
  saveFields(TALK_PREFIX + talk.id, TALK_FORMAT, fields);
  requestPersistence();
  refreshTalks();
  return null;
}

function saveAndChoose(talk: KeptTalk): string | null {
  const problem = saveTalk(talk);
  if (problem === null) chooseTalk(talk.id);
  return problem;
}

/**
 * Stores a talk from a link or a file, unless the same one is stored already, and makes it the current one.
 * @returns the reason why it was not stored, or null
 */
export function keepTalk(talk: Talk): string | null {
  const contentOf = (one: KeptTalk): string => canonical(writeTalk(plainTalk(one)));
  const slides = talk.slides.map((slide) => ({ id: randomId(), slide }));
  const incoming = { id: randomId(), title: talk.title, slides };
  const same = allTalks().find((one) => contentOf(one) === contentOf(incoming));
  return saveAndChoose(same ?? incoming);
}

function emptyTalk(): KeptTalk {
  const titles = new Set(allTalks().map((talk) => plainTalk(talk).title));
  let title = UNTITLED;
  for (let number = 2; titles.has(title); number++) title = `${UNTITLED} ${number}`;
  return { id: randomId(), title, slides: [] };
}

export function startTalk(): void {
  saveAndChoose(emptyTalk());
}

/** @returns a function that brings the talk back, or null if the browser refuses */
export function deleteTalk(id: string): (() => string | null) | null {
  const talk = loadTalk(id);
  if (!removeText(TALK_PREFIX + id)) return null;
  refreshTalks();
  return () => talk && saveAndChoose(talk);
}

/**
 * Appends a slide to the current talk, which is started if there is none. It plays on from the slide before if it can.
 * @returns the id of the slide
 */
export function appendSlide(slide: TalkSlide): Checked<string> {
  const talk = currentKeptTalk() ?? emptyTalk();
  const playsOn = isRunSlide(slide) && canPlayOn(talk.slides.at(-1)?.slide, slide);
  const added = { id: randomId(), slide: playsOn ? { ...slide, playsOn } : slide };
  const problem = saveAndChoose({ ...talk, slides: [...talk.slides, added] });
  return problem === null ? { ok: true, value: added.id } : { ok: false, problem };
}

/** The functions below return the reason why nothing was changed, or null. */
function changeTalk(id: string, change: (talk: KeptTalk) => Partial<KeptTalk>): string | null {
  const talk = loadTalk(id);
  return talk ? saveTalk({ ...talk, ...change(talk) }) : 'This talk has been deleted.';
}

export function renameTalk(id: string, title: string): string | null {
  return changeTalk(id, () => ({ title }));
}

export function changeSlide(
  talkId: string,
  id: string,
  change: (slide: TalkSlide) => TalkSlide,
): string | null {
  return changeTalk(talkId, ({ slides }) => ({
    slides: slides.map((one) => (one.id === id ? { id, slide: change(one.slide) } : one)),
  }));
}

export function insertSlide(talkId: string, kept: KeptSlide, index: number): string | null {
  return changeTalk(talkId, ({ slides }) => ({ slides: slides.toSpliced(index, 0, kept) }));
}

export function moveSlide(talkId: string, id: string, index: number): string | null {
  return changeTalk(talkId, ({ slides }) => ({
    slides: slides
      .filter((one) => one.id !== id)
      .toSpliced(index, 0, ...slides.filter((one) => one.id === id)),
  }));
}

export function deleteSlide(talkId: string, id: string): string | null {
  return changeTalk(talkId, ({ slides }) => ({ slides: slides.filter((one) => one.id !== id) }));
}
