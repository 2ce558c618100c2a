/** The lifecycle of a node: start, crash, pause, slowdown, clock faults, joining and leaving. */
import type { AnyNodeKind } from './contract';
import type { Plain, Shared } from '../plain';
import { failAllInFlight } from '../metrics/request-cohorts';
import { resetGauges, sampleGauges } from '../metrics/gauges';
import { countLosses } from './losses';
import { requestOffset } from '../metrics/metrics';
import {
  AT,
  cancelEvent,
  forEachPending,
  handleOf,
  LINK_STRIDE,
  META,
  moveEvent,
  PARKED_US,
  pendingInOrder,
  slotOf,
  STRIDE,
  type EventHandle,
  type EventQueue,
} from '../events/queue';
import { lacksField } from '../network/expects';
import { EVENT } from '../events/events';
import { closeConnections } from '../faults/kill';
import { markArrived } from '../network/network';
import { continueScaling, notifyMembers, SCALING_TIMER, scheduleScalingCheck } from '../groups/scaling';
import type { Simulation } from '../simulation';
import type { Message } from '../network/message';
import { ENTRY } from '../trace/trace';
import type { SimNode } from '../world';

/** Starts a node that is not running. After a crash the node starts from its durable state. */
export function bootNode(sim: Simulation, node: SimNode): void {
  const durable = durableOf(node);
  const kind = sim.kindOf(node);
  node.died = '';
  node.sinceUs = sim.world.nowUs;
  traceLifecycle(sim, node, durable === undefined ? 'starts' : 'restarts');
  const context = sim.enter(node);
  node.state = durable !== undefined && kind.restart ? kind.restart(context, durable) : kind.boot(context);
  // `up` is set last, so that every node that is up has its complete state.
  node.up = true;
  if (node.scaling !== null) scheduleScalingCheck(sim, node, 0);
  sampleGauges(sim, node, sim.world.nowUs);
}

function durableOf(node: SimNode): Plain | undefined {
  const state = node.state as { durable?: Plain } | null;
  return state === null ? undefined : state.durable;
}

export type LifecycleChange = 'starts' | 'restarts' | 'crashes' | 'dies' | 'leaves' | 'pauses' | 'resumes';

/** The trace entry of a lifecycle change. `what` describes it for the user. */
export interface LifecycleEntry extends Shared {
  readonly change: LifecycleChange;
  readonly what: string;
}

/** Adds a lifecycle change to the trace. `what` is for display and is not hashed. */
function traceLifecycle(
  sim: Simulation,
  node: SimNode,
  change: LifecycleChange,
  what: string = change,
): void {
  sim.touched[node.index]++;
  const entry: LifecycleEntry = { $shared: true, change, what };
  sim.emit(ENTRY.node, node.index, sim.model.names.hashRare(change), entry);
}

/**
 * Stops a node at once. Its timers, work, calls and open requests are lost; only `state.durable` is kept.
 * @param reason why the node died; empty when a fault stopped it
 */
export function crashNode(sim: Simulation, node: SimNode, reason: string): void {
  stopNode(sim, node, reason);
  if (reason === '') traceLifecycle(sim, node, 'crashes');
  else traceLifecycle(sim, node, 'dies', `dies: ${reason}`);
}

/** Stops a node as a crash does, but resets its connections, so that callers notice at once. */
export function killNode(sim: Simulation, node: SimNode): void {
  closeConnections(sim, node);
  stopNode(sim, node, '');
  traceLifecycle(sim, node, 'crashes', 'is killed');
}

function stopNode(sim: Simulation, node: SimNode, reason: string): void {
  const { metrics } = sim.world;
  sampleGauges(sim, node, sim.world.nowUs);
  sim.kindOf(node).onLoss?.(sim.enter(node), node.state);
  node.up = false;
  node.died = reason;
  node.sinceUs = sim.world.nowUs;
  cancelOwnEvents(sim, node);
  for (const handle of node.parked) dropParked(sim, handle);
  const firstRequestCounter = sim.model.nodeMetrics[node.index].requests;
  metrics.counters[firstRequestCounter + requestOffset('lost')] += node.openRequests + node.openLogical;
  metrics.counters[sim.model.runRequests + requestOffset('lost')] += node.openLogical;
  failAllInFlight(metrics, node.index);
  const durable = durableOf(node);
  node.parked = [];
  node.heldWork = [];
  node.openRequests = 0;
  node.openLogical = 0;
  node.calls = [];
  node.callIds = [];
  node.freeCalls = [];
  node.policies = new Map();
  node.dead = null;
  node.cancellable = null;
  node.memoryBytes = 0;
  node.mode = '';
  node.stateSinceUs = sim.world.nowUs;
  node.state = durable === undefined ? null : { durable };
  resetGauges(sim.model, metrics, node, 'down', sim.world.nowUs);
  countLosses(sim, node.index);
}

