/** The reasons and counts of an event. The server itself needs none of them. */
import type { Change, Difference } from './history';
import type { RoleEvent } from './machine';
import type { Vote } from './messages';
import type { Zxid } from './zxid';

export type Fact =
  /** `leader` is the one that it has followed; empty for none. */
  | { type: 'looks'; why: RoleEvent['type']; leader: string }
  | { type: 'changedVote'; from: Vote; to: Vote }
  /** It has heard of a later round, in which its own vote is still the best. */
  | { type: 'joinedRound' }
  | { type: 'gotVote'; from: string; leader: string; isNew: boolean }
  | { type: 'decided'; leader: string }
  | { type: 'connected'; from: string }
  | { type: 'choseEpoch'; epoch: number }
  | { type: 'acceptedEpoch'; epoch: number; isNew: boolean }
  /** A follower has accepted the epoch, or has stored the history. `isLate`: a majority was there before. */
  | { type: 'answered'; from: string; zxid: Zxid; isLate: boolean }
  | { type: 'confirmed'; from: string; isLate: boolean }
  | { type: 'synced'; difference: Difference; dropped: Change[] }
  | { type: 'settles' }
  | { type: 'discovered' }
  | { type: 'opened' }
  | { type: 'follows' }
  | { type: 'lostFollower'; follower: string; why: 'gap' | 'silence' | 'closed' }
  | { type: 'logged'; change: Change }
  | { type: 'acked'; from: string; zxid: Zxid; holders: string[] }
  | { type: 'committed'; zxid: Zxid; holders: string[] }
  | { type: 'toldCommit'; zxid: Zxid };
