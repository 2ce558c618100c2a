/** The messages between servers. Every message carries its sender's term. */
import type { Entry, LogSnapshot } from './log';

/**
 * Asks for a vote, or (`preVote`) whether the receiver would vote. For a pre-vote, `term` is the term that the
 * election would have.
 */
export type RequestVote = {
  readonly type: 'requestVote' | 'preVote';
  readonly term: number;
  /** Index and term of the last entry in the candidate's log. */
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** The leader itself asked for this election. */
  readonly transfer: boolean;
};

export type VoteReply = {
  readonly type: 'voteReply' | 'preVoteReply';
  readonly term: number;
  /** The term for which the vote was requested. */
  readonly asked: number;
  readonly granted: boolean;
};

/** New entries, or none in a heartbeat. */
export type AppendEntries = {
  readonly type: 'append';
  readonly term: number;
  /** Index and term of the entry before the new ones. The follower must have this entry. */
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  /** The leader's commit index. */
  readonly leaderCommit: number;
  /**
   * Number of the leader's round of heartbeats, and the leader's clock at the time of sending. The answer repeats
   * both.
   */
  readonly round: number;
  readonly sentUs: number;
};

export type AppendReply = {
  readonly type: 'appendReply';
  readonly term: number;
  readonly ok: boolean;
  /** When accepted: the logs agree up to this index. When refused: the index of the entry that did not match. */
  readonly index: number;
  /** When refused: the next index to try, and the term of the follower's entry there; 0 when the log is too short. */
  readonly hintIndex: number;
  readonly hintTerm: number;
  readonly round: number;
  readonly sentUs: number;
};

/** Sent when the leader's log no longer has the entries that the follower lacks. */
export type InstallSnapshot = {
  readonly type: 'snapshot';
  readonly term: number;
  readonly snapshot: LogSnapshot;
  readonly round: number;
  readonly sentUs: number;
};

/** The leader wants the receiver to stand for election at once. */
export type TimeoutNow = {
  readonly type: 'timeoutNow';
  readonly term: number;
};

/** The request of an operator. It is sent to every server, and the leader carries it out. */
export type Wish = {
  readonly type: 'wish';
  readonly term: number;
  readonly what: 'transfer' | 'add' | 'remove';
  /** The servers that the request is about. A transfer has only one target: the first. */
  readonly servers: readonly string[];
};

export type RaftMessage =
  | RequestVote
  | VoteReply
  | AppendEntries
  | AppendReply
  | InstallSnapshot
  | TimeoutNow
  | Wish;
