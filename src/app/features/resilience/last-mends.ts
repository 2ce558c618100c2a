import { create } from 'zustand';
import type { Report } from '../../../run/resilience/findings';
import type { Mending } from '../../../run/mending/types';

/** The last mends, and the report that they are for. */
export const useLastMends = create<{ report?: Report; mending?: Mending }>(() => ({}));
