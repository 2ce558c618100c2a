/** The types of a design challenge and of the verdict on a solution. */
import type { ParamValues } from '../../kernel/shared/params';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';

export const CHALLENGE_VERSION = 2;
/** A design is run with the seeds from 1 to this one, and may fail in one of them. */
export const SEEDS = 30;
export const SPARED_SEEDS = 1;
export const WARM_UP_SEC = 3;

export const RULES = {
  stored: 'Reads and writes reach a store',
  served: 'Clients reach data only through a service',
  'one-door': 'All clients call the same component',
} as const;
export type Rule = keyof typeof RULES;

export const UNITS = {
  answered: '%',
  'any-answer': '%',
  p95: 'ms',
  stale: '%',
  count: '',
  twice: '%',
} as const;

/** A part of the palette, with the values that differ from the palette's. */
export interface Piece extends Pick<ScenarioNode, 'callSettings'> {
  part?: string;
  count?: number;
  /** Further members, which an autoscaler can start. */
  spare?: number;
  params?: Readonly<ParamValues>;
  /** In place of all the above, for what the palette cannot describe. */
  nodes?: readonly ScenarioNode[];
}

/** Parts by name. For a given part, only what changes. */
export type Sketch = Readonly<Record<string, Piece>>;

export interface Target {
  says: string;
  /**
   * `answered` counts no fallbacks, and `any-answer` does. `stale` is the share of old reads, and `twice` the share of
   * requests that were done again. These are in %, and `p95` is in ms.
   */
  of: keyof typeof UNITS;
  /** Given clients; all clients when left out. It is not for `stale` and `count`. */
  at?: string;
  /**
   * For `count` and `twice`: a counter. A part's `requests.completed` or `writes`, over the clients'
   * `requests.completed` or `writesAcknowledged`, is followed request by request. With `atLeast` each request counts
   * once, so the share is at most 100 %.
   */
  metric?: string;
  /** Another counter, of which `metric` is a percentage. */
  over?: string;
  /** Work counts only when it is done before its client has the answer. */
  beforeAnswer?: boolean;
  /** The index of the only trial in which it must hold. */
  trial?: number;
  between?: readonly [fromSec: number, toSec: number];
  atLeast?: number;
  atMost?: number;
}

export interface Challenge {
  /** Its mark before it was migrated, by which older results and drafts name it. It is never read from a file. */
  formerMark?: string;
  id: string;
  title: string;
  /** The situation, and what to do about it. */
  brief: string;
  task?: string;
  /** Parts by name. They count towards the budget. `free` lists what may change: `retry*` is all that begins so. */
  given: Readonly<Record<string, Piece & { free?: readonly string[] }>>;
  /** The parts that may be added. */
  offers: readonly string[];
  rules: readonly Rule[];
  zones?: readonly string[];
  /** With `jitterMs`, each seed delays all inputs by another time, up to this one, to be out of step with probes. */
  trials: readonly { title: string; inputs: readonly string[]; jitterMs?: number }[];
  targets: readonly Target[];
  budget: number;
  /** The length of each trial. */
  untilSec: number;
  hints: readonly string[];
  /** A solution, with parts as in `given`. For a given part it has only what changes. */
  reference?: Sketch;
  /** The words after a pass. */
  lesson?: string;
  /** What an interviewer would ask next. */
  next?: string;
}

/** A design after the checks that need no run. */
export interface Admitted {
  /** As it is run: with the challenge's links, zones and warm-up. */
  scenario: Scenario;
  /** Why it is not run. */
  problems: string[];
  broken: Partial<Record<Rule, string>>;
  /** What the challenge has put in the place of the design's own values. */
  notes: string[];
}

/** Enough to open one run. */
export interface TrialRun {
  trial: number;
  /** The machine or zone that the trial has chosen; empty when it chooses none. */
  about: string;
  seed: number;
  inputs: string[];
}

export interface Figure {
  target: number;
  /** Null for the response time of a run without answers. */
  value: number | null;
  /** For a missed target: a second before it goes wrong, and what the run shows of the cause. */
  miss: { opensAtSec: number; cause: string } | null;
}

export interface Tried extends TrialRun {
  figures: Figure[];
  cost: number;
  /** How the run broke the rule `stored`, and why it did not reach its end. */
  unstored: string | null;
  stopped: string | null;
}

export interface TargetVerdict {
  says: string;
  unit: string;
  /** The number of seeds that missed it. */
  misses: number;
  /** Null when nothing was run. */
  worst: (TrialRun & Figure) | null;
  /** For a trial of each machine or zone, the worst run with each. */
  each: (TrialRun & Figure)[];
}

export interface ChallengeVerdict extends Admitted {
  challenge: string;
  passes: boolean;
  /** The seeds that were run, and those in which all targets, rules and the budget held. */
  seeds: number;
  held: number;
  /** € a month: the mean over time, in the dearest run. */
  cost: number;
  budget: number;
  targets: TargetVerdict[];
}
