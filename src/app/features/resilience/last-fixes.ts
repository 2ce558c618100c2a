import { create } from 'zustand';
import type { Report } from '../../../run/resilience/findings';
import type { FixSearch } from '../../../run/fixes/types';

/** The last fixes, and the report that they are for. */
export const useLastFixes = create<{ report?: Report; fixSearch?: FixSearch }>(() => ({}));
