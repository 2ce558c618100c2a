/** The reasons and counts of an event, beside its news. The replica itself needs none of them. */
import type { Phase } from './machine';
import type { Proposal, Request, ViewChange } from './messages';

export type Fact =
  /** A request that is not executed yet. */
  | { type: 'asked'; request: Request; isNew: boolean; isFromClient: boolean; startsTimer: boolean }
  | { type: 'numbered'; proposal: Proposal }
  /** The primary gives a request no number yet. */
  | { type: 'held'; why: 'logIsFull' | 'stalls' | 'wantsRival' }
  /** A lying primary tells one side the proposal, and the other side its rival. */
  | { type: 'split'; proposal: Proposal; rival: Proposal; sides: readonly [string[], string[]] }
  | { type: 'signedBoth' }
  /** `signed` and `phase` are those of the number before the event. */
  | { type: 'offered'; proposal: Proposal; signed: Proposal | null }
  | {
      type: 'gotVote';
      from: string;
      vote: 'prepare' | 'commit';
      proposal: Proposal;
      signed: Proposal | null;
      phase: Phase;
    }
  /** For the request that it has signed. The pre-prepare is one of the signatures. */
  | { type: 'counted'; signatures: number; commits: number }
  | { type: 'left'; from: number; hadBegun: boolean; view: number; why: 'timeout' | 'othersLeft' }
  | { type: 'gotChange'; change: ViewChange; isNew: boolean }
  /** `again`: how many numbers the new view takes over from the certificates. */
  | { type: 'entered'; view: number; again: number }
  | { type: 'stable'; seq: number }
  | { type: 'stuck' };
