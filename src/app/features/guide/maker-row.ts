/** The props shared by the parts of one row in the guide editor. */
import type { SuggestedQuestion } from '../../../protocol/messages';
import type { Guide } from '../../../scenario/guide';
import type { Lab } from '../../../scenario/types';
import type { StopChoice, StopCandidate } from './make';

export interface StopRowProps {
  place: StopCandidate;
  /** The index of the stop; −1 for an input that the guide performs itself. */
  index: number;
  lab: Lab;
  /** The guide without its texts, questions and goals. */
  bare: Guide;
  /** The time from which a goal of this stop is measured. */
  fromUs: number;
  /** The questions that the run can answer at the next stop; undefined until they are known. */
  offered: readonly SuggestedQuestion[] | undefined;
  choice: StopChoice;
  choose: (change: StopChoice) => void;
  setTask: (task: string | undefined) => void;
}
