/**
 * The network: one-way links with latency, bandwidth and fault rules. A rule may pass, delay, duplicate or drop each
 * message. Rules are applied in order and their delays add up.
 */
import type { ActionOn } from '../shared/input';
import { sample } from '../random/distributions';
import { isGood, type Message, type NodeId, type Status } from './message';
import { REQUEST_SENT } from '../invariants/invariant';
import type { ModelLink } from '../model';
import type { Plain } from '../plain';
import {
  ARG,
  AT,
  cancelEvent,
  forEachPending,
  handleOf,
  LINK_STRIDE,
  META,
  moveEvent,
  PARKED_US,
  pushEvent,
  STRIDE,
  type EventQueue,
} from '../events/queue';
import { nextUniform } from '../random/random';
import { EVENT, eventMeta, KIND_MASK } from '../events/events';
import type { Simulation } from '../simulation';
import { ENTRY } from '../trace/trace';
import { hashPlain } from '../trace/hash-plain';
import { US_PER_S } from '../shared/time';
import type { LinkRule, SimLink, SimNode, World } from '../world';

/** Size of a message when its sender gives none. */
export const DEFAULT_BYTES = 200;

/** [K-N12] The size of a response when its sender gives none. */
export function defaultResponseBytes({ sizes, type }: Message, status: Status): number {
  return sizes?.read && type === 'read' && isGood(status) ? sizes.read : DEFAULT_BYTES;
}

/** The link from one node to another. When there is none, the log says so [K-N10]. */
export function linkBetween(sim: Simulation, from: SimNode, to: number): SimLink | null {
  const { linkMatrix, nodes } = sim.model;
  const index = linkMatrix[from.index * nodes.length + to];
  if (index >= 0) return sim.world.links[index];
  sim.log(from.index, `${from.id} has no link to ${nodes[to].id}`, { detail: true });
  return null;
}

/** Sends a message over its link. The message may be lost. */
export function transmit(
  sim: Simulation,
  from: SimNode,
  toIndex: number,
  role: Message['role'],
  type: string,
  status: Status | null,
  body: Plain,
  call: number,
  callSlot: number,
  attempt: number,
  request: number,
  bytes: number,
  deadlineUs: number,
): void {
  const link = linkBetween(sim, from, toIndex);
  if (link === null) return;
  const { world } = sim;
  const message: Message = {
    $shared: true,
    number: ++link.sent,
    link: link.index,
    from: from.id,
    to: sim.model.nodes[toIndex].id,
    type,
    role,
    status,
    body,
    call,
    callSlot,
    attempt,
    request,
    hops: role === 'request' ? from.calls[callSlot].hops : 0,
    sentAtUs: world.nowUs,
    deadlineUs,
    bytes,
    sizes: role === 'request' ? from.calls[callSlot].payload.sizes : undefined,
  };
  if (role === 'request' || (role === 'note' && isNews(sim, from, message))) link.carried++;
  putOnLink(sim, link, message, 0);
}

/** Tells whether a one-way message carries new information, unlike a heartbeat or an acknowledgement. */
function isNews(sim: Simulation, from: SimNode, note: Message): boolean {
  return sim.model.nodes[from.index].kind.noteMeaning?.(note) === 'news';
}

/** Traces a message and puts it on its link. `extraUs` is added to the link's own delay. */
export function putOnLink(sim: Simulation, link: SimLink, message: Message, extraUs: number): void {
  const { type, role, body } = message;
  const typeHash = sim.hash === null ? 0 : sim.model.names.hash(type);
  sim.emit(ENTRY.send, link.index, typeHash + message.number, message);
  sim.onSend?.(message);
  if (role === 'request') sim.watch.notify(ENTRY.send, link.index, message, REQUEST_SENT);
  if (body !== null && sim.hash !== null) hashPlain(sim.hash, body);
  if (link.rules.length === 0) scheduleDelivery(sim, link, message, extraUs, false);
  else applyRules(sim, link, message, extraUs);
}

function applyRules(sim: Simulation, link: SimLink, message: Message, baseExtraUs: number): void {
  let extraUs = baseExtraUs;
  let mayBeOvertaken = false;
  let copies = 1;
  for (const rule of link.rules) {
    const effect = ruleEffect(sim, link, rule);
    if (effect === 'drop') {
      sim.drop(message, rule.kind === 'cut' ? 'cut' : 'loss');
      return;
    }
    if (effect === 'twice') copies++;
    else if (effect > 0) {
      extraUs += effect;
      if (rule.kind === 'reorder') mayBeOvertaken = true;
    }
  }
  for (let i = 0; i < copies; i++) scheduleDelivery(sim, link, message, extraUs, mayBeOvertaken);
}

/** What a rule does to one message: drop it, deliver it twice, or delay it by this many microseconds. */
function ruleEffect(sim: Simulation, link: SimLink, rule: LinkRule): 'drop' | 'twice' | number {
  switch (rule.kind) {
    case 'cut':
      return 'drop';
    case 'latency':
      return rule.value;
    case 'loss':
      return drawUniform(sim, link, 'loss') < rule.value ? 'drop' : 0;
    case 'duplicate':
      return drawUniform(sim, link, 'duplicate') < rule.value ? 'twice' : 0;
    case 'reorder':
      if (drawUniform(sim, link, 'reorder') >= rule.value) return 0;
      return 1 + Math.floor(drawUniform(sim, link, 'reorder') * rule.windowUs);
  }
}

function drawUniform(sim: Simulation, link: SimLink, purpose: string): number {
  const { nodes } = sim.model;
  const offset = sim.stream(`${nodes[link.from].id}->${nodes[link.to].id}/${purpose}`);
  return nextUniform(sim.world.random.words, offset);
}

