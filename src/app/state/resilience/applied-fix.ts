/** Lets the builder show the effect of a fix from a resilience report. */
import { create } from 'zustand';
import type { Scenario } from '../../../scenario/types';

/** The fix that was applied last: the id of its system, the resulting nodes, and a sentence about the gain. */
export const useAppliedFix = create<{ id?: string; nodes?: Scenario['nodes']; says?: string }>(() => ({}));
