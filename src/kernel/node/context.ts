/**
 * Implements `Context`, the API through which a node's handlers act; `contract.ts` documents its members. One object
 * serves all nodes, and points at the node whose handler is running.
 */
import { cancelCall, startCall } from '../calls/calls';
import { closeRequest } from '../calls/open-requests';
import type { CallOptions, Context, StateChange, PolicyUse } from './contract';
import { sample, sampleZipf, type Distribution, type ZipfTable } from '../random/distributions';
import { restartProcess } from '../faults/faults';
import { localTimeUs, OUT_OF_MEMORY } from './lifecycle';
import type { Message, NodeId, Status, Timer } from '../network/message';
import { observeValue, setGauge } from '../metrics/metrics';
import { createStateChange } from './state-change';
import { defaultResponseBytes, DEFAULT_BYTES, transmit } from '../network/network';
import { kindOf, Observer } from '../metrics/observer';
import type { NameList } from '../model';
import type { ParamValues } from '../shared/params';
import type { Plain } from '../plain';
import { findPolicy, policyKind, usePolicies } from '../calls/policies';
import type { Probe, ProbeAnswer } from '../calls/probe';
import { cancelEvent, moveEvent, PARKED_US, pushEvent, type EventHandle } from '../events/queue';
import { nextBelow, nextUniform } from '../random/random';
import { countEnd, countLogicalEnd, countLogicalStart } from '../metrics/requests';
import { EVENT, eventMeta } from '../events/events';
import type { Simulation } from '../simulation';
import { shouldSkip } from '../calls/dead-peers';
import { emitStep, type Explain, type StepFormatter } from '../trace/steps';
import { receiverIndex } from '../calls/targets';
import { ENTRY, type NoteFacts } from '../trace/trace';
import type { SimNode } from '../world';

export class NodeContext implements Context {
  readonly sim: Simulation;
  readonly observer: Observer;
  explain: Explain | null = null;
  /** While the user's request is sent, all draws come from one separate stream, so other requests keep theirs. */
  isSendingRequest = false;
  node: SimNode;
  /** Indices of the metrics of each node by their short names. */
  private readonly metrics: NameList[];
  /** Offsets of each node's random streams by purpose: a cache of look-ups in `world.random`. */
  private readonly streams: NameList[];
  private readonly fillsHistograms: boolean;

  constructor(sim: Simulation, fillsHistograms: boolean) {
    this.sim = sim;
    this.node = sim.world.nodes[0];
    this.fillsHistograms = fillsHistograms;
    this.observer = new Observer(sim);
    this.metrics = sim.model.nodeMetrics.map(({ own }) => own);
    this.streams = sim.model.nodes.map(() => ({ names: [], numbers: [] }));
  }

  /** Called when another world is restored, whose streams may have other offsets. */
  clearStreamCache(): void {
    for (const streams of this.streams) {
      streams.names.length = 0;
      streams.numbers.length = 0;
    }
  }

  get id(): NodeId {
    return this.node.id;
  }
  get group(): string {
    return this.sim.model.nodes[this.node.index].group;
  }
  get params(): ParamValues {
    return this.node.params;
  }
  get tables(): object {
    return this.sim.model.nodes[this.node.index].tables ?? {};
  }
  get nowUs(): number {
    return this.sim.world.nowUs;
  }
  get seed(): number {
    return this.sim.world.seed;
  }
  get trafficFactor(): number {
    return this.node.trafficFactor;
  }
  get isStepping(): boolean {
    return this.sim.stepLog !== null;
  }
  get isRecorded(): boolean {
    return this.sim.recorder !== null;
  }
  clockUs(): number {
    return localTimeUs(this.node, this.sim.world.nowUs);
  }
  skewUs(): number {
    return this.node.skewUs;
  }

  send(to: NodeId, type: string, body: Plain = null, bytes = DEFAULT_BYTES): void {
    // [K-N11] A message to an empty reference is not sent.
    const index = to ? receiverIndex(this.sim, this.node, to) : -1;
    if (index < 0) return;
    transmit(this.sim, this.node, index, 'note', type, null, body, 0, 0, 0, 0, bytes, 0);
  }

  call(to: NodeId, type: string, body: Plain, options?: CallOptions): number {
    return startCall(this.sim, this.node, to, type, body, options);
  }

  cancelCall(call: number, isSilent?: true): void {
    const { node } = this;
    cancelCall(this.sim, node, call, isSilent);
    this.node = node;
  }

  reply(
    message: Message,
    status: Status,
    body: Plain = null,
    bytes = defaultResponseBytes(message, status),
  ): void {
    this.endIncoming(message, status);
    const { link, type, call, callSlot, attempt, request } = message;
    const to = this.sim.world.links[link].from;
    const { sim, node } = this;
    transmit(sim, node, to, 'reply', type, status, body, call, callSlot, attempt, request, bytes, 0);
  }

