/** The guide that is open, and how far the visitor has come in it. */
import { create } from 'zustand';
import type { Guide, Stop } from '../../scenario/guide';
import type { Judged, Rights } from '../../scenario/guide-goal';
import type { Result, Work } from '../../scenario/guide-result';

export type Knobs = Work['tries'][number];

export interface ActOutcome {
  hasEnded: boolean;
  /** For each condition of the goal, whether it holds. */
  met: readonly boolean[];
  /** The lines of the stop's chart, at the stop and after the act. */
  figures: readonly { label: string; before: string; after: string }[];
}

export interface GuideState extends Work {
  guide: Guide | null;
  /** The stop at which the run stands, or which it has left last. */
  index: number;
  /** `astray`: the visitor has done something else, so the captions may not be true. */
  phase: 'standing' | 'playing' | 'astray';
  /** Identifies the run that the guide has opened: see `runOf`. */
  run: object | null;
  right: Rights;
  /** The verdicts on `tries`. */
  judged: Readonly<Record<number, Judged>>;
  /** The knobs that the visitor has set for the next try at a goal, by the index of its stop. */
  turned: Readonly<Record<number, Knobs>>;
  /** The latest try at the goal of this stop. The run on screen is its run, if it has one. */
  attempt: { knobs: Knobs; judged: Judged; isOver: boolean } | null;
  /** The act of an outage whose run is on screen. It has an outcome when it has played to its end. */
  act: { index: number; outcome: ActOutcome | null } | null;
  /** The visitor has gone on to the acts without naming the cause. */
  hasSkippedCause: boolean;
  /** Who has sent the result that is shown, if that is not the visitor. */
  sender: (Pick<Result, 'name'> & { atSec: number | null }) | null;
  showsResult: boolean;
}

export const NO_WORK = {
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
  ...NO_WORK,
  attempt: null,
  act: null,
  sender: null,
  showsResult: false,
};

export const useGuide = create<GuideState>(() => NO_GUIDE);

/** What the guide points at now. */
export function lookOf({ guide, index, phase }: GuideState): Stop['look'] {
  return phase === 'astray' ? undefined : guide?.stops[index]?.look;
}

/** Tells whether the card of a guide stands in place of the line and the chart. */
export function isLed({ guide, phase }: GuideState): boolean {
  return guide !== null && phase !== 'astray';
}

/** Tells whether a prediction is asked at this stop or at the next one. A broken invariant could give its answer away. */
export function awaitsGuess({ guide, index, phase }: GuideState): boolean {
  return phase !== 'astray' && guide?.stops[phase === 'playing' ? index + 1 : index]?.question !== undefined;
}

/** Tells whether the run of the guide has begun with a step. Its picture then stays that of stepping. */
export function isStepped({ guide, index, phase }: GuideState): boolean {
  const first = guide?.stops.findLast(({ run }, i) => i <= index && (i === 0 || run !== undefined));
  return phase !== 'astray' && first?.step !== undefined;
}

export interface AtStop {
  guide: Guide;
  index: number;
  stop: Stop;
}
