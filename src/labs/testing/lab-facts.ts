/** What the tests over all labs know about each lab. They find it in the lab's `testing/facts.ts`. */
import type { FaultScene, StepScene } from '../../drawing/widgets/testing/scenes';
import type { Sources } from './story-numbers';

export interface LabFacts {
  /** What somebody types, for which the search must put this lab first. A released lab needs at least one. */
  searchPhrases?: readonly string[];
  /** Phrases of the story, with their numbers computed from the lab. A digit also matches its word: 3 and *three*. */
  storyNumbers?: (lab: Sources) => string[];
  /** The story's other numbers in their order, each with the word after it, and with commas between them. */
  otherStoryNumbers?: string;
  /** The same for the essay, with the settings of its figures. Their results are in `shows`. */
  essayNumbers?: (lab: Sources) => string[];
  otherEssayNumbers?: string;
  /** If the lesson's impact is a loss that no healing undoes: its counter, and a fault that causes it. */
  lastingLoss?: readonly [metric: string, ...inputs: string[]];
  /** A caption of a card that only just fits on a laptop after the first lesson step. */
  laptopCaption?: string;
  /** Checks that the cards show what the narration claims, where the page pauses each lesson step. */
  cardsAtSteps?: (broken: StepScene, cured: StepScene, price: StepScene) => void;
  /** Further times at which to start those steps, if the picture depends on the moment of the press. */
  morePressesSec?: readonly number[];
  /** A rule for the cards that holds after one of the `targets` is isolated, killed or crashed. */
  cardsAfterFault?: { rule: string; targets: readonly string[]; check: (scene: FaultScene) => void };
}

const files = import.meta.glob<LabFacts>('../*/testing/facts.ts', { eager: true, import: 'facts' });

/** Empty for a lab without the file. */
export function factsOf(id: string): LabFacts {
  return files[`../${id}/testing/facts.ts`] ?? {};
}
