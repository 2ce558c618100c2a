import { create } from 'zustand';
import type { Guessed } from '../../../run/guessing/types';
import type { Report } from '../../../run/resilience/findings';

/** What the guesses came to last, and the report that it is for. */
export const useLastGuesses = create<{ report?: Report; guessed?: Guessed }>(() => ({}));
