import type { Report } from '../messages';

export type StoreState = {
  reports: Map<number, Report>;
  /** The last known end of each partition. */
  ends: readonly number[];
  /** For each partition, the votes that no report includes. Empty while that is unknown. */
  waiting: number[];
  /** It has lost the reports that it had. */
  hasRestarted: boolean;
};
