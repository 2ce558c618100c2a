/** The run that a report or a rescue has put on screen, and what is said about it. */
import { create } from 'zustand';
import type { RunSpec } from '../../../protocol/messages';
import type { BreakingPlan } from '../../../run/resilience/jobs';
import type { RunFrom } from '../own-system';

/** The system that a report is about. */
export interface Subject {
  /** It stays while the system is edited: the id of an own system, or the path of a lab or challenge. */
  id: string;
  plan: BreakingPlan;
  /** It is the drawing of an own system, and not the scenario of the run on screen. */
  isDrawing: boolean;
  /** The page from which the run is a visit. */
  visit: Pick<RunFrom, 'back' | 'challenge'>;
  /** Null for an own system. */
  lab: { id: string; path: string } | null;
}

/** A fix that is being watched. */
export interface WatchedFix {
  /** The system without it. */
  subject: Subject;
  apply: () => void;
  /** The same run without it, and the time of the failure. */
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
