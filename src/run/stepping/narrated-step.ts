/** A step as the page shows it. Types only. */
import type { Letter } from '../../kernel/steps';
import type { NarrationPart } from '../narration/narration';

/** The size of a step: one event, or up to the next event of the protocol that changes something. */
export type StepSize = 'event' | 'protocol';

/** A message in flight, with its words. */
export interface LetterView extends Pick<Letter, 'title' | 'fields'> {
  from: string;
  to: string;
  /** The index of its link, and its number there. */
  link: number;
  number: number;
}

/** What the next step will begin with. It does not give the outcome away. */
export interface NextStep {
  atUs: number;
  /** The node at which it happens; null for a fault that hits several. */
  node: string | null;
  /** A clause without a full stop. */
  parts: readonly NarrationPart[];
  /** The message that will arrive; null for a timer, work or a fault. */
  letter: LetterView | null;
  /** The case that it belongs to. */
  of?: string;
}

export interface NarratedStep {
  size: StepSize;
  /** The event that it tells; 0 at the start of the run. The playhead may be later, where the next message has left. */
  event: number;
  parts: readonly NarrationPart[];
  /** The node at which it happened, and then the sender of its message. Empty for an input. */
  nodes?: readonly string[];
  /** The case that it tells, also at the last step of that case. */
  of?: string;
  /** The case that the next steps follow, such as `trip 42`; null for the next one that begins. */
  follows: string | null;
  /** Null when nothing more will happen. */
  next: NextStep | null;
}

/** The name of the way to a failure, among the cases that steps follow. */
export const TRAIL = 'the failure';
