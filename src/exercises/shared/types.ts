/** A check of a learner's code, as its hosts see it. */
import type { Input } from '../../kernel/shared/input';
import type { Sketch } from '../../nodes/own-code/view';
import type { CodeWarning } from '../../nodes/own-code/warnings';
import type { Move } from '../../run/search/move-generator';
import type { Program } from '../../scenario/system/types';

export type FaultKind = 'crash' | 'pause' | 'partition' | 'loss' | 'duplicate' | 'delay' | 'clock';

/** The number of faults of each kind. A kind without any is missing. */
export type Tried = Partial<Record<FaultKind, number>>;

/** How much some runs have tried. */
export interface Extent {
  /** In all runs, and the most in one. */
  requests: number;
  mostRequests: number;
  /** In simulated time. A quiet stretch is the time between two requests. */
  longestRunSec: number;
  longestQuietSec: number;
  /** The extended runs that a limit of the sandbox or the watchdog has ended early. */
  cutShort: number;
}

/** What every thread of a check needs. */
export interface CheckPlan {
  exercise: string;
  program: Program;
  /** No run of the check gets faults of these kinds. */
  without?: readonly FaultKind[];
}

/** With the scenario of the exercise, this is a whole run. */
export interface Trial {
  seed: number;
  inputs: readonly Input[];
}

export interface Failure extends Trial {
  /** `answer`: a rule is broken. `error`: the code stopped. `limit`: a figure is past its limit. */
  kind: 'answer' | 'error' | 'limit';
  /** Plain text that names nodes and values. */
  says: string;
  /** The moment of the failure, and the trace hash there. */
  atUs: number;
  events: number;
  hash: string;
  /** The nodes that the sentence names. */
  nodes: readonly string[];
  /** The line of an exception, of a claim, or of the handler that gave a wrong answer; else 0. */
  line: number;
  /** The earlier event that led to it, where the run shows one: `At 3.10 s, n2 sent 7 to n4, once. It was lost …` */
  cause?: { says: string; atUs: number; events: number; line: number; aside?: string; isOfCrash?: true };
  sketch?: Sketch;
}

/** A run up to one of its moments. */
export type RunTo = Trial & Pick<Failure, 'atUs' | 'events' | 'hash'>;

/** A figure of the run without faults, beside its limit. */
export interface Figure {
  id: string;
  title: string;
  unit: string;
  value: number;
  limit: number;
  isMinimum: boolean;
}

/** A check at one moment. The last one is its result. */
export interface Checking {
  phase: 'calm' | 'kept' | 'seeds' | 'shrinking' | 'done';
  /** `unsure`: no failure, but the check of some run gave up. `open` until it is known, and after a stop. */
  verdict: 'open' | 'passed' | 'failed' | 'unsure';
  /** The verdict or the progress in a sentence: `No failure in 100 runs.` */
  says: string;
  firstSeed: number;
  /** One for each seed, from the first. */
  seeds: readonly ('waits' | 'held' | 'failed' | 'unsure')[];
  /** The run of each seed, once it is made. Some faults aim at the leader, so they depend on the code. */
  trials: readonly (Trial | null)[];
  figures: readonly Figure[];
  /** The faults of the seeds and outages that have been run. */
  tried: Tried;
  /** Of the seeds that have been run. */
  extent: Extent;
  /** It is there as soon as it is found, and has fewer faults as shrinking goes on. */
  failure: Failure | null;
  /** The faults that the failure had before shrinking. */
  drawnFaults: number;
  /** The kept failures that this code does not have. */
  gone: number;
  /** Of all runs so far, with any verdict. */
  warnings: readonly CodeWarning[];
  /** With `unsure`: the run that the sentence is about, at its end. */
  doubted?: RunTo;
}

export interface CheckOptions {
  /** By default 1, and the number that the exercise has. */
  firstSeed?: number;
  seeds?: number;
  /** Failures of earlier checks, which are tried first. */
  kept?: readonly Trial[];
  /** After shrinking, the remaining seeds are run too. */
  runsAll?: boolean;
  onChange?: (now: Checking) => void;
  isStopped?: () => boolean;
}

/** One run. Without `inputs` it gets the faults of its seed. */
export interface CheckJob {
  seed: number;
  inputs?: readonly Input[];
  /** In place of those of its seed. */
  moves?: readonly Move[];
  /** Shortens the long stretch of an extended seed. */
  longestUs?: number;
  /** An extended seed gets only the faults of its extension. */
  skipsUsualFaults?: boolean;
  /** The run stops at its usual end, and counts as cut short. */
  skipsExtension?: boolean;
  /** In place of the end of a checked run. */
  untilUs?: number;
  /** It ends here at the latest. */
  atMostUs?: number;
  mostEvents?: number;
  /** Its figures are measured, and held against their limits. */
  isBaseline?: boolean;
}

export interface CheckAnswer {
  trial: Trial;
  end: Omit<RunTo, keyof Trial>;
  failure: Failure | null;
  /** Why a run without a failure proves little, in a sentence; else empty. */
  doubt: string;
  /** The share of the requests that were answered. */
  answered: number;
  extent: Extent;
  figures: readonly Figure[];
  warnings: readonly CodeWarning[];
}

/** It rejects when the watchdog has stopped the code, and takes further jobs after that. */
export type CheckThread = (job: CheckJob) => Promise<CheckAnswer>;