function dropParked(sim: Simulation, handle: EventHandle): void {
  const { queue } = sim.world;
  const slot = slotOf(queue, handle);
  if (slot < 0) return;
  const message = queue.payloads[slot] as Message;
  cancelEvent(queue, handle);
  sim.drop(message, 'down');
}

/** Cancels all pending timers, work and calls of the node. Messages to the node stay. */
function cancelOwnEvents(sim: Simulation, node: SimNode): void {
  const { queue } = sim.world;
  forEachPending(queue, (slot) => {
    const meta = queue.links[slot * LINK_STRIDE + META];
    if (meta >> 4 === node.index && (meta & 15) !== EVENT.deliver) cancelEvent(queue, handleOf(queue, slot));
  });
}

/** The node's pending events in the order in which they are due, so that moving them keeps this order. */
function pendingOf(sim: Simulation, node: SimNode, matches: (kind: number) => boolean): EventHandle[] {
  const { queue } = sim.world;
  const handles: EventHandle[] = [];
  for (const slot of pendingInOrder(queue)) {
    const meta = queue.links[slot * LINK_STRIDE + META];
    if (meta >> 4 === node.index && matches(meta & 15)) handles.push(handleOf(queue, slot));
  }
  return handles;
}

/** Restarts a crashed node, unless a fault still keeps it down. */
export function restartNode(sim: Simulation, node: SimNode): void {
  if (node.present && !node.up && node.crashes === 0) bootNode(sim, node);
}

/** The reason with which a node dies above its memory limit. */
export const OUT_OF_MEMORY = 'out of memory';

/** Name of the timer that restarts a node after its death. */
export const RESTART_TIMER = 'comes back';

/** Crashes a node for a reason of its own, such as out of memory. It restarts after a delay if its kind has one. */
export function selfCrash(sim: Simulation, node: SimNode, reason: string): void {
  if (!node.up) return;
  crashNode(sim, node, reason);
  const { comesBackAfterUs } = sim.kindOf(node);
  if (!comesBackAfterUs) return;
  const atUs = sim.world.nowUs + Math.round(comesBackAfterUs(node.params));
  sim.schedule(atUs, EVENT.timer, node.index, 0, sim.model.names.named(RESTART_TIMER, null));
}

/** The handlers of a kind for the events of its nodes. */
export type Handlers = Required<
  Pick<AnyNodeKind, 'onMessage' | 'onCancel' | 'onProbe' | 'onTimer' | 'onWork' | 'onOutcome'>
> & { expects: AnyNodeKind['expects'] };

const noop = (): void => undefined;

const defaultProbeHandler: Handlers['onProbe'] = (ctx, _state, probe) => {
  ctx.answerProbe(probe);
};

/** A kind's handlers with the defaults filled in, so that all kinds have the same object shape. */
export function handlersOf(sim: Simulation, kind: AnyNodeKind): Handlers {
  return {
    expects: kind.expects,
    onMessage: messageHandlerOf(kind),
    onCancel: kind.onCancel ?? noop,
    onProbe: kind.onProbe ?? (kind.isSource ? noop : defaultProbeHandler),
    onTimer: timerHandlerOf(sim, kind),
    onWork: kind.onWork ?? noop,
    onOutcome: kind.onOutcome ?? noop,
  };
}

/** The kind's message handler, behind a filter for bodies that lack a required field (`expects.ts`). */
function messageHandlerOf({ onMessage, expects }: AnyNodeKind): typeof onMessage {
  const fields = expects?.received;
  if (!fields) return onMessage;
  return (ctx, state, message) => {
    if (!lacksField(message.body, fields[message.type])) onMessage(ctx, state, message);
    else if (message.role !== 'note') ctx.reply(message, 'failed');
  };
}

/** The kind's handler for its timers. Those that restart a dead node and that add or remove one belong to the kernel. */
function timerHandlerOf(
  sim: Simulation,
  { onTimer = () => undefined, comesBackAfterUs, scaling }: AnyNodeKind,
): typeof onTimer {
  if (!comesBackAfterUs && !scaling) return onTimer;
  return (ctx, state, timer) => {
    if (timer.name === RESTART_TIMER) autoRestart(sim, sim.context.node);
    else if (timer.name === SCALING_TIMER) continueScaling(sim, sim.context.node);
    else onTimer(ctx, state, timer);
  };
}

