/** A setting that is held and not yet applied. The charts show what it would do. */
import { create } from 'zustand';
import type { Act } from '../../../protocol/messages';

export interface Held {
  /** The input that release gives. */
  act: Act;
  /** For the chart: `forecast at 120 req/s`. */
  words: string;
  /** For the timeline: `traffic 40 → 120 req/s`. */
  change: string;
}

export const useForecast = create<{ held: Held | null }>(() => ({ held: null }));
