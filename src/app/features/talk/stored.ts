/** A talk as the browser and a backup keep it. Pure. */
import type { Talk, TalkSlide } from '../../../scenario/formats/talks/talk';
import { checkTalk, writeTalk } from '../../../scenario/formats/talks/talk-file';
import type { Fields } from '../../state/storage/storage';

/** The id lets a tab find its slide after another tab has moved or deleted others. */
export interface KeptSlide {
  id: string;
  slide: TalkSlide;
}

export interface KeptTalk {
  id: string;
  title: string;
  slides: readonly KeptSlide[];
}

export const UNTITLED = 'My talk';

export const titleOf = ({ title }: Pick<Talk, 'title'>): string => title.trim() || UNTITLED;

export function plainTalk(talk: KeptTalk): Talk {
  return { title: titleOf(talk), slides: talk.slides.map(({ slide }) => slide) };
}

export function talkFields({ title, slides }: KeptTalk, savedAtMs: number): Fields {
  const talk = writeTalk({ title, slides: slides.map(({ slide }) => slide) });
  return { talk, slideIds: slides.map(({ id }) => id), savedAtMs };
}

/** Null when the entry is damaged. */
export function parseKeptTalk(id: string, { talk, slideIds }: Fields): KeptTalk | null {
  const checked = checkTalk(talk);
  if (!checked.ok || !Array.isArray(slideIds)) return null;
  const { title, slides } = checked.value;
  const ids = slideIds.filter((one) => typeof one === 'string');
  if (ids.length !== slides.length || new Set(ids).size !== ids.length) return null;
  return { id, title, slides: slides.map((slide, index) => ({ id: ids[index] ?? '', slide })) };
}
