/** State of a run that was opened from a resilience report or a mitigation search, and its caption. */
import { create } from 'zustand';
import type { RunSpec } from '../../../protocol/messages';
import type { ResiliencePlan } from '../../../report/shared/jobs';
import type { Slo } from '../../../scenario/system/slo';
import type { RunOptions } from '../own-system';

/** The system that a report is about. */
export interface ReportSubject {
  /** Stable while the system is edited: the id of a user-built system, or the path of a lab or challenge. */
  id: string;
  plan: ResiliencePlan;
  /** That of a user-built system, or the one that this browser has stored for a lab or challenge. */
  slo: Slo | undefined;
  /** The report is about the design in the builder, and not the scenario of the run on screen. */
  isDrawing: boolean;
  /** The page to return to from the run. */
  visit: Pick<RunOptions, 'back' | 'challenge'>;
  /** Null for a user-built system. */
  lab: { id: string; path: string } | null;
}

/** A suggested fix whose run is on screen. */
export interface WatchedFix {
  /** The system without the fix. */
  subject: ReportSubject;
  apply: () => void;
  /** The same run without the fix, for comparison in the charts, and the time of the failure. */
  ghost: { spec: RunSpec; fromUs: number; toUs: number };
}

interface ReportRun {
  text: string;
  /** The dialog that it came from. `rescue` is the search for mitigations. */
  from: 'report' | 'rescue';
  /** The text is true only for this run with these inputs. */
  run: object;
  inputs: string;
  fix: WatchedFix | undefined;
}

export const useReportRun = create<{ opened: ReportRun | null }>(() => ({ opened: null }));

export function showReportRun(opened: ReportRun | null): void {
  useReportRun.setState({ opened });
}
