/** All votes of a cluster, as only an observer can count them. */
import { appendToLog, changedNodes, createLog, logItem, stateOf } from '../../../../kernel/index';
import type { AppendLog, SeenWorld } from '../../../../kernel/index';
import { isSame, quorumOf, type Ballot, type Vote } from '../../../../patterns/paxos/index';
import { PAXOS_SERVER } from '../../kinds';
import type { PaxosNodeState } from '../../paxos-server/state';

/** A value in one ballot, and who has voted for it. */
export type Poll = {
  proposal: Vote;
  voters: string[];
  /** Voters that have lost this vote. */
  forgotten: string[];
  boundBy: { voter: string; ballot: Ballot } | null;
};

export type Tally = {
  quorum: number;
  /** The polls of open and of recent slots. */
  polls: Map<number, Poll[]>;
  /** What was chosen first: for the slots from 1 on, and for those after a gap. */
  chosen: AppendLog<Vote>;
  chosenAhead: Map<number, Vote>;
};

/** Polls are kept for at least so many chosen slots, and for so many ballots of one slot. */
const SLOTS_KEPT = 32;
const POLLS_KEPT = 32;

export function createTally(server: Readonly<PaxosNodeState>): Tally {
  const quorum = quorumOf(server, 'voteQuorum');
  return { quorum, polls: new Map(), chosen: createLog<Vote>(), chosenAhead: new Map() };
}

/** The servers that may have news, with the name of their cluster. News may be read twice. */
export function serversIn(world: SeenWorld, only: number): [string, Readonly<PaxosNodeState>][] {
  const found: [string, Readonly<PaxosNodeState>][] = [];
  for (const node of changedNodes(world, only)) {
    const server = stateOf(node, PAXOS_SERVER);
    if (server && server.role !== 'stopped') found.push([String(node.params.group), server]);
  }
  return found;
}

export function chosenIn({ chosen, chosenAhead }: Tally, slot: number): Vote | undefined {
  return logItem(chosen, slot - 1) ?? chosenAhead.get(slot);
}

export function pollOf(tally: Tally, proposal: Vote): Poll {
  const polls = tally.polls.get(proposal.slot) ?? [];
  const known = polls.find((poll) => isSame(poll.proposal.ballot, proposal.ballot));
  if (known) return known;
  const poll: Poll = { proposal, voters: [], forgotten: [], boundBy: null };
  // A duel makes ballots without end.
  if (polls.push(poll) > POLLS_KEPT) polls.shift();
  tally.polls.set(proposal.slot, polls);
  return poll;
}

/**
 * Counts a vote.
 * @param kept a slot whose polls must stay
 * @returns whether it completes a quorum
 */
export function countVote(tally: Tally, voter: string, vote: Vote, kept = 0): boolean {
  const { voters } = pollOf(tally, vote);
  if (voters.includes(voter) || voters.push(voter) !== tally.quorum) return false;
  const { chosen, chosenAhead, polls } = tally;
  if (!chosenIn(tally, vote.slot)) chosenAhead.set(vote.slot, vote);
  for (let next; (next = chosenAhead.get(chosen.length + 1));) {
    chosenAhead.delete(next.slot);
    appendToLog(chosen, next);
    if (chosen.length % SLOTS_KEPT !== 0) continue;
    for (const slot of polls.keys())
      if (slot <= chosen.length - SLOTS_KEPT && slot !== kept) polls.delete(slot);
  }
  return true;
}
