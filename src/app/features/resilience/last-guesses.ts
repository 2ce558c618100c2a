/** Caches the result of the latest sensitivity analysis, with the resilience report that it belongs to. */
import { create } from 'zustand';
import type { Guessed } from '../../../report/shared/guesses/types';
import type { Report } from '../../../report/shared/findings';

export const useLastGuesses = create<{ report?: Report; guessed?: Guessed }>(() => ({}));
