/** The history of ballots that the board shows. */
import { isHigher, isSame, quorumOf, type Ballot, type News } from '../../../../patterns/paxos/index';
import type { PaxosNodeState } from '../../paxos-server/state';
import { createTally, pollOf, type Poll, type Tally } from './tally';

/** Phase 1 of a ballot. */
export type Asking = {
  ballot: Ballot;
  /** The slot that tells most about it: the first that it proposes, or before that the first that it asks for. */
  slot: number;
  hasProposed: boolean;
  /** The proposer's own value; may be empty. */
  wanted: string;
  promisers: string[];
  /** Promisers that have lost this promise. */
  forgotten: string[];
};

export type Ballots = {
  tally: Tally;
  members: string[];
  promiseQuorum: number;
  /** The last ones, the oldest first. */
  askings: Asking[];
  /** The present promise of each server. */
  promised: Map<string, Ballot>;
  newestSlot: number;
  /** The first slot for which two writes were chosen, or else the first with two values; 0 for none. */
  brokenSlot: number;
  hasRivalWrites: boolean;
  /** When a value was last chosen. */
  decidedUs: number;
  /** By session, a copy of the newest poll for each request that the user has sent. */
  userPolls: Map<string, Poll>;
};

const ASKINGS_KEPT = 8;

export function createBallots(server: Readonly<PaxosNodeState>): Ballots {
  return {
    tally: createTally(server),
    members: [...server.durable.members],
    promiseQuorum: quorumOf(server, 'promiseQuorum'),
    askings: [],
    promised: new Map(),
    newestSlot: 0,
    brokenSlot: 0,
    hasRivalWrites: false,
    decidedUs: 0,
    userPolls: new Map(),
  };
}

export function askingOf({ askings }: Ballots, ballot: Ballot): Asking | undefined {
  return askings.find((asking) => isSame(asking.ballot, ballot));
}

/** The slot whose ballots stay on the board: a broken one, or else that of the highest ballot. */
export function pinnedSlot({ brokenSlot, askings }: Ballots): number {
  if (brokenSlot > 0) return brokenSlot;
  const highest = askings.reduce<Asking | null>((a, b) => (a && !isHigher(b.ballot, a.ballot) ? a : b), null);
  return highest?.slot ?? 1;
}

function add(ids: string[] | undefined, id: string): void {
  if (ids && !ids.includes(id)) ids.push(id);
}

/** Notes everything but votes. */
export function note(ballots: Ballots, id: string, news: News): void {
  const { askings, tally } = ballots;
  if (news.type === 'asked' && !askingOf(ballots, news.ballot)) {
    const { ballot, slot, wanted } = news;
    askings.push({ ballot, slot, wanted, hasProposed: false, promisers: [], forgotten: [] });
    if (askings.length > ASKINGS_KEPT) askings.shift();
  } else if (news.type === 'promised') add(askingOf(ballots, news.ballot)?.promisers, id);
  else if (news.type === 'proposed') {
    const { proposal, boundBy } = news;
    pollOf(tally, proposal).boundBy = boundBy && { ...boundBy };
    ballots.newestSlot = Math.max(ballots.newestSlot, proposal.slot);
    const asking = askingOf(ballots, proposal.ballot);
    if (!asking || asking.hasProposed) return;
    // The slot of its own value was chosen long ago.
    if (asking.slot !== proposal.slot) asking.wanted = '';
    asking.slot = proposal.slot;
    asking.hasProposed = true;
  } else if (news.type === 'forgot') {
    for (const vote of news.votes) add(pollOf(tally, vote).forgotten, id);
    if (news.promise) add(askingOf(ballots, news.promise)?.forgotten, id);
  }
}
