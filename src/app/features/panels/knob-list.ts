import { create } from 'zustand';

/** The state of the list of knobs: short or whole, and the search. */
export const useKnobList = create<{ isWhole: boolean; search: string }>(() => ({
  isWhole: false,
  search: '',
}));
