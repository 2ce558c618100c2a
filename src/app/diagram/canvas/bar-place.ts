/** Shares where the action bar is rendered, so that only one component renders it. */
import { create } from 'zustand';

/** The action bar is next to the selection, or in the narration row when there is no room there. */
export const useBarPlacement = create<{ isAtSelection: boolean }>(() => ({ isAtSelection: false }));
