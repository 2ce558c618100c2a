export interface StepPicture {
  /** It follows the reader's theme by itself. */
  svg: string;
  width: number;
  height: number;
}

export interface StoryStep {
  /** The words on the button of a lesson step; for a stop of an outage its clock. */
  title: string;
  /** For a lab: what the system is at first, or what a lesson step does to it. */
  setup?: string;
  /** The sentence that the page says at that moment, with the numbers of this run. */
  says: string;
  /** A fragment that opens that moment in the playground: `#/retries/m/…`. */
  href: string;
  /** At the stop after a question: the first of its answers that this run bears out. */
  answer?: string;
  alt: string;
  wide: StepPicture;
  phone: StepPicture;
}

export interface Illustrated {
  /** The baseline and each lesson step of a lab, or each stop of an outage. */
  steps: readonly StoryStep[];
  /** A PNG of 1200 × 630. */
  preview: Uint8Array;
}
