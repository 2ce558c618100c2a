import { create } from 'zustand';
import type { Scenario } from '../../../scenario/types';

/** The fix that was applied last: the id of its system, the drawing that it gave, and what it gained. */
export const useApplied = create<{ id?: string; nodes?: Scenario['nodes']; says?: string }>(() => ({}));
