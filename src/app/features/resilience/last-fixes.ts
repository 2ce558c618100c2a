/** Caches what the latest search for fixes has found, with the resilience report that it belongs to. */
import { create } from 'zustand';
import type { Report } from '../../../report/shared/findings';
import type { FixSearch } from '../../../report/shared/fixes/types';

export const useLastFixes = create<{ report?: Report; fixSearch?: FixSearch }>(() => ({}));
