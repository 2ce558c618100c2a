/** The messages between tallies, their store and the display. Votes travel in the messages of the log. */
import type { Shared } from '../../kernel/index';
import type { LogMessages } from '../partitioned-log/messages';

export type VotingMessages = LogMessages & {
  tallied: { note: { readonly reports: readonly Report[] } };
  standings: { question: null; answer: { readonly reports: readonly Report[] } };
};

/** The whole count of one partition, so a lost or repeated report does no harm. */
export type Report = Shared & {
  readonly partition: number;
  /** The number of all partitions. */
  readonly partitions: number;
  readonly atUs: number;
  readonly position: number;
  readonly votes: readonly number[];
  readonly isClosed: boolean;
};
