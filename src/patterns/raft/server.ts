/** A server as plain data. The data in `durable` survives a crash; everything else is created again. */
import { quorumOf, reachedByMajority, type Config } from './config';
import type { Count, VoteVerdict } from './facts';
import { configAt, emptyDisk, lastIndex, type Durable } from './log';
import { compiled, type Role } from './machine';
import type { RaftSettings } from './settings';
import { copyStore, type Store } from './store';

export type RaftServer = {
  readonly id: string;
  /** May be replaced at any time. */
  settings: RaftSettings;
  durable: Durable;
  role: Role;
  /** The time of the last change of role. All times are those of the server's own clock. */
  sinceUs: number;
  /** The leader of this term that the server knows; empty for none. */
  leader: string;
  /**
   * The time of the last message from a leader. A start counts too, because the server may have heard from a leader
   * before the crash.
   */
  leaderHeardUs: number;
  /** The time at which the election timer fires, and its full duration. */
  electionAtUs: number;
  electionTimeoutUs: number;
  /** The newest configuration in the log and its index. It takes effect as soon as it is in the log. */
  config: Config;
  configIndex: number;
  /** The newest configuration that is committed. */
  committedConfig: Config;
  /** Highest index that is known to be committed. Committed entries are applied at once. */
  commitIndex: number;
  store: Store;
  /** The servers that have granted a vote or a pre-vote, and those that have refused. */
  votes: string[];
  refusals: string[];
  /** Its last answer to each candidate, the newest last. It is for views. */
  verdicts: VoteVerdict[];
  /** A leader's records of the other servers; empty for all other roles. */
  peers: Peer[];
  /** Number of the leader's latest round of heartbeats. */
  round: number;
  /** Commands whose clients wait for an answer, in the order of the log. */
  waiting: WaitingCommand[];
  /** Reads that wait for a round of heartbeats, in the order of their arrival. */
  reads: WaitingRead[];
  /**
   * The target of a leadership transfer, the time limit of the transfer, and whether the target was asked to start an
   * election.
   */
  transferTo: string;
  transferUntilUs: number;
  transferAsked: boolean;
  /** The server has tried a leadership transfer in this term, so its leases are no longer safe. */
  handedOver: boolean;
};

/** The leader's record of another server. */
export type Peer = {
  readonly id: string;
  /** Index of the next entry to send, and the highest index up to which both logs are known to be equal. */
  next: number;
  match: number;
  /** The leader's round when `match` last rose. Requests of later rounds were sent after that. */
  matchRound: number;
  /** The leader does not know yet where the logs differ. It sends one message at a time, until one is accepted. */
  probing: boolean;
  /** A probe is in flight. */
  probed: boolean;
  /** The latest round that the server has answered, and the time at which the leader sent that round. */
  round: number;
  roundSentUs: number;
  heardUs: number;
};

export type WaitingCommand = {
  readonly index: number;
  /** The host's identifier for the client. */
  readonly token: number;
};

export type WaitingRead = {
  readonly token: number;
  readonly key: number;
  /** The round that a majority must answer. */
  readonly round: number;
};

/**
 * A server before its start. Its first event must be `start`. @param durable the data on its disk after a crash, or a
 * list of members for a new disk
 */
export function createServer(
  id: string,
  settings: RaftSettings,
  durable: Durable | readonly string[],
): RaftServer {
  const disk = 'currentTerm' in durable ? durable : emptyDisk(durable);
  const { snapshot } = disk;
  const newest = configAt(disk, lastIndex(disk));
  return {
    id,
    settings,
    durable: disk,
    role: compiled.chart.initial as Role,
    sinceUs: 0,
    leader: '',
    leaderHeardUs: 0,
    electionAtUs: 0,
    electionTimeoutUs: 0,
    config: newest.config,
    configIndex: newest.index,
    committedConfig: snapshot.config,
    commitIndex: snapshot.index,
    store: copyStore(snapshot.store),
    votes: [],
    refusals: [],
    verdicts: [],
    peers: [],
    round: 0,
    waiting: [],
    reads: [],
    transferTo: '',
    transferUntilUs: 0,
    transferAsked: false,
    handedOver: false,
  };
}

/** The largest number that a majority has reached, as in `reachedByMajority`. `own` is the number of this server. */
export function majorityReaches(server: RaftServer, own: number, other: (peer: Peer) => number): number {
  return reachedByMajority(server.config, server.settings.halfIsEnough, (id) => {
    if (id === server.id) return own;
    const peer = peerOf(server, id);
    return peer === undefined ? -Infinity : other(peer);
  });
}

/** So many voices, beside those that the server needs. */
export function countOf({ config, settings }: RaftServer, has: number): Count {
  return {
    has,
    needs: config.newMembers === null ? quorumOf(config.members.length, settings.halfIsEnough) : null,
  };
}

/** The leader's record of a server; undefined when the leader sends it no messages. */
export function peerOf({ peers }: RaftServer, id: string): Peer | undefined {
  for (const peer of peers) if (peer.id === id) return peer;
  return undefined;
}
