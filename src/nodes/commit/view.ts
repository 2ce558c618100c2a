/** The data of coordinators and participants that views may read. This file has only types. */
import type {
  CommitMessage,
  CommitRecord,
  CoordinatorStateName,
  ParticipantStateName,
} from '../../patterns/two-phase-commit/index';

export type Transactions = {
  name: 'transactions';
  ask: null;
  picture: CoordinatorPicture | ParticipantPicture;
};

export type CoordinatorPicture = CommitterPicture & {
  role: 'coordinator';
  hasPreCommit?: boolean;
  /** The messages of the last transactions between all nodes, as an observer sees them. */
  hops?: readonly (readonly [transaction: number, hops: readonly Hop[]])[];
};

/** A message with all its repeats. `atUs` is the time of the first. Without a fate, one of them has arrived. */
export type Hop = {
  from: string;
  to: string;
  says: CommitMessage;
  atUs: number;
  fate?: 'on-its-way' | 'lost';
};

export type ParticipantPicture = CommitterPicture & {
  role: 'participant';
  /** The last transactions for which it has voted yes. */
  voted?: readonly number[];
  /**
   * The holder of each lock, and the transactions that wait for it. Negative numbers are requests outside
   * transactions, 0 is no holder.
   */
  locks: readonly { row: number; holder: number; waiting: readonly number[] }[];
};

/** The data of both kinds. While a node is down, it comes from its disk. */
type CommitterPicture = {
  transactions: readonly OpenTransaction[];
  ended: readonly { transaction: number; committed: boolean; row: number; atUs: number }[];
  /** The last record of each transaction. */
  log: readonly { transaction: number; record: CommitRecord; row: number; atUs: number }[];
};

export type OpenTransaction = {
  id: number;
  row: number;
  mode: CoordinatorStateName | ParticipantStateName;
  sinceUs: number;
  /** The participant is in doubt, and had to ask for the decision. */
  blocked: boolean;
  /** At the coordinator: the yes votes that it has, and those that it needs. */
  votes?: readonly [has: number, needs: number];
};
