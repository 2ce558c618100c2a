/** State of a run that was opened from a resilience report or a rescue search, and the caption that explains it. */
import { create } from 'zustand';
import type { RunSpec } from '../../../protocol/messages';
import type { BreakingPlan } from '../../../run/resilience/jobs';
import type { RunFrom } from '../own-system';

/** The system that a report is about. */
export interface Subject {
  /** Stable while the system is edited: the id of a user-built system, or the path of a lab or challenge. */
  id: string;
  plan: BreakingPlan;
  /** The report is about the design in the builder, and not the scenario of the run on screen. */
  isDrawing: boolean;
  /** The page to return to from the run. */
  visit: Pick<RunFrom, 'back' | 'challenge'>;
  /** Null for a user-built system. */
  lab: { id: string; path: string } | null;
}

/** A suggested fix whose run is on screen. */
export interface WatchedFix {
  /** The system without the fix. */
  subject: Subject;
  apply: () => void;
  /** The same run without the fix, for comparison in the charts, and the time of the failure. */
  ghost: { spec: RunSpec; fromUs: number; toUs: number };
}

interface OpenedRun {
  text: string;
  /** The dialog that it came from. */
  from: 'report' | 'rescue';
  /** The text is true only for this run with these inputs. */
  run: object;
  inputs: string;
  fix: WatchedFix | undefined;
}

export const useOpenedRun = create<{ opened: OpenedRun | null }>(() => ({ opened: null }));