/**
 * Restarts a node after its restart delay, unless it is already up. If a fault still holds it down, it starts when that
 * fault ends.
 */
function autoRestart(sim: Simulation, node: SimNode): void {
  if (node.up) return;
  node.died = '';
  restartNode(sim, node);
}

/** Defers an event of a paused node until the node resumes. */
export function park(queue: EventQueue, slot: number, node: SimNode): void {
  const handle = handleOf(queue, slot);
  markArrived(queue, slot);
  moveEvent(queue, handle, PARKED_US);
  node.parked.push(handle);
}

/** Stops the execution of the node and keeps its state. Work stops; messages and due timers wait. */
export function pauseNode(sim: Simulation, node: SimNode): void {
  if (++node.pauses > 1) return;
  const { queue, nowUs } = sim.world;
  node.pausedSinceUs = nowUs;
  for (const handle of pendingOf(sim, node, (kind) => kind === EVENT.work)) {
    const remainingUs = queue.records[slotOf(queue, handle) * STRIDE + AT] - nowUs;
    node.heldWork.push({ handle, remainingUs });
    moveEvent(queue, handle, PARKED_US);
  }
  resetGauges(sim.model, sim.world.metrics, node, 'paused', nowUs);
  traceLifecycle(sim, node, 'pauses');
}

/**
 * The node continues. The waiting events happen now, in their order, and interrupted work continues with its
 * remaining time.
 */
export function resumeNode(sim: Simulation, node: SimNode): void {
  if (node.pauses === 0 || --node.pauses > 0) return;
  const { queue, nowUs } = sim.world;
  for (const { handle, remainingUs } of node.heldWork) moveEvent(queue, handle, nowUs + remainingUs);
  for (const handle of node.parked) moveEvent(queue, handle, nowUs);
  node.heldWork = [];
  node.parked = [];
  sampleGauges(sim, node, nowUs);
  traceLifecycle(sim, node, 'resumes');
}

/** Work of the node takes `factor` times its service time from now on; work under way is stretched or shrunk. */
export function setSlow(sim: Simulation, node: SimNode, factor: number): void {
  const ratio = factor / node.slow;
  node.slow = factor;
  if (node.pauses > 0) {
    for (const held of node.heldWork) held.remainingUs = Math.round(held.remainingUs * ratio);
    return;
  }
  rescale(sim, node, ratio, (kind) => kind === EVENT.work);
}

function rescale(sim: Simulation, node: SimNode, ratio: number, matches: (kind: number) => boolean): void {
  const { queue, nowUs } = sim.world;
  for (const handle of pendingOf(sim, node, matches)) {
    const atUs = queue.records[slotOf(queue, handle) * STRIDE + AT];
    if (atUs < PARKED_US) moveEvent(queue, handle, nowUs + Math.round((atUs - nowUs) * ratio));
  }
}

/** The time on the node's own clock. */
export function localTimeUs(
  node: Readonly<Pick<SimNode, 'clockUs' | 'clockAtUs' | 'clockRate'>>,
  nowUs: number,
): number {
  return node.clockUs + Math.round((nowUs - node.clockAtUs) * node.clockRate);
}

/** Moves the node's clock by this amount. */
export function skewClock(sim: Simulation, node: SimNode, byUs: number): void {
  node.clockUs = localTimeUs(node, sim.world.nowUs) + byUs;
  node.clockAtUs = sim.world.nowUs;
  node.skewUs += byUs;
}

/** From now on the node's clock advances by `rate` seconds per simulated second. Pending timers follow the clock. */
export function setClockRate(sim: Simulation, node: SimNode, rate: number): void {
  skewClock(sim, node, 0);
  const ratio = node.clockRate / rate;
  node.clockRate = rate;
  rescale(sim, node, ratio, (kind) => kind === EVENT.timer || kind === EVENT.call);
}

/** Makes an absent node present and starts it. */
export function joinNode(sim: Simulation, node: SimNode): void {
  if (node.present) return;
  node.present = true;
  sim.directory.clearRosters();
  if (node.crashes === 0) bootNode(sim, node);
  notifyMembers(sim, node);
}

/** Makes a present node absent. This is like a crash, but the node cannot be restarted. */
export function leaveNode(sim: Simulation, node: SimNode): void {
  if (!node.present) return;
  if (node.up) stopNode(sim, node, '');
  node.present = false;
  node.scaling = null;
  sim.directory.clearRosters();
  node.state = null;
  resetGauges(sim.model, sim.world.metrics, node, 'absent', sim.world.nowUs);
  traceLifecycle(sim, node, 'leaves');
  notifyMembers(sim, node);
}
