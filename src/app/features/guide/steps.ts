/** Decides whether the user may single-step between two slides of a guide. Pure. */
import type { NarratedStep } from '../../../protocol/messages';
import { stopUs, type Guide, type Stop } from '../../../scenario/formats/guides/guide';

/** Stepping is not allowed from a slide with a task or a question, because it would skip them. */
export function allowsStepping({ step, task, question }: Stop): boolean {
  return step !== undefined && !task && !question;
}

/** Whether the card offers the next step: up to the next slide, or to the end of the case that the slide names. */
export function offersStep(
  { stops }: Guide,
  index: number,
  { next, follows }: Pick<NarratedStep, 'next' | 'follows'>,
): boolean {
  const [slide, nextSlide] = [stops[index], stops[index + 1]];
  if (!slide || !next || !allowsStepping(slide) || (slide.step !== true && slide.step !== follows))
    return false;
  return !nextSlide || nextSlide.run !== undefined || next.atUs <= stopUs(nextSlide);
}
