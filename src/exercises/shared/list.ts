/** The list of coding exercises. */
import type { FaultSet, WorkloadName } from '../../nodes/own-code/shared/rules';
import type { Fit } from './fitting';
import { raftFrom, STARTERS } from './starters';
import { TASKS, type Task } from './tasks';
import { TITLES, type ExerciseId } from './titles';

interface Setup {
  workload: WorkloadName;
  nodes: number;
  /** The node `lin-kv` stands beside them. */
  hasStore: boolean;
  ratePerSec: number;
  latencyMs: number;
  faults: FaultSet;
  maxFaults: number;
  /** Every second seed is a storm. */
  hasStorms: boolean;
  /** Some seeds have the most requests that the clients can send. */
  hasRush?: true;
  /** The most requests of a burst. */
  burst: number;
  /** The runs of one check. */
  seeds: number;
  /** For the run without faults. `figures.ts` has their meanings and units. */
  limits: Partial<Record<'messages' | 'answered' | 'median' | 'longest' | 'allowed' | 'paid', number>>;
  /** A majority of its nodes should be enough to answer. A pass says when it is not. */
  isByMajority?: true;
  /** The learner goes on with their code of this exercise. */
  startsFrom?: ExerciseId;
}

export interface Exercise extends Setup, Task {
  id: ExerciseId;
  /** From 1. */
  number: number;
  title: string;
  lab: string;
  /** JavaScript, for a learner who has no earlier draft. */
  starter: string;
  /** What one program changes about it. */
  fit?: Fit;
}

const USUAL = {
  hasStore: false,
  ratePerSec: 20,
  latencyMs: 10,
  maxFaults: 4,
  hasStorms: false,
  burst: 1_200,
  seeds: 100,
  limits: {},
};

const SETUPS: Record<ExerciseId, Setup> = {
  echo: { ...USUAL, workload: 'echo', nodes: 1, faults: 'none', seeds: 10 },
  ids: {
    ...USUAL,
    workload: 'unique-ids',
    nodes: 3,
    faults: 'crashes',
    hasRush: true,
    burst: 12_000,
    limits: { messages: 0 },
  },
  spread: { ...USUAL, workload: 'broadcast', nodes: 5, faults: 'none', seeds: 10, limits: { messages: 4 } },
  broadcast: {
    ...USUAL,
    workload: 'broadcast',
    nodes: 5,
    faults: 'network',
    limits: { messages: 10 },
    startsFrom: 'spread',
  },
  thrift: {
    ...USUAL,
    workload: 'broadcast',
    nodes: 25,
    ratePerSec: 100,
    latencyMs: 100,
    faults: 'partitions',
    maxFaults: 1,
    seeds: 10,
    limits: { messages: 20, median: 1, longest: 2 },
    startsFrom: 'broadcast',
  },
  counter: { ...USUAL, workload: 'g-counter', nodes: 3, faults: 'all', limits: { messages: 5 } },
  cas: {
    ...USUAL,
    workload: 'g-counter',
    nodes: 3,
    hasStore: true,
    faults: 'delays',
    limits: { answered: 95 },
  },
  register: {
    ...USUAL,
    workload: 'register',
    nodes: 3,
    ratePerSec: 60,
    faults: 'all',
    maxFaults: 10,
    limits: { messages: 10, answered: 95 },
    isByMajority: true,
  },
  election: {
    ...USUAL,
    workload: 'election',
    nodes: 3,
    ratePerSec: 60,
    faults: 'all',
    maxFaults: 16,
    hasStorms: true,
    isByMajority: true,
  },
  raft: {
    ...USUAL,
    workload: 'lin-kv',
    nodes: 5,
    ratePerSec: 30,
    faults: 'all',
    maxFaults: 10,
    hasStorms: true,
    limits: { messages: 20, answered: 90 },
    isByMajority: true,
    startsFrom: 'election',
  },
  limiter: {
    ...USUAL,
    workload: 'rate-limit',
    nodes: 3,
    hasStore: true,
    ratePerSec: 30,
    faults: 'all',
    limits: { allowed: 90, answered: 95 },
  },
  payment: {
    ...USUAL,
    workload: 'payment',
    nodes: 3,
    hasStore: true,
    faults: 'all',
    burst: 3_600,
    limits: { paid: 100 },
  },
};

export const exercises: readonly Exercise[] = TITLES.map((one, index) => ({
  ...one,
  ...SETUPS[one.id],
  ...TASKS[one.id],
  number: index + 1,
  starter: STARTERS[one.id],
}));

export function exerciseOf(id: string): Exercise | undefined {
  return exercises.find((exercise) => exercise.id === id);
}

/** The first text of the editor. @param earlier the learner's draft of the exercise `startsFrom` */
export function starterOf({ id, starter, startsFrom }: Exercise, earlier = ''): string {
  if (!startsFrom || earlier.trim() === '' || earlier === STARTERS[startsFrom]) return starter;
  return id === 'raft' ? raftFrom(earlier) : earlier;
}
