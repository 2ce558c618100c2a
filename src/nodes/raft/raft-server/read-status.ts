/** What a server would do with a read that arrived now, as an observer sees it. */
import { stateOf, US_PER_MS, type SeenWorld } from '../../../kernel/index';
import { acceptsReads, lastIndex, leaseEndUs, quorumOf } from '../../../patterns/raft/index';
import { keyName } from '../../toolkit/commands';
import { counted } from '../../wording/phrases';
import type { ReadStatus } from '../../display/view';
import { RAFT_SERVER } from '../kinds';
import type { RaftNodeState } from './state';

/** The value of the first key, and by how many entries it lags the member which has applied the most. */
function uncheckedStatus(server: RaftNodeState, { nodes }: SeenWorld): ReadStatus {
  const newest = nodes
    .flatMap((node) => (server.config.members.includes(node.id) ? (stateOf(node, RAFT_SERVER) ?? []) : []))
    .reduce((best, one) => (one.commitIndex > best.commitIndex ? one : best), server);
  const behind = newest.commitIndex - server.commitIndex;
  const text = `serves ${keyName(0)}=${server.store.values.get(0) ?? '∅'}, ${behind} behind`;
  if (behind === 0) return { text, tone: 'calm' };
  // After each write, a healthy follower has the entry and applies it with the next heartbeat.
  return { text, tone: lastIndex(server.durable) >= newest.commitIndex ? 'warn' : 'bad' };
}

function waitingText({ reads }: RaftNodeState): string {
  return counted(reads.length, 'read awaits', 'reads await');
}

/** A dot for each acknowledgement that the oldest waiting read needs, the leader's own included. */
function readIndexStatus(server: RaftNodeState): ReadStatus {
  const { reads, peers, config, settings } = server;
  const oldest = reads.at(0);
  const needs = config.newMembers ? 0 : quorumOf(config.members.length, settings.halfIsEnough);
  const has = oldest ? 1 + peers.filter(({ round }) => round >= oldest.round).length : 0;
  return {
    text: oldest || needs === 0 ? `${waitingText(server)} acks` : `a read needs ${counted(needs, 'ack')}`,
    tone: 'calm',
    acks: Array.from({ length: needs }, (_, i) => i < has),
  };
}

function leaseStatus(server: RaftNodeState, { nodes, nowUs }: SeenWorld): ReadStatus | null {
  const node = nodes.find(({ id }) => id === server.id);
  if (!node) return null;
  const clockUs = node.clockUs + (nowUs - node.clockAtUs) * node.clockRate;
  const leftUs = leaseEndUs(server, clockUs) - clockUs;
  if (leftUs <= 0) return { text: `no lease: ${waitingText(server)} acks`, tone: 'warn', ratio: 0 };
  const { electionTimeoutMinUs, clockRateBound } = server.settings;
  const ratio = Math.min(1, (leftUs * clockRateBound) / electionTimeoutMinUs);
  return { text: `reads at once for ${Math.ceil(leftUs / US_PER_MS)} ms`, tone: 'calm', ratio };
}

/** Null for a server that redirects reads, or makes log entries of them. */
export function readStatusOf(server: RaftNodeState, world: SeenWorld): ReadStatus | null {
  const { reads } = server.settings;
  if (reads === 'log' || !acceptsReads(server)) return null;
  if (reads === 'lease') return leaseStatus(server, world);
  return reads === 'readIndex' ? readIndexStatus(server) : uncheckedStatus(server, world);
}
