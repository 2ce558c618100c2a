/** UI state of the settings panel: whether it lists all knobs or only the main ones, and the search text. */
import { create } from 'zustand';

export const useKnobList = create<{ showsAll: boolean; search: string }>(() => ({
  showsAll: false,
  search: '',
}));
