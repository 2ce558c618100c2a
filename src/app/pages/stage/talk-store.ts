/** The state of the talk in presentation mode: its slides, and the speaker's position in them. */
import { create } from 'zustand';
import type { Lesson } from '../../../scenario/lab/lesson';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { currentLessonStep, isHealthy } from '../../state/lesson/store';
import { useGuide, type GuideState } from '../../state/guide';
import { useLab, type LabState } from '../../state/run/store';
import type { TalkSlide } from './slides';

/** The position before the first slide. */
export const BEFORE_START = -1;

export interface Talk {
  lesson: Lesson | null;
  guide: Guide | null;
  slides: readonly TalkSlide[];
  /** The slides of the second part, until the speaker chooses it. */
  secondPart: readonly TalkSlide[];
  /** The index of the slide. It is `BEFORE_START` until the talk starts, and the number of slides at its end. */
  at: number;
  /** A transition between slides is in progress. */
  isMoving: boolean;
  /** The final narration of each lesson step that has been shown, by its index. */
  outcomes: Readonly<Partial<Record<number, string>>>;
}

export const NO_TALK: Talk = {
  lesson: null,
  guide: null,
  slides: [],
  secondPart: [],
  at: BEFORE_START,
  isMoving: false,
  outcomes: {},
};

export const useTalk = create<Talk>(() => NO_TALK);

export function currentSlide({ slides, at }: Talk): TalkSlide | undefined {
  return slides[at];
}

export function isOver({ slides, at }: Talk): boolean {
  return at === slides.length;
}

/** Whether the run is at the slide (`standing`), playing towards one (`playing`), or off the script (`astray`). */
export type Phase = GuideState['phase'];

function phaseOf(slide: TalkSlide | undefined, guidePhase: Phase, state: LabState): Phase {
  if (!slide) return 'standing';
  if (slide.part === 'guide') return guidePhase;
  if (slide.part === 'opening') return isHealthy(state) ? 'standing' : 'astray';
  const staged = currentLessonStep(state);
  if (staged?.index !== slide.index || state.position.us > staged.toldUs) return 'astray';
  return state.position.us < staged.toldUs ? 'playing' : 'standing';
}

export function currentPhase(): Phase {
  return phaseOf(currentSlide(useTalk.getState()), useGuide.getState().phase, useLab.getState());
}

export function usePhase(): Phase {
  const [slide, guidePhase] = [useTalk(currentSlide), useGuide(({ phase }) => phase)];
  return useLab((state) => phaseOf(slide, guidePhase, state));
}
