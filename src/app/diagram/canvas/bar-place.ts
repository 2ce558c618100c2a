import { create } from 'zustand';

/** The action bar stands at the selected thing, or in the row of the narration when there is no room at the thing. */
export const useBarPlace = create<{ isAtThing: boolean }>(() => ({ isAtThing: false }));
