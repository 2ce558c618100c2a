/** What the tests over all labs check in this one. `LabFacts` describes the further fields. */
import type { LabFacts } from '../../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [],
  storyNumbers: ({ open }) => [`with ${open('api.workers')} workers`],
};
