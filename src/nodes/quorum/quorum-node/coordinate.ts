/**
 * The common parts of reads and writes at their coordinator: the choice of nodes, and the nodes that are assumed to
 * be down.
 */
import { US_PER_MS, type CallEnd, type Message } from '../../../kernel/index';
import { arrive, createArrivals } from '../../../patterns/partitioned-log/index';
import { createTally, noteAllAsked, noteAsked, type QuorumResult } from '../../../patterns/quorum/index';
import type { ClientAnswer, ClientRequest, ReplicaBody } from '../messages';
import { counted, linked, ofNeeded } from '../../wording/phrases';
import { describeVersions } from '../wording';
import { writeToDisk } from './replica';
import {
  nodesOf,
  replicaCount,
  type DiskJob,
  type Operation,
  type QuorumContext,
  type QuorumNodeState,
} from './state';

/** Key of the policies of calls to replicas. */
export const REPLICA = 'replica';

/** The data that the kernel returns at the end of a call to a replica. */
export type Asked = {
  readonly operation: number;
  readonly owner: string;
};

export function isSuspect(ctx: QuorumContext, { suspects }: QuorumNodeState, node: string): boolean {
  const untilUs = suspects.get(node) ?? 0;
  if (untilUs <= ctx.nowUs) suspects.delete(node);
  return untilUs > ctx.nowUs;
}

/** A node did not answer, so it is assumed to be down for a while. */
export function suspect(ctx: QuorumContext, state: QuorumNodeState, node: string): void {
  if (!state.silent.has(node)) state.silent.set(node, { sinceUs: ctx.nowUs, givenUp: false });
  if (ctx.params.suspectForMs === 0) return;
  if (!isSuspect(ctx, state, node)) ctx.log(`marks ${node} as down`, { about: node });
  state.suspects.set(node, ctx.nowUs + ctx.params.suspectForMs * US_PER_MS);
}

/** A message of a node has arrived, so it is up. */
export function trust(state: QuorumNodeState, node: string): void {
  state.suspects.delete(node);
  state.silent.delete(node);
}

/**
 * Records a client's message. @returns whether it has arrived before. The network may duplicate it, but a write must
 * stay a single write [QS19]
 */
export function hasHeard({ durable: { heard } }: QuorumNodeState, { from, number }: Message): boolean {
  let arrivals = heard.get(from);
  if (arrivals === undefined) heard.set(from, (arrivals = createArrivals()));
  return !arrive(arrivals, number);
}

/**
 * Tells whether hints are still written for a node. This ends when the node has been silent for longer than the hint
 * window.
 */
export function writesHintsFor(ctx: QuorumContext, state: QuorumNodeState, node: string): boolean {
  const silence = state.silent.get(node);
  const { hintWindowMs } = ctx.params;
  if (hintWindowMs === 0 || silence === undefined) return true;
  if (ctx.nowUs - silence.sinceUs <= hintWindowMs * US_PER_MS) return true;
  if (!silence.givenUp)
    ctx.log(`stores no more hints for ${node}: it has not responded for too long`, { about: node });
  silence.givenUp = true;
  return false;
}

/** The nodes of a key: its replicas, and the stand-ins. */
export type Sides = {
  replicas: string[];
  standIns: string[];
};

export function sidesOf(ctx: QuorumContext, state: QuorumNodeState, key: number): Sides {
  const nodes = nodesOf(state, key);
  const count = replicaCount(state, ctx.params);
  const replicas = nodes.slice(0, count);
  const { split } = state;
  const inReach =
    ctx.params.countsReached && split ? replicas.filter((node) => split.side.includes(node)) : replicas;
  return { replicas: inReach, standIns: nodes.slice(count) };
}

/** Tells whether enough of the possible nodes are assumed to be up. */
export function canReach(ctx: QuorumContext, state: QuorumNodeState, sides: Sides, needed: number): boolean {
  const all = ctx.params.handoff === 'sloppy' ? [...sides.replicas, ...sides.standIns] : sides.replicas;
  return all.filter((node) => !isSuspect(ctx, state, node)).length >= needed;
}

/** Rejects a request whose quorum is out of reach. */
export function rejectUnavailable(ctx: QuorumContext, message: ClientRequest, needed: number): void {
  ctx.count('unavailable');
  ctx.explain?.(
    message.request,
    'no quorum',
    `{${ctx.id}} rejects the ${message.type}: it needs ${counted(needed, 'replica')}, and has marked too many as down.`,
  );
  ctx.reply(message, 'rejected');
}

/** Begins an operation. It is not removed before `begun` was called. */
export function beginOperation(
  state: QuorumNodeState,
  message: ClientRequest,
  key: number,
  needed: number,
): Operation {
  const operation: Operation = {
    id: ++state.operationsMade,
    message,
    key,
    tally: createTally(message.type === 'read' ? 'read' : 'write', needed),
    asked: [],
    outstanding: 1,
    replied: false,
    sent: [],
    answers: [],
    told: [],
    repairing: 0,
  };
  state.operations.set(operation.id, operation);
  return operation;
}

/** All first requests of an operation have been sent. @returns the state of the operation */
export function begun(ctx: QuorumContext, operation: Operation): QuorumResult {
  const { message, asked, tally } = operation;
  if (asked.length > 0)
    ctx.explain?.(
      message.request,
      'coordinates',
      `{${ctx.id}} coordinates the ${message.type} on ${linked(asked)}, and needs ${counted(tally.required, message.type === 'read' ? 'response' : 'ack')}.`,
    );
  operation.outstanding--;
  return noteAllAsked(operation.tally);
}

