/** Caches the latest resilience report and its follow-up analyses, to show them again while the system is unchanged. */
import { create } from 'zustand';
import type { Report } from '../../../report/shared/findings';
import type { FixSearch } from '../../../report/shared/fixes/types';
import type { Guessed } from '../../../report/shared/guesses/types';
import type { Scenario } from '../../../scenario/system/types';

/** A report, and the system that it tested, with the values of the knobs applied. */
export interface Findings {
  report: Report;
  scenario: Scenario;
}

export const useLastReport = create<{
  /** The serialized plan of the findings. */
  plan?: string;
  findings?: Findings;
  fixes?: { report: Report; fixSearch: FixSearch };
  guesses?: { report: Report; guessed: Guessed };
}>(() => ({}));