  abandon(message: Message, status: 'cancelled' | 'dropped'): void {
    this.endIncoming(message, status);
  }

  private endIncoming(message: Message, status: Status): void {
    if (message.role !== 'request') return;
    const { node } = this;
    countEnd(this.sim, node, status);
    if (node.cancellable !== null) closeRequest(node.cancellable, message);
  }

  answerProbe(probe: Probe, answer?: Partial<ProbeAnswer>): void {
    this.reply(probe, 'completed', { load: this.node.openRequests, weight: 1, draining: false, ...answer });
  }

  beginRequest(): number {
    return countLogicalStart(this.sim, this.node);
  }

  endRequest(status: Status, startedAtUs: number, isAside?: boolean, isWrite?: boolean): void {
    countLogicalEnd(this.sim, this.node, status, startedAtUs, isAside, isWrite);
  }

  setTimer(name: string, delayUs: number, data: Plain = null): EventHandle {
    const { world } = this.sim;
    const meta = eventMeta(EVENT.timer, this.node.index);
    return pushEvent(
      world.queue,
      this.dueUs(delayUs),
      meta,
      0,
      world.events,
      this.sim.model.names.named(name, data),
    );
  }

  repeatTimer(timer: Timer, delayUs: number): EventHandle {
    const { sim } = this;
    const meta = eventMeta(EVENT.timer, this.node.index);
    return pushEvent(sim.world.queue, this.dueUs(delayUs), meta, 0, sim.cause, timer);
  }

  private dueUs(delayUs: number): number {
    const { clockRate } = this.node;
    const simulatedUs = clockRate === 1 ? delayUs : delayUs / clockRate;
    return this.sim.world.nowUs + (simulatedUs > 0 ? Math.round(simulatedUs) : 0);
  }

  moveTimer(handle: EventHandle, delayUs: number): boolean {
    return moveEvent(this.sim.world.queue, handle, this.dueUs(delayUs));
  }

  restartTimer(handle: EventHandle, delayUs: number): boolean {
    const { world } = this.sim;
    return moveEvent(world.queue, handle, this.dueUs(delayUs), world.events);
  }

  cancelTimer(handle: EventHandle): boolean {
    return cancelEvent(this.sim.world.queue, handle);
  }

  work(name: string, durationUs: number, data: Plain = null): EventHandle {
    const { sim, node } = this;
    const { world } = sim;
    const slowedUs = node.slow === 1 ? durationUs : durationUs * node.slow;
    const workUs = slowedUs > 0 ? Math.round(slowedUs) : 0;
    const paused = node.pauses > 0;
    const atUs = paused ? PARKED_US : world.nowUs + workUs;
    const meta = eventMeta(EVENT.work, node.index);
    const handle = pushEvent(world.queue, atUs, meta, 0, world.events, sim.model.names.named(name, data));
    if (paused) node.heldWork.push({ handle, remainingUs: workUs });
    return handle;
  }

  cancelWork(handle: EventHandle): boolean {
    return cancelEvent(this.sim.world.queue, handle);
  }

  allocate(bytes: number): void {
    const { node } = this;
    node.memoryBytes += bytes;
    if (node.memoryBytes > node.memoryLimitBytes) this.sim.die(node, OUT_OF_MEMORY);
  }

  free(bytes: number): void {
    this.node.memoryBytes = Math.max(0, this.node.memoryBytes - bytes);
  }

  die(reason: string): void {
    this.sim.die(this.node, reason);
  }

  join(node: NodeId): void {
    this.sim.join(node);
  }

  leave(node: NodeId): void {
    this.sim.leave(node);
  }

  isRunning(id: NodeId): boolean {
    const { up, pauses } = this.sim.node(id);
    return up && pauses === 0;
  }

  shutDown(id: NodeId): number {
    const { sim, node: caller } = this;
    const node = sim.node(id);
    if (!this.isRunning(id)) return 0;
    sim.touched[node.index]++;
    const us = sim.kindOf(node).onShutDown?.(sim.enter(node), node.state) ?? 0;
    sim.enter(caller);
    return us;
  }

  restart(node: NodeId): void {
    const { sim, id } = this;
    sim.defer(() => {
      restartProcess(sim, sim.node(node), id);
    });
  }

  zoneOf(node: NodeId): string {
    const { nodes, nodeIndex } = this.sim.model;
    return nodes[nodeIndex.get(node) ?? -1]?.zone ?? '';
  }

