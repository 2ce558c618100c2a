/**
 * State of the open guide, and the user's progress in it. A guide is a walkthrough of a prepared run that pauses at
 * stops (slides). A stop can ask a question, set a goal, or offer responses to an outage (`acts`).
 */
import { create } from 'zustand';
import type { Plan } from '../../compare/shared/comparison';
import type { CurvePlan } from '../../compare/shared/curve';
import type { Guide, Stop } from '../../scenario/formats/guides/guide';
import type { Judged, Rights } from '../../scenario/formats/guides/guide-goal';
import type { Result, Work } from '../../scenario/formats/results/guide-result';
import type { RunSlide } from '../../scenario/formats/talks/talk';
import type { Opening } from '../../scenario/lab/types';

export type Knobs = Work['tries'][number];

/** The result of one response to an outage. */
export interface ActOutcome {
  /** The response has ended the outage. */
  hasEnded: boolean;
  /** For each condition of the goal, whether it holds. */
  met: readonly boolean[];
  /** The values of the stop's chart, at the stop and after the response. */
  figures: readonly { label: string; before: string; after: string }[];
}

/** A matrix on a slide, of which the first columns are revealed; or a curve, whose lines are revealed at once. */
export interface MatrixStep {
  plan: Plan;
  curve?: CurvePlan;
  /** The name of the figure of *Your faults*. */
  figure?: string;
  revealed: number;
}

export interface GuideState extends Work {
  guide: Guide | null;
  /** The stop at which the run is paused, or which it has left last. */
  index: number;
  /** `standing`: paused at a stop. `astray`: the user has done something else, so the captions may not be true. */
  phase: 'standing' | 'playing' | 'astray';
  /** Identifies the run that the guide has opened: see `runIdentity`. */
  run: object | null;
  /** The correct answers to the guide's questions. */
  right: Rights;
  /** The verdicts on the submitted attempts (`tries`). */
  judged: Readonly<Record<number, Judged>>;
  /** The knobs that the user has set for the next attempt at a goal, by the index of its stop. */
  turned: Readonly<Record<number, Knobs>>;
  /** The latest attempt at the goal of this stop. The run on screen is its run, if it has one. */
  attempt: { knobs: Knobs; judged: Judged; isOver: boolean } | null;
  /** The response to an outage whose run is on screen. It has an outcome when it has played to its end. */
  act: { index: number; outcome: ActOutcome | null } | null;
  /** The user has gone on to the responses without naming the cause. */
  hasSkippedCause: boolean;
  /** Who has sent the result that is shown, if that is not the user, and what a teacher must know about it. */
  sender: (Pick<Result, 'name'> & { atSec: number | null; remarks: readonly string[] }) | null;
  showsResult: boolean;
  /** In a talk, what stands in place of a run: a title slide, a matrix, or why no slide can be shown. */
  card: { title: string; subtitle?: string; matrix?: MatrixStep } | null;
  /** Without a guide: the slide of a talk that was opened in its lab. Its look lasts as long as its `run`. */
  openedSlide: RunSlide | null;
  /** The user has left the slide for another variant, which its diagram does not show. */
  hasChangedVariant: boolean;
}

/** The user's progress in a guide that was just opened. */
export const NO_PROGRESS = {
  guesses: {},
  right: {},
  done: [],
  tries: {},
  judged: {},
  turned: {},
  acts: [],
  hasSkippedCause: false,
};

export const NO_GUIDE: GuideState = {
  guide: null,
  index: 0,
  phase: 'standing',
  run: null,
  ...NO_PROGRESS,
  attempt: null,
  act: null,
  sender: null,
  showsResult: false,
  card: null,
  openedSlide: null,
  hasChangedVariant: false,
};

export const useGuide = create<GuideState>(() => NO_GUIDE);

/** Tells whether the guide is a talk across labs. */
export function isInTalk({ guide }: GuideState): boolean {
  return guide?.stops[0]?.slide !== undefined;
}

/** The number, from 1, of the slide to which a stop belongs. A matrix has several stops. */
export function slideNumberOf({ stops }: Guide, index: number): number {
  return index + 1 - stops.slice(0, index + 1).filter((stop) => stop.continuesSlide).length;
}

/** In a talk across labs, the slide whose run is on screen. */
export function runSlideOf({ guide, index, card }: GuideState): RunSlide | undefined {
  const slide = guide?.stops[index]?.slide;
  return !card && slide && 'lab' in slide ? slide : undefined;
}

/**
 * The layout in place of the lab's: that of the guide or the opened slide.
 * @param unguided the layout of the lesson or the variant, which applies where no slide decides
 */
export function guidePictureOf(state: GuideState, unguided: Opening | undefined): Opening | undefined {
  const { guide, index, openedSlide, hasChangedVariant } = state;
  if (hasChangedVariant) return unguided;
  return (guide?.stops[index] ?? openedSlide)?.look?.picture ?? (guide ? undefined : unguided);
}

/** Tells whether the slide on screen was added while stepping, and so has its own picture for that. */
export function hasSteppingPicture(state: GuideState): boolean {
  const slide = runSlideOf(state) ?? state.openedSlide;
  return slide?.step !== undefined && slide.look?.picture !== undefined;
}

/** What the guide points at now. */
export function guideFocusOf({ guide, index, phase, openedSlide }: GuideState): Stop['look'] {
  if (!guide) return openedSlide?.look;
  return phase === 'astray' ? undefined : guide.stops[index]?.look;
}

/** Tells whether the guide's card replaces the narration. */
export function isGuideLeading({ guide, phase }: GuideState): boolean {
  return guide !== null && phase !== 'astray';
}

/** Tells whether this stop or the next asks for a prediction. Showing an invariant violation could give it away. */
export function awaitsPrediction({ guide, index, phase }: GuideState): boolean {
  return phase !== 'astray' && guide?.stops[phase === 'playing' ? index + 1 : index]?.question !== undefined;
}

/** Tells whether the guide's current run began in single-step mode. It then keeps the layout of that mode. */
export function isStepped({ guide, index, phase }: GuideState): boolean {
  const first = guide?.stops.findLast(({ run }, i) => i <= index && (i === 0 || run !== undefined));
  return phase !== 'astray' && first?.step !== undefined;
}

/** Props of a component that shows one slide (`stop`) of a guide, at `index`. */
export interface AtStop {
  guide: Guide;
  index: number;
  stop: Stop;
}

export function skipCause(): void {
  useGuide.setState({ hasSkippedCause: true });
}

export function showGuideResult(): void {
  useGuide.setState({ showsResult: true });
}

export function showTalkSlide(
  guide: Guide,
  index: number,
  content: Pick<GuideState, 'run'> | Pick<GuideState, 'card'>,
): void {
  useGuide.setState({ ...NO_GUIDE, guide, index, ...content });
}

export function showTalkCard(card: GuideState['card'], phase = useGuide.getState().phase): void {
  useGuide.setState({ card, phase });
}

export function showSlideInLab(openedSlide: RunSlide, run: object | null): void {
  useGuide.setState({ ...NO_GUIDE, openedSlide, run });
}

export function returnToGuide(saved: GuideState, run: object | null): void {
  useGuide.setState({ ...saved, ...(saved.openedSlide && run && { run }) });
}
