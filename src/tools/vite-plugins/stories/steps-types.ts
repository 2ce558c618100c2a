import type { Control } from '../../../figures/messages';

export interface StepPicture {
  /** It follows the reader's theme by itself. */
  svg: string;
  width: number;
  height: number;
}

export interface DrawnFigure {
  /** A fragment that opens the moment of the still in the playground: `#/retries/m/…`. */
  href: string;
  alt: string;
  wide: StepPicture;
  phone: StepPicture;
  control?: Control;
}

export interface StoryStep extends DrawnFigure {
  /** The words on the button of a lesson step; for a stop of an outage its clock. */
  title: string;
  /** For a lab: what the system is at first, or what a lesson step does to it. */
  setup?: string;
  /** The sentence that the page says at that moment, with the numbers of this run. */
  says: string;
  /** At the stop after a question: the first of its answers that this run bears out. */
  answer?: string;
}

export interface Illustrated {
  /** The baseline and each lesson step of a lab, or each stop of an outage. */
  steps: readonly StoryStep[];
  /** The figures of a lab's essay, by id. */
  figures: ReadonlyMap<string, DrawnFigure>;
  /** A PNG of 1200 × 630. */
  preview: Uint8Array;
}