/** Schedules the delivery of a message that nothing has dropped. */
function scheduleDelivery(
  sim: Simulation,
  link: SimLink,
  message: Message,
  extraUs: number,
  mayBeOvertaken: boolean,
): void {
  const { model, world } = sim;
  // Most links are steady. Their delays lie side by side, which is faster to read than thousands of link objects.
  const steadyUs = model.steadyDelaysUs[link.index];
  let atUs = (steadyUs >= 0 ? world.nowUs + steadyUs : drawArrivalUs(sim, link, message)) + extraUs;
  if (!mayBeOvertaken && (steadyUs >= 0 || model.links[link.index].ordered)) {
    if (atUs < link.lastAtUs) atUs = link.lastAtUs;
    link.lastAtUs = atUs;
  }
  pushEvent(world.queue, atUs, eventMeta(EVENT.deliver, link.to), link.index, world.events, message);
}

/** The time at which a message has left the link's queue and crossed the link. */
function drawArrivalUs(sim: Simulation, link: SimLink, message: Message): number {
  const spec = sim.model.links[link.index];
  const { nowUs } = sim.world;
  let departUs = nowUs;
  if (spec.bytesPerSec !== Infinity) {
    departUs = Math.max(nowUs, link.freeAtUs) + Math.round((message.bytes * US_PER_S) / spec.bytesPerSec);
    link.freeAtUs = departUs;
  }
  const { latencyUs } = spec;
  return departUs + (latencyUs.name === 'constant' ? latencyUs.mean : drawLatencyUs(sim, link, spec));
}

function drawLatencyUs(sim: Simulation, link: SimLink, spec: ModelLink): number {
  if (link.latencyStream < 0) link.latencyStream = sim.stream(`${spec.from}->${spec.to}/latency`);
  return Math.round(sample(sim.world.random.words, link.latencyStream, spec.latencyUs));
}

/** Tells whether the link currently delivers nothing. */
export function isCut(link: SimLink): boolean {
  return link.rules.some((rule) => rule.kind === 'cut');
}

/** The argument of a delivery is its link. This replaces it once the message waits at a paused node. */
const ARRIVED = -1;

/** [K-N5] Tells whether the delivery with this argument meets a cut. A message that has arrived is past its link. */
export function meetsCut({ links }: World, arg: number): boolean {
  return arg !== ARRIVED && links[arg].rules.length > 0 && isCut(links[arg]);
}

function isDelivery(queue: EventQueue, slot: number): boolean {
  return (queue.links[slot * LINK_STRIDE + META] & KIND_MASK) === EVENT.deliver;
}

/** Tells whether the event in a slot is a delivery that a cut drops. That happens in the network, so no pause defers it. */
export function isLostToCut(world: World, slot: number): boolean {
  return isDelivery(world.queue, slot) && meetsCut(world, world.queue.records[slot * STRIDE + ARG]);
}

/** If the event in a slot is a delivery, its message has left the link: no later cut drops it. */
export function markArrived(queue: EventQueue, slot: number): void {
  if (isDelivery(queue, slot)) queue.records[slot * STRIDE + ARG] = ARRIVED;
}

/** A message in flight: its event, and when it will arrive. */
export interface InFlight {
  message: Message;
  handle: number;
  arrivesAtUs: number;
}

/**
 * Calls `visit` for every message in flight, in no particular order. Messages that wait at a paused node have already
 * arrived.
 */
export function forEachInFlight(
  sim: { world: Pick<Simulation['world'], 'queue'> },
  visit: (message: Message, arrivesAtUs: number, slot: number) => void,
): void {
  const { queue } = sim.world;
  forEachPending(queue, (slot) => {
    if (!isDelivery(queue, slot)) return;
    const arrivesAtUs = queue.records[slot * STRIDE + AT];
    if (arrivesAtUs < PARKED_US) visit(queue.payloads[slot] as Message, arrivesAtUs, slot);
  });
}

/** The messages that their receivers have not handled yet: those in flight, and those that wait for a paused node. */
export function pendingMessages({ queue }: Pick<Simulation['world'], 'queue'>): Message[] {
  const messages: Message[] = [];
  forEachPending(queue, (slot) => {
    if (isDelivery(queue, slot)) messages.push(queue.payloads[slot] as Message);
  });
  return messages;
}

/** The message in flight on a link that has this number, or null. */
export function findInFlight(sim: Simulation, link: SimLink, number: number): InFlight | null {
  const { queue } = sim.world;
  let found: InFlight | null = null;
  forEachInFlight(sim, (message, arrivesAtUs, slot) => {
    if (message.link !== link.index || message.number !== number) return;
    found = { message, handle: handleOf(queue, slot), arrivesAtUs };
  });
  return found;
}

type MessageAction = ActionOn<'message'>;

/** Carries out a user's action on a message in flight. */
export function applyMessageAction(
  sim: Simulation,
  found: InFlight,
  action: MessageAction,
  byUs: number,
): void {
  const { queue, nowUs } = sim.world;
  const { message, handle, arrivesAtUs } = found;
  const dueUs = Math.max(arrivesAtUs, nowUs);
  const effects: Record<MessageAction, () => void> = {
    drop: () => {
      cancelEvent(queue, handle);
      sim.drop(message, 'input');
    },
    delay: () => moveEvent(queue, handle, dueUs + byUs),
    deliver: () => moveEvent(queue, handle, nowUs),
    copy: () => sim.schedule(dueUs, EVENT.deliver, sim.world.links[message.link].to, message.link, message),
  };
  effects[action]();
}

/** The two nodes of a link, written as in inputs: `lb->s1`. */
export function linkName(sim: Simulation, link: SimLink): `${NodeId}->${NodeId}` {
  return `${sim.model.nodes[link.from].id}->${sim.model.nodes[link.to].id}`;
}
