/** What the figure of an essay and that of a step have in common. */
import type { Picture, Width } from './messages';

export interface Player {
  /** The value of the control in the still. */
  readonly initial: number;
  readonly value: number;
  /** From 0 to 1. */
  readonly progress: number;
  readonly isPressed: boolean;
  /** Begins the run for a value of the control. */
  start: (value: number) => void;
  /** Goes to the still for a value of the control. */
  showStill: (value: number) => void;
  press: () => void;
  /** Plays for some real time, at most to the end. */
  play: (sec: number) => void;
  /** @returns the frame at the playhead, and its numbers in words */
  draw: (width: Width) => Promise<Picture & { says: string }>;
  link: () => Promise<string>;
}
