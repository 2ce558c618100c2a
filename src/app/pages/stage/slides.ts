/**
 * Pure functions that list the slides of a talk: the lab's opening, its lesson steps, and the slides of a guide.
 */
import { lessonStepsOf, type Lesson } from '../../../scenario/lab/lesson';
import type { Guide } from '../../../scenario/formats/guides/guide';

export interface TalkSlide {
  /** Where the slide comes from: the healthy system, a lesson step, or a guide. */
  part: 'opening' | 'lessonStep' | 'guide';
  /** The index of the lesson step, or of the slide within its guide. */
  index: number;
}

/**
 * The slides of the main talk and of an optional second part. A guide that was written as a talk comes before the
 * lesson steps; any other comes after them.
 */
export function talkPartsOf(lesson: Lesson | null, guide: Guide | null): [TalkSlide[], TalkSlide[]] {
  const lessonSlides: TalkSlide[] = lesson
    ? [
        { part: 'opening', index: 0 },
        ...lessonStepsOf(lesson).map((_, index) => ({ part: 'lessonStep' as const, index })),
      ]
    : [];
  const guideSlides = (guide?.stops ?? []).map((_, index): TalkSlide => ({ part: 'guide', index }));
  return guide?.id === 'talk' || !lesson ? [guideSlides, lessonSlides] : [lessonSlides, guideSlides];
}

export function indexOfSlide(slides: readonly TalkSlide[], part: TalkSlide['part'], index: number): number {
  return slides.findIndex((slide) => slide.part === part && slide.index === index);
}
