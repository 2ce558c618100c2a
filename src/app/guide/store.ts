/** The guide that is open, and how far the visitor has come in it. */
import { create } from 'zustand';
import type { Guide, Stop } from '../../scenario/guide';

export interface GuideState {
  guide: Guide | null;
  /** The stop at which the run stands, or which it has left last. */
  index: number;
  /** `astray`: the visitor has done something else, so the captions may not be true. */
  phase: 'standing' | 'playing' | 'astray';
  /** Identifies the run that the guide has opened: see `runOf`. */
  run: object | null;
  /** The answer that the visitor has chosen, by the index of the stop that asks. */
  guesses: Readonly<Record<number, number>>;
  /** The answers that the run has proved right, by the index of the stop that asks. */
  right: Readonly<Record<number, readonly number[]>>;
  /** The stops whose task the visitor has done. */
  done: readonly number[];
  showsResult: boolean;
}

export const NO_GUIDE: GuideState = {
  guide: null,
  index: 0,
  phase: 'standing',
  run: null,
  guesses: {},
  right: {},
  done: [],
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

/** Tells whether a prediction is asked at this stop or at the next one. A broken promise could give its answer away. */
export function awaitsGuess({ guide, index, phase }: GuideState): boolean {
  return phase !== 'astray' && guide?.stops[phase === 'playing' ? index + 1 : index]?.question !== undefined;
}

/** Tells whether the run of the guide has begun with a step. Its picture then stays that of stepping. */
export function isStepped({ guide, index, phase }: GuideState): boolean {
  const first = guide?.stops.findLast(({ run }, i) => i <= index && (i === 0 || run !== undefined));
  return phase !== 'astray' && first?.step !== undefined;
}
