/** The stops of a talk on the stage: the lab's opening, its lesson steps, and the stops of a guide. Pure. */
import { lessonStepsOf, type Lesson } from '../../../scenario/lesson';
import type { Guide } from '../../../scenario/guide';

export interface TalkStop {
  part: 'opening' | 'lessonStep' | 'guide';
  /** Of the lesson step, or of the stop in its guide. */
  index: number;
}

/** The talk, and the second part that a speaker may add. A talk that was written for the stage comes before the lesson steps. */
export function partsOf(lesson: Lesson | null, guide: Guide | null): [TalkStop[], TalkStop[]] {
  const played: TalkStop[] = lesson
    ? [
        { part: 'opening', index: 0 },
        ...lessonStepsOf(lesson).map((_, index) => ({ part: 'lessonStep' as const, index })),
      ]
    : [];
  const guided = (guide?.stops ?? []).map((_, index): TalkStop => ({ part: 'guide', index }));
  return guide?.id === 'talk' || !lesson ? [guided, played] : [played, guided];
}

export function placeOf(stops: readonly TalkStop[], part: TalkStop['part'], index: number): number {
  return stops.findIndex((stop) => stop.part === part && stop.index === index);
}
