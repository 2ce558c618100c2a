/** The state of a client of a Raft cluster: its sessions, and the history of their operations. */
import type { Context } from '../../../kernel/index';
import { createClientHistory } from '../../serving/client-history';
import type { Sessions } from '../../serving/client-sessions';
import type { RaftMessages } from '../messages';
import type { raftClientParams } from './params';

export type ClientContext = Context<typeof raftClientParams, RaftMessages>;

export type ClientState = Sessions & {
  /** The server for the next request. */
  leader: string;
  /** The last known value of each key, which a compare-and-set expects. */
  seen: Map<number, number | null>;
  /** The newest entry that an answer has included. */
  seenIndex: number;
};

export function createClient(): ClientState {
  return {
    durable: createClientHistory(),
    sessions: [],
    heldBack: [],
    leader: '',
    seen: new Map(),
    seenIndex: 0,
  };
}
