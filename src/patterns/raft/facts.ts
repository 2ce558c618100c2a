/** What a server has done in one event, and why. Facts are for observers: no server acts on them. */
import type { Entry } from './log';
import type { Role } from './machine';

/** The index and term of the last entry of a log. */
export type LogEnd = { readonly index: number; readonly term: number };

/** The reasons for a refusal, in the order in which a server checks them. */
export type Refusal = 'hasLeader' | 'staleTerm' | 'alreadyVoted' | 'staleLog';

/** A server's answer to a request for its vote. */
export type VoteVerdict = {
  readonly candidate: string;
  /** The term for which the vote was requested. */
  readonly term: number;
  readonly isPreVote: boolean;
  /** Null when the vote is granted. */
  readonly refusal: Refusal | null;
  /** The server's own term, and whom it had voted for in it before; empty for nobody. */
  readonly ownTerm: number;
  readonly votedFor: string;
  readonly own: LogEnd;
  readonly theirs: LogEnd;
};

/** The voices that a server has, its own included. `needs` is null while two sets of members must both agree. */
export type Count = { readonly has: number; readonly needs: number | null };

export type Fact =
  /** The election timer has fired. `failed` is the election or pre-vote of this server that it has ended. */
  | { type: 'timedOut'; failed: (Count & { term: number; isPreVote: boolean }) | null }
  | { type: 'stood'; term: number; isPreVote: boolean; isTransfer: boolean }
  | { type: 'voted'; verdict: VoteVerdict }
  | ({ type: 'counted'; voter: string; granted: boolean; isPreVote: boolean } & Count)
  /** An answer to an election that is over, or one that came twice. */
  | { type: 'lateVote'; voter: string }
  | { type: 'won'; term: number; voters: readonly string[]; noOp: boolean }
  | { type: 'newTerm'; term: number; was: Role }
  /** The first message of this term's leader. */
  | { type: 'follows'; leader: string; term: number; was: Role }
  | { type: 'heartbeat'; leader: string }
  | { type: 'refusedOldTerm'; leader: string; term: number; ownTerm: number }
  /** The entry before the new ones is missing (`ownTerm` is null), or of another term. */
  | { type: 'refusedEntries'; leader: string; index: number; term: number; ownTerm: number | null }
  /** The entry at `from` conflicts with the leader's. The others go because they follow it. */
  | { type: 'dropped'; from: number; to: number }
  | { type: 'stored'; leader: string; entries: readonly Entry[] }
  | { type: 'appended'; entry: Entry }
  /** A follower has the log up to `index`. `isOfOldTerm`: a majority has it, but that does not commit it. */
  | ({
      type: 'confirmed';
      follower: string;
      index: number;
      isCommitted: boolean;
      isOfOldTerm: boolean;
    } & Count)
  | { type: 'goesBack'; follower: string; next: number }
  | { type: 'committed'; from: number; to: number; isLeader: boolean }
  | { type: 'compacted'; index: number }
  | { type: 'installed'; leader: string; index: number }
  | { type: 'quorumLost' }
  | { type: 'removed' };
