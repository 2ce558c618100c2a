/** The runs that a report or a search for rescues asks for, and their results. All are data, for any thread. */
import type { Input } from '../../kernel/input';
import type { Scenario } from '../../scenario/types';
import type { RunSpec } from '../session';

/** The system that all jobs are about. */
export interface BreakingPlan extends Omit<RunSpec, 'log'> {
  /** What has happened to it. A report has none. */
  inputs: readonly Input[];
}

export interface Effort {
  /** About how many events all runs may have together. */
  budgetEvents?: number;
  /** Called after each job, with the share of the work that is done. */
  onProgress?: (done: number, doing: string) => void;
}

/** A card of the drawing, a member with a job of its own, or a zone. */
export interface Part {
  name: string;
  isZone: boolean;
  /** All its nodes, also a router and a helper. */
  nodes: string[];
  members: number;
  /** What its members are called: `servers`, `copies`. */
  unit: string;
  /** Its primary and its other copies do different work, so each is hit. */
  hasPrimary: boolean;
  hasStandby?: boolean;
  /** The parts that it calls, and those behind them. */
  calls: string[];
  canSlow: boolean;
  /** The sorts of requests that never reach it, while others do. */
  notNeededBy: string[];
  /** The most calls between the clients and it; 0 when clients do not wait for its answers. */
  depth: number;
}

/** What one calm run tells of a system. */
export interface Survey {
  /** The busiest first. */
  parts: Part[];
  hasClients: boolean;
  /** The run got to its end, or far enough for answers to come. */
  isWhole: boolean;
  asked: number;
  /** Of the good answers; null without any. */
  p99Us: number | null;
  eventsPerSec: number;
  /** The time that the autoscalers need to start all their servers; null when none can add one. */
  scalingUs: number | null;
  /** The time for which caches that start empty may fill before the load rises. */
  fillingUs: number;
  /** Where more servers do harm, in a sentence each. */
  growth: string[];
}

export type Fault = ({ action: 'crash' | 'kill' } | { action: 'slow'; factor: number }) & {
  part: string;
  /** It hits a member that does not lead. */
  sparesLeader?: true;
};

/** One run. Its fault begins at `fromUs`, and the requests count that are sent from then until `toUs`. */
export interface Trial {
  seed: number;
  fault: Fault | { action: 'spike'; factor: number } | null;
  fromUs: number;
  toUs: number;
  limitUs: number;
  mostEvents: number;
  /** The autoscalers start all their servers at the beginning. */
  isScaled?: true;
  /** It runs in place of the scenario and the knobs of the plan, without invariants. */
  changed?: Scenario;
}

export interface Tally {
  asked: number;
  /** Without a good answer within the limit. */
  harmed: number;
}

/** How hard a node was pressed. */
export interface Strain {
  node: string;
  /** The share of the time in which requests waited in its queue, and of the requests that it turned away. */
  queued: number;
  refused: number;
  /** The share of the time since its queue was last empty. */
  queuedAtEnd: number;
  /** The mean time of a request there. */
  stayUs: number;
  /** The mean share of its workers, cores or disks that were in use; 0 for a kind without them. */
  busy: number;
  /** The same for the first seconds. */
  busyAtFirst: number;
}

/** The messages of a queue or topic that its workers did not get to. */
export interface Backlog {
  /** The node that is slowest to take them. */
  taker: string;
  share: number;
  /** The taker fails at messages, so it may get less done than under a lower load. */
  isFailing: boolean;
  /** A topic sends the taker at most so many at a time, which is no more than it has workers. */
  window: { topic: string; size: number } | null;
}

export interface Tried extends Tally {
  inputs: Input[];
  /** The member that was hit led its group. */
  hitLeader: boolean;
  fromUs: number;
  /** Earlier than planned when the run had too many events, and later when a backlog had to be watched. */
  toUs: number;
  /** When the first harmed request was sent; null without one. */
  firstImpactUs: number | null;
  sorts: Map<string, Tally>;
  /** The mean time of the good answers. */
  meanUs: number;
  /** The work of the run, with its warm-up. */
  events: number;
  strains: Strain[];
  /** The one that grows fastest; null when all workers keep up. */
  backlog: Backlog | null;
  /** Harm that requests do not show, by the words after its number, and the titles of broken invariants. */
  others: Map<string, number>;
  broken: string[];
}

/** Something that might have saved a run: it ends faults, or it is an input of its own. */
export interface Rescue {
  /** The subject of a sentence, in lower case: `healing the links`. */
  title: string;
  /** The inputs that it ends, each with the time in which it is in force. */
  ends: { id: string; fromUs: number; toUs: number }[];
  /** It ends all faults, which is worth telling only when no smaller act helps. */
  isAll?: true;
  adds?: Pick<Input, 'action' | 'target' | 'args'> & { afterUs: number; lastsUs?: number };
}

/** What went wrong in a run. All its futures are judged at `endUs`. */
export interface Trouble {
  /** The moments at which rescues are tried lie between these. */
  fromUs: number;
  toUs: number;
  endUs: number;
  /** A good end: the invariant holds, or requests are answered again in the last seconds. */
  goal: { promise: string; title: string } | { mostFailing: number; leastAnswered: number };
  rescues: Rescue[];
  eventsPerSec: number;
}

/** How the futures of one moment end. */
export interface Futures {
  atUs: number;
  /** The share of those with other random numbers that end well, and the mean of their failed requests. */
  well: number;
  failed: number;
  /** The future with the run's own random numbers ends well. It is the one that a branch plays. */
  isOwnWell: boolean;
}

interface Jobs {
  survey: { ask: Pick<Trial, 'fromUs' | 'toUs' | 'changed'>; result: Survey };
  trial: { ask: Trial; result: Tried };
  /** Whether a changed system makes a model. */
  runs: { ask: { changed: Scenario }; result: boolean };
  /** The scenario with the values of the knobs. */
  turned: { ask: object; result: Scenario };
  /** A sentence when nothing went wrong. */
  trouble: { ask: { nowUs: number; promise: string | null }; result: Trouble | string };
  futures: {
    ask: { trouble: Trouble; atUs: number; inputs: readonly Input[]; count: number };
    result: Futures;
  };
}

export type JobOf<K extends keyof Jobs> = Jobs[K]['ask'];
export type Job = { [K in keyof Jobs]: { does: K } & JobOf<K> }[keyof Jobs];
export type JobResult = Jobs[keyof Jobs]['result'];
export type Ask = <J extends Job>(job: J) => Promise<Jobs[J['does']]['result']>;

/** Work that pauses often, so that its thread can read messages. */
export type Sliced<T> = Generator<undefined, T, undefined>;

type Thread = (job: Job) => Promise<JobResult>;

/** Gives each job to the next free thread. */
export function sharedAmong(threads: readonly Thread[]): Ask {
  const free = [...threads];
  const waiting: ((thread: Thread) => void)[] = [];
  let failure: Promise<JobResult> | null = null;
  return async (job) => {
    const thread = free.pop() ?? (await new Promise<Thread>((resolve) => waiting.push(resolve)));
    const result = failure ?? thread(job);
    try {
      return await result;
    } catch (error) {
      failure = result;
      throw error;
    } finally {
      const next = waiting.shift();
      if (next) next(thread);
      else free.push(thread);
    }
  };
}