/**
 * The replicas that are asked first: all of them, or the needed number. This node comes first if it is a replica, the
 * others are in random order. Replicas that are assumed to be down come last, so that their replacements have not
 * been asked already.
 */
export function firstAsked(
  ctx: QuorumContext,
  state: QuorumNodeState,
  { replicas }: Sides,
  needed: number,
): string[] {
  const chosen = ctx.params.sendTo === 'all' ? replicas : chosenOf(ctx, replicas, needed);
  const isDown = (node: string): boolean => isSuspect(ctx, state, node);
  return [...chosen.filter((node) => !isDown(node)), ...chosen.filter(isDown)];
}

function chosenOf(ctx: QuorumContext, replicas: readonly string[], needed: number): string[] {
  const chosen = replicas.filter((node) => node === ctx.id);
  const others = replicas.filter((node) => node !== ctx.id);
  while (chosen.length < needed && others.length > 0)
    chosen.push(...others.splice(ctx.below('replicas', others.length), 1));
  return chosen;
}

/**
 * The node that replaces a replica that cannot be reached: another replica, or a stand-in; null for none.
 * @shown looks for a node to replace an unreachable replica
 */
// prettier-ignore
export function insteadOf(
  ctx: QuorumContext, state: QuorumNodeState, operation: Operation,
): string | null {
  // The first N nodes on the ring are the replicas of the key.
  const { replicas, standIns } = sidesOf(ctx, state, operation.key);

  // A sloppy quorum continues along the ring. A stand-in keeps a
  // write as a hint, and its response counts for the quorum.
  const isSloppy = ctx.params.handoff === 'sloppy';
  const candidates = isSloppy ? [...replicas, ...standIns] : replicas;

  for (const node of candidates) {
    const isAsked = operation.asked.includes(node);
    if (!isAsked && !isSuspect(ctx, state, node)) return node;
  }
  return null;
}

/** Sends a request to another node. The tally counts it, unless it is a repair. */
export function askNode(
  ctx: QuorumContext,
  operation: Operation,
  type: 'get' | 'put' | 'repair',
  node: string,
  owner: string,
): void {
  operation.outstanding++;
  if (type !== 'repair') {
    operation.asked.push(node);
    noteAsked(operation.tally);
  }
  const versions = type === 'get' ? [] : type === 'put' ? operation.sent : operation.told;
  const body: ReplicaBody = { key: operation.key, versions, owner, sentUs: ctx.nowUs };
  const data: Asked = { operation: operation.id, owner };
  ctx.call(node, type, body, {
    policies: REPLICA,
    serving: operation.message,
    data: data,
  });
}

/** Writes data of an operation to the node's own disk. @returns true when they are there at once */
export function writeOwn(
  ctx: QuorumContext,
  state: QuorumNodeState,
  operation: Operation,
  purpose: 'put' | 'repair',
  owner: string,
): boolean {
  operation.outstanding++;
  const versions = purpose === 'put' ? operation.sent : operation.told;
  const job: DiskJob = {
    entries: [[operation.key, versions.slice()]],
    owner: owner === ctx.id ? '' : owner,
    message: null,
    operation: operation.id,
    purpose,
    sentUs: ctx.nowUs,
  };
  return writeToDisk(ctx, state, job);
}

function describeResult(
  ctx: QuorumContext,
  { message, tally, told, answers }: Operation,
  isReached: boolean,
): string {
  const isRead = message.type === 'read';
  const noun = isRead ? 'response' : 'ack';
  if (isReached)
    return isRead
      ? `has its read quorum from ${linked(answers.map(({ replica }) => replica))}, and returns ${describeVersions(ctx, told)}`
      : `has its write quorum of ${counted(tally.required, noun)}, and acknowledges the ${message.type}`;
  if (tally.acks >= tally.required) return 'cannot repair a stale replica, so the read fails';
  return `gets only ${ofNeeded(tally.acks, tally.required, noun)}, so the ${message.type} fails`;
}

/** Answers the client, only once. */
export function tell(
  ctx: QuorumContext,
  operation: Operation,
  status: 'completed' | 'failed',
  body: ClientAnswer | null = null,
): void {
  if (operation.replied) return;
  operation.replied = true;
  const isReached = status === 'completed';
  if (!isReached) ctx.count('quorumsMissed');
  ctx.explain?.(
    operation.message.request,
    isReached ? 'quorum' : 'no quorum',
    `{${ctx.id}} ${describeResult(ctx, operation, isReached)}.`,
  );
  ctx.reply(operation.message, status, body && answerFor(operation.message, body));
}

/** Plain clients name their operation. They also get the newest value, with its stamp as its version. */
export function answerFor({ body }: ClientRequest, answer: ClientAnswer): ClientAnswer {
  if (body.op === undefined) return answer;
  const newest = answer.versions.toSorted((a, b) => a.stampUs - b.stampUs).at(-1);
  return { ...answer, value: newest?.deleted ? 0 : (newest?.value ?? 0), version: newest?.stampUs ?? 0 };
}

/** Tells whether no further answer can arrive. */
export function isOver({ tally }: Operation): boolean {
  return !tally.stillSending && tally.pending === 0;
}

/** Removes an operation that is answered and has no open requests. */
export function forgetWhenDone(state: QuorumNodeState, operation: Operation): void {
  if (operation.replied && operation.outstanding === 0) state.operations.delete(operation.id);
}

/** The operation of a call, with the result of the call; null when the operation has ended. */
export function operationOf(
  state: QuorumNodeState,
  end: CallEnd,
): { operation: Operation; owner: string } | null {
  const { operation: id, owner } = end.data as Asked;
  const operation = state.operations.get(id);
  if (operation === undefined) return null;
  operation.outstanding--;
  return { operation, owner };
}