  members(group: string): readonly NodeId[] {
    const { sim, node } = this;
    // A copy, because the caller may keep it in its state.
    const ids = sim.directory.rosterOf(group).ids.slice();
    if (node.scaling !== 'draining') return ids;
    // A draining node still counts itself, as kinds look up their own place among the members.
    return this.places(group).filter((id) => id === node.id || ids.includes(id));
  }

  places(group: string): readonly NodeId[] {
    const { model } = this.sim;
    return (model.groups.get(group) ?? []).map((index) => model.nodes[index].id);
  }

  kindOf(name: string): string {
    return kindOf(this.sim.model, name);
  }

  usePolicies(key: string, policies: readonly PolicyUse[]): void {
    usePolicies(this.sim, this.node, key, policies);
  }

  forwardCancellations(isOn: boolean): void {
    this.node.cancellable = isOn ? (this.node.cancellable ?? new Map()) : null;
  }

  skipDead(isOn: boolean): void {
    this.node.dead = isOn ? (this.node.dead ?? new Map()) : null;
  }

  lead(isOn: boolean): void {
    this.node.leadsSinceUs = isOn ? this.nowUs : -1;
    this.sim.directory.clearRosters();
  }

  skips(node: NodeId): boolean {
    return shouldSkip(this.sim, this.node, node);
  }

  policyState(key: string, id: string): unknown {
    return findPolicy(this.node, key, id)?.state;
  }

  actOnPolicy(key: string, id: string, action: string): string | null {
    const { sim, node } = this;
    const policy = findPolicy(node, key, id);
    if (!policy) return `${node.id} has no ${id} for ${key}.`;
    const act = policyKind(sim, id).actions?.[action];
    return act
      ? act.run(sim.policyContext.for(node, key, policy), policy.state)
      : `A ${id} cannot ${action}.`;
  }

  count(metric: string, by = 1): void {
    this.sim.world.metrics.counters[this.metric(metric)] += by;
  }

  observe(metric: string, value: number): void {
    if (this.fillsHistograms) observeValue(this.sim.world.metrics, this.metric(metric), value);
  }

  gauge(metric: string, value: number): void {
    const { metrics, nowUs } = this.sim.world;
    setGauge(metrics, this.metric(metric), value, nowUs);
  }

  private metric(name: string): number {
    const { names, numbers } = this.metrics[this.node.index];
    for (let i = 0; i < names.length; i++) if (names[i] === name) return numbers[i];
    throw new Error(`The kind of ${this.node.id} declares no metric called ${name}.`);
  }

  span(name: string, fromUs: number, message: Message): void {
    const { sim, node } = this;
    if (sim.recorder === null) return;
    const subject = { $shared: true, name, fromUs, request: message.request, message };
    sim.emitUnhashed(ENTRY.span, node.index, subject);
  }

  log(text: string, facts?: NoteFacts): void {
    this.sim.log(this.node.index, text, facts);
  }

  step<F>(format: StepFormatter<F>, fact: F): void {
    emitStep(this.sim, this.node.id, format, fact);
  }

  stateChanged(): void {
    this.sim.watch.stateChanged();
  }

  changeState(change: Omit<StateChange, 'atUs' | 'epoch'>, machine = '', epoch?: number): StateChange {
    const { node, sim } = this;
    const recorded = sim.traceChange(node, machine, change, epoch);
    if (machine !== '') return recorded;
    node.lastChange = recorded;
    if (change.from !== change.to) {
      node.mode = change.to;
      node.stateSinceUs = sim.world.nowUs;
    }
    return createStateChange(sim.world.nowUs, change, epoch);
  }

  /** The offset of one of the node's random streams. */
  stream(purpose: string, node = this.node): number {
    if (this.isSendingRequest) return this.sim.stream(`${node.id}/sent request`);
    const streams = this.streams[node.index];
    for (let i = 0; i < streams.names.length; i++)
      if (streams.names[i] === purpose) return streams.numbers[i];
    const offset = this.sim.stream(`${node.id}/${purpose}`);
    streams.names.push(purpose);
    streams.numbers.push(offset);
    return offset;
  }

  uniform(purpose: string): number {
    const offset = this.stream(purpose);
    return nextUniform(this.sim.world.random.words, offset);
  }

  below(purpose: string, n: number): number {
    const offset = this.stream(purpose);
    return nextBelow(this.sim.world.random.words, offset, n);
  }

  sample(purpose: string, distribution: Distribution): number {
    if (distribution.name === 'constant') return distribution.mean;
    const offset = this.stream(purpose);
    return sample(this.sim.world.random.words, offset, distribution);
  }

  zipf(purpose: string, table: ZipfTable): number {
    const offset = this.stream(purpose);
    return sampleZipf(this.sim.world.random.words, offset, table);
  }
}
