/** Saves the position in a lab's talk in the history entry. A talk across labs has a page that saves its own. */
import { guidePath } from '../../features/guide/open';
import { isTalkAddress } from '../../state/address';
import { saveStageEntry, stageEntry } from '../../state/stage';
import type { TalkSlide } from './slides';
import { currentSlide, isOver, type Talk } from './talk-store';

interface TalkPosition {
  /** On the closing screen, the last slide. */
  slide: TalkSlide;
  hasEnded: boolean;
  outcomes: Talk['outcomes'];
  /** The path of the guide, unless it is the lab's default. Null for a guide that is too long for a link. */
  path?: string | null;
}

export function savedPosition(): TalkPosition | undefined {
  return stageEntry().position as TalkPosition | undefined;
}

export function savePosition(talk: Talk, isDefaultGuide: boolean): void {
  if (talk.isMoving || talk.slides.length === 0 || isTalkAddress(location.hash)) return;
  const hasEnded = isOver(talk);
  const slide = hasEnded ? talk.slides.at(-1) : currentSlide(talk);
  const path = talk.guide && !isDefaultGuide ? guidePath(talk.guide) : undefined;
  const position: TalkPosition | undefined = slide && { slide, hasEnded, outcomes: talk.outcomes, path };
  saveStageEntry({ position });
}
