/** Why a node of a quorum store rejects requests, or holds them up. */
import type { Wait, WaitContext } from '../../display/index';
import { waitForAbsent } from '../../display/waits';
import { takenNow } from './splitting';
import { needsOf, replicaCount, type QuorumNodeState, type QuorumParams } from './state';

/** Null while this side of a partition accepts all requests. */
export function rejectionBySide(me: string, state: QuorumNodeState, params: QuorumParams): Wait | null {
  const taken = takenNow(state, params);
  if (taken === 'all') return null;
  const of = taken === 'staleReads' ? 'writes' : 'requests';
  const why = params.whenSplit === 'stop' ? 'cannot reach every replica' : 'has no majority';
  return { reason: 'partitioned', of, says: `{${me}} ${why}, so it rejects ${of}` };
}

/** Null while a write gets through the queue of the disk before its coordinator times out. */
export function waitForDisk(me: string, { disk }: QuorumNodeState, params: QuorumParams): Wait | null {
  if (disk.queue.length * params.writeTimeMs <= params.replicaTimeoutMs) return null;
  const says = `{${me}} is overloaded: it writes one value at a time, in ${params.writeTimeMs} ms (writeTimeMs)`;
  return { reason: 'diskBacklog', of: 'writes', says };
}

function waitForReplicas(context: WaitContext<QuorumNodeState, QuorumParams>): Wait | null {
  const { state, params, reaches, lately } = context;
  const { members } = state.ring;
  const replicas = replicaCount(state, params);
  const { read, write } = needsOf(params, replicas);
  const reached = members.filter((id) => reaches(id)).length;
  // In the worst case all absent nodes are replicas of the same key. Only failed requests show that it has such a key.
  const hasFailed = lately('unavailable') + lately('quorumsMissed') > 0;
  const left = params.handoff === 'sloppy' || !hasFailed ? reached : replicas - (members.length - reached);
  if (left >= Math.max(read, write) || (params.countsReached && state.split)) return null;
  const [of, noun, needed] =
    left < read ? (['requests', 'read', read] as const) : (['writes', 'write', write] as const);
  const says = `${noun}s miss their quorum of ${needed} without`;
  return waitForAbsent(context, members, { reason: 'noQuorum', of, says });
}

export function whyWaiting(context: WaitContext<QuorumNodeState, QuorumParams>): Wait | null {
  const { me, state, params } = context;
  return (
    rejectionBySide(me.id, state, params) ?? waitForReplicas(context) ?? waitForDisk(me.id, state, params)
  );
}
