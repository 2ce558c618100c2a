import type { SuggestedQuestion } from '../../../protocol/messages';
import type { Guide } from '../../../scenario/guide';
import type { Lab } from '../../../scenario/types';
import type { Choice, Place } from './make';

export interface RowProps {
  place: Place;
  /** Of the stop; −1 for an input that the guide does by itself. */
  index: number;
  lab: Lab;
  /** The guide without its words, questions and goals. */
  bare: Guide;
  /** The time from which a goal of this stop counts. */
  fromUs: number;
  offered: readonly SuggestedQuestion[] | undefined;
  choice: Choice;
  choose: (change: Choice) => void;
  setTask: (task: string | undefined) => void;
}
