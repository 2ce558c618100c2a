/** What a story page and the worker that runs its figures say to each other. Types only. */
import type { Mark } from '../drawing/widgets/marks';

export type Width = 'wide' | 'phone';

/** One frame of a figure, with its own ground. */
export interface Picture {
  width: number;
  height: number;
  marks: readonly Mark[];
  /** Elements of SVG above the marks, whose colours are the variables of the theme. */
  charts?: string;
}

/** The words of a figure's one control. */
export type Control =
  | { is: 'choice' | 'slider'; label: string; options: readonly string[]; initial: number }
  | { is: 'button'; label: string; undo?: string };

/** Without an act the run goes on. */
export type Act = { does: 'replay' } | { does: 'choose'; value: number } | { does: 'press' };

/** Asks for the next frame. The page keeps the time, so a figure for which it does not ask costs nothing. */
export interface FrameRequest {
  /** The id of a figure of an essay, or the index of a step. */
  figure: string | number;
  lab: string;
  width: Width;
  acts: readonly Act[];
  /** The real time to play. */
  elapsedSec: number;
  /** The reader wants no motion: an act leads to the still of its value. */
  isStill: boolean;
}

export interface FrameReply {
  figure: FrameRequest['figure'];
  picture: Picture;
  /** From 0 to 1. */
  progress: number;
  isPressed: boolean;
  /** The run is not the one of the still, of which the caption speaks. */
  isOther: boolean;
  /** The result in words, at the end or in a still. */
  says?: string;
  /** The link to the playground, now and then. */
  href?: string;
}

export type ToFigures = FrameRequest | { forget: FrameRequest['figure'] };
/** Without `figure`, no figure can run. */
export type FromFigures = FrameReply | { figure?: FrameRequest['figure']; problem: string };
