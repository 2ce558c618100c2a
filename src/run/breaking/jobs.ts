/** The runs that a report or a search for rescues asks for, and their results. All are data, for any thread. */
import type { Input } from '../../kernel/input';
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

/** A node, a group or a zone. */
export interface Part {
  name: string;
  isZone: boolean;
  members: number;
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
}

export type Fault =
  { action: 'crash' | 'kill'; part: string } | { action: 'slow'; part: string; factor: number };

/** One run. Its fault begins at `fromUs`, and the requests count that are sent from then until `toUs`. */
export interface Trial {
  seed: number;
  fault: Fault | { action: 'spike'; factor: number } | null;
  fromUs: number;
  toUs: number;
  limitUs: number;
  mostEvents: number;
}

export interface Tally {
  asked: number;
  /** Without a good answer within the limit. */
  harmed: number;
}

/** How hard a node was pressed. */
export interface Strain {
  node: string;
  group: string;
  /** The share of the time in which requests waited in its queue, and of the requests that it turned away. */
  queued: number;
  refused: number;
  /** The mean time of a request there. */
  stayUs: number;
}

export interface Tried extends Tally {
  inputs: Input[];
  /** The member that was hit led its group. */
  hitLeader: boolean;
  /** Earlier than planned when the run had too many events. */
  toUs: number;
  /** When the first harmed request was sent; null without one. */
  firstHarmUs: number | null;
  sorts: Map<string, Tally>;
  strains: Strain[];
  /** Harm that requests do not show, by the words after its number, and the titles of broken promises. */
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
  /** A good end: the promise holds, or requests are answered again in the last seconds. */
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
  survey: { ask: { fromUs: number; toUs: number }; result: Survey };
  trial: { ask: Trial; result: Tried };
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
