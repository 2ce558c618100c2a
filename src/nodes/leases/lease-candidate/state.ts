import type { EventHandle } from '../../../kernel/index';
import type { Leasing } from '../leasing';

export type CandidateState = {
  leasing: Leasing;
  /** The last answer of the storage, as the leader knows it; null before the first. */
  known: { value: number; version: number } | null;
  /** The timer of the next job. */
  job: EventHandle;
  /** Logical request of the current job, and its start; 0 for none. */
  request: number;
  startedAtUs: number;
  terms: number;
  done: number;
  note: string;
};
