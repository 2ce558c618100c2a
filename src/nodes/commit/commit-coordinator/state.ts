/** The state of a coordinator: its log, and in memory the transactions that have not ended. */
import type { Context, EventHandle, Shared } from '../../../kernel/index';
import type { CommitRules, Coordination } from '../../../patterns/two-phase-commit/index';
import type { CommitDisk, Committer } from '../committing';
import type { Followed } from '../transaction-machine';
import type { ClientRequest, CommitMessages, CommitTerms } from '../messages';
import type { coordinatorParams } from './params';

export type CoordinatorContext = Context<typeof coordinatorParams, CommitMessages>;

/** A transaction that has not ended. */
export type OpenTransaction = {
  id: number;
  terms: CommitTerms & Shared;
  rules: CommitRules & Shared;
  coordination: Coordination;
  /** The request of the client; null after the answer and after a crash. */
  client: ClientRequest | null;
  beganAtUs: number;
  patience: EventHandle;
};

export type CoordinatorState = Committer & {
  durable: CommitDisk & {
    /** Numbers are reserved on the disk in blocks, so that none is used twice after a crash. */
    lastNumber: number;
    /** For each participant, the newest transaction that it has begun, as far as the coordinator knows. */
    begun: Map<number, number>;
  };
  open: Map<number, OpenTransaction>;
  followed: Followed;
  note: string;
};
