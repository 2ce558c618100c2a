/** Anti-entropy: two replicas compare Merkle trees of their common keys, and exchange the data that differ. */
import { isAnswered, murmur3, type Asked, type Ended } from '../../../kernel/index';
import {
  childrenOf,
  createTree,
  DEPTH,
  differing,
  digestsOf,
  leafOf,
  type Digests,
  type Tree,
} from '../../../patterns/merkle/index';
import type { Version } from '../../../patterns/quorum/index';
import type { Entries, QuorumMessages } from '../messages';
import { REPLICA, trust } from './coordinate';
import { writeToDisk } from './replica';
import { replicasOf, type QuorumContext, type QuorumNodeState } from './state';

/** The data for which both this node and another one are replicas. */
function sharedEntries(
  ctx: QuorumContext,
  state: QuorumNodeState,
  other: string,
  leaves: readonly number[] | null,
): Entries {
  return [...state.durable.store]
    .filter(([key]) => leaves === null || leaves.includes(leafOf(key)))
    .filter(([key]) => [ctx.id, other].every((node) => replicasOf(state, ctx.params, key).includes(node)))
    .map(([key, versions]) => [key, versions.slice()] as const);
}

function treeOf(ctx: QuorumContext, state: QuorumNodeState, other: string): Tree {
  return createTree(sharedEntries(ctx, state, other, null).map(([key, versions]) => [key, hashOf(versions)]));
}

function hashOf(versions: readonly Version[]): number {
  return murmur3(versions.map(({ node, count }) => `${node}:${count}`).join(' '));
}

/** Begins a comparison with a random other node. */
export function beginCompare(ctx: QuorumContext, state: QuorumNodeState): void {
  const others = state.ring.members.filter((node) => node !== ctx.id);
  if (others.length > 0) sendDigests(ctx, state, others[ctx.below('compare', others.length)], 0, [0]);
}

function sendDigests(
  ctx: QuorumContext,
  state: QuorumNodeState,
  other: string,
  level: number,
  places: readonly number[],
): void {
  const digests = digestsOf(treeOf(ctx, state, other), level, places);
  ctx.count('digestsSent', places.length);
  ctx.call(other, 'compare', digests, { policies: REPLICA, control: true, data: digests });
}

/** Handles the digests of another node, and answers which of them differ. */
export function onCompare(
  ctx: QuorumContext,
  state: QuorumNodeState,
  message: Asked<QuorumMessages, 'compare'>,
): void {
  const digests = message.body;
  ctx.reply(message, 'completed', { differ: differing(treeOf(ctx, state, message.from), digests) });
}

/** Compares the children of nodes that differ. For leaves, it exchanges the data. */
export function onCompareEnd(
  ctx: QuorumContext,
  state: QuorumNodeState,
  end: Ended<QuorumMessages, 'compare'>,
): void {
  if (!isAnswered(end)) return;
  trust(state, end.to);
  const { level } = end.data as Digests;
  const { differ } = end.answer;
  if (differ.length === 0) return;
  if (level < DEPTH) sendDigests(ctx, state, end.to, level + 1, childrenOf(differ));
  else {
    const entries = sharedEntries(ctx, state, end.to, differ);
    const body = { leaves: differ, entries };
    ctx.call(end.to, 'exchange', body, { policies: REPLICA, control: true, data: body });
  }
}

/** Another node has sent its data of some leaves. It gets this node's data of the same leaves. */
export function onExchange(
  ctx: QuorumContext,
  state: QuorumNodeState,
  message: Asked<QuorumMessages, 'exchange'>,
): void {
  const { leaves, entries } = message.body;
  const own = sharedEntries(ctx, state, message.from, leaves);
  ctx.reply(message, 'completed', { entries: own });
  take(ctx, state, entries);
}

export function onExchangeEnd(
  ctx: QuorumContext,
  state: QuorumNodeState,
  end: Ended<QuorumMessages, 'exchange'>,
): void {
  if (isAnswered(end)) take(ctx, state, end.answer.entries);
}

function take(ctx: QuorumContext, state: QuorumNodeState, entries: Entries): void {
  if (entries.length === 0) return;
  ctx.count('keysExchanged', entries.length);
  const own = entries.map(([key, versions]) => [key, versions.slice()] as const);
  writeToDisk(ctx, state, {
    entries: own,
    owner: '',
    message: null,
    operation: 0,
    purpose: 'quiet',
    sentUs: 0,
  });
}
