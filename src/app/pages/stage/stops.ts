/** The stops of a talk on the stage: the lab's opening, its beats, and the stops of a guide. Pure. */
import { beatsOf, type Beats } from '../../../scenario/beats';
import type { Guide } from '../../../scenario/guide';

export interface TalkStop {
  part: 'opening' | 'beat' | 'guide';
  /** Of the beat, or of the stop in its guide. */
  index: number;
}

/** The talk, and the second part that a speaker may add. A talk that was written for the stage comes before the beats. */
export function partsOf(beats: Beats | null, guide: Guide | null): [TalkStop[], TalkStop[]] {
  const played: TalkStop[] = beats
    ? [{ part: 'opening', index: 0 }, ...beatsOf(beats).map((_, index) => ({ part: 'beat' as const, index }))]
    : [];
  const guided = (guide?.stops ?? []).map((_, index): TalkStop => ({ part: 'guide', index }));
  return guide?.id === 'talk' || !beats ? [guided, played] : [played, guided];
}

export function placeOf(stops: readonly TalkStop[], part: TalkStop['part'], index: number): number {
  return stops.findIndex((stop) => stop.part === part && stop.index === index);
}
