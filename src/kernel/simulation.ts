/** The discrete-event loop: takes the earliest event, or the next start or end of an input, and handles it. */
import { onCallTimer, onReply } from './calls/calls';
import { NodeContext } from './node/context';
import { Directory } from './groups/directory';
import { CallPolicyContext } from './calls/policies';
import type { AnyNodeKind, StateChange } from './node/contract';
import { REPLY_DELIVERED } from './invariants/invariant';
import { hashWord, traceHashHex, type TraceHash } from './shared/hash';
import { EVENT, eventMeta, KIND_BITS, KIND_MASK, type CallTimer, type NextEvent } from './events/events';
import type { RunActivity } from './events/activity';
import { applyEdge, edgesOf, type InputEdge } from './faults/faults';
import type { Input } from './shared/input';
import { dropAtDownNode } from './faults/kill';
import { bootNode, selfCrash, handlersOf, joinNode, leaveNode, park, type Handlers } from './node/lifecycle';
import type { LossReason, Message, Named, NodeId, Status } from './network/message';
import { sampleAndClose } from './metrics/gauges';
import { recountLosses } from './node/losses';
import type { Model } from './model';
import { createStateChange } from './node/state-change';
import { isLostToCut, meetsCut } from './network/network';
import { ARG, AT, CAUSE, LINK_STRIDE, META, PARKED_US, STRIDE } from './events/queue';
import { earliest, pendingInOrder, pushEvent, takeEarliest, type EventHandle } from './events/queue';
import { streamOffset } from './random/random';
import type { ProtocolStep } from './trace/steps';
import { RunStopped } from './events/stopped';
import { receive } from './node/receive';
import { MAX_SAME_TIME, livelockError } from './events/too-much';
import { asSmallInteger } from './shared/time';
import { ENTRY, writeEntry, type Note, type NoteFacts, type Recorder } from './trace/trace';
import { InvariantWatch } from './invariants/watch';
import { createWorld, isPaused, type SimNode, type World } from './world';

export interface SimulationOptions {
  recorder?: Recorder | null;
  /** Seed of the run, when it is not the model's. */
  seed?: number;
  /** A world of the same model to continue from. No node boots then, which spares filling the warm caches. */
  world?: World;
  /** What to skip, for speed. `windows`: closing metrics windows; `past`: storing them; `histograms`: those of kinds. */
  without?: readonly ('invariants' | 'windows' | 'past' | 'hash' | 'histograms')[];
}

/** Runs one world. The world is the whole state; everything else here is derived from the world and the model. */
export class Simulation {
  readonly model: Model;
  world: World;
  recorder: Recorder | null;
  readonly activity: RunActivity = { stateChanges: 0, inputs: 0, invariantsBroken: 0, delivered: null };
  /** Called with a sentence when an input could not be carried out. */
  onRefusal: ((input: Input, sentence: string) => void) | null = null;
  /** Called when a logical request begins at a node, without a status, and when it ends. */
  onRequest:
    | ((node: number, sinceUs: number, status: Status | null, aside?: boolean, isWrite?: boolean) => void)
    | null = null;
  /** Called when a message is put on its link, also one that is then lost. */
  onSend: ((message: Message) => void) | null = null;
  /**
   * A version counter per node, which grows when anything happens to it. The page uses it to find changed summaries.
   */
  readonly touched: Int32Array;
  readonly directory = new Directory(this);
  readonly context: NodeContext;
  readonly policyContext: CallPolicyContext;
  readonly watch: InvariantWatch;
  /** Each node's handlers, with the defaults filled in. */
  readonly handlers: readonly Handlers[];
  /** Number of the event that caused the current one. */
  cause = 0;
  /** Collects the protocol steps that nodes describe. Null unless the user is stepping through the run. */
  stepLog: ProtocolStep[] | null = null;

  /** The starts and ends of the inputs, in order of time. */
  edges: readonly InputEdge[] = [];
  private edgeUs = Infinity;
  /** Shortcuts to the world's trace hash and metrics. Null when `without` turns them off. */
  hash: TraceHash | null = null;
  private windows: World['metrics'] | null = null;
  private readonly without: NonNullable<SimulationOptions['without']>;
  private readonly deferred: (() => void)[] = [];

  constructor(model: Model, options: SimulationOptions = {}) {
    this.model = model;
    this.world = options.world ?? createWorld(model, options.seed ?? model.seed);
    this.recorder = options.recorder ?? null;
    this.touched = new Int32Array(model.nodes.length);
    this.handlers = model.nodes.map(({ kind }) => handlersOf(this, kind));
    this.policyContext = new CallPolicyContext(this);
    this.without = options.without ?? [];
    this.context = new NodeContext(this, !this.without.includes('histograms'));
    this.watch = new InvariantWatch(this, !this.without.includes('invariants'));
    this.updateShortcuts();
    if (options.world) return;
    try {
      for (const node of this.world.nodes) if (node.present) bootNode(this, node);
      this.runDeferred();
    } catch (error) {
      throw new RunStopped(this, error);
    }
    if (this.watch.pending !== 0) this.watch.check(-1);
  }

  /** Continues from another world of the same model, as after a seek. */
  restore(world: World): void {
    this.world = world;
    this.updateShortcuts();
    this.findNextEdge();
    this.context.clearStreamCache();
    this.directory.clearRosters();
    for (let i = 0; i < this.touched.length; i++) this.touched[i]++;
  }

  private updateShortcuts(): void {
    const { world, without } = this;
    this.hash = without.includes('hash') ? null : world.hash;
    this.windows = without.includes('windows') ? null : world.metrics;
  }

  /** Sets the inputs of the run, in the order of the log. The inputs that were already applied must not change. */
  setInputs(inputs: readonly Input[]): void {
    this.edges = edgesOf(inputs);
    this.findNextEdge();
  }

  private findNextEdge(): void {
    const { inputCursor } = this.world;
    this.edgeUs = inputCursor < this.edges.length ? this.edges[inputCursor].atUs : Infinity;
  }

  /** Time of the next event or input, Infinity when nothing will ever happen. */
  nextUs(): number {
    const slot = this.nextSlot();
    const eventUs = slot < 0 ? Infinity : this.world.queue.records[slot * STRIDE + AT];
    const next = this.edgeUs <= eventUs ? this.edgeUs : eventUs;
    return next >= PARKED_US ? Infinity : next;
  }

  /** Slot of the earliest event that can be handled, or −1. At a paused node that is only a loss to a cut. */
  private nextSlot(): number {
    const { queue, nodes } = this.world;
    const canHappen = (slot: number): boolean =>
      !isPaused(nodes[queue.links[slot * LINK_STRIDE + META] >> KIND_BITS]) || isLostToCut(this.world, slot);
    const first = earliest(queue);
    if (first < 0 || canHappen(first)) return first;
    return pendingInOrder(queue).find(canHappen) ?? -1;
  }

  /** The next event, or null. */
  peek(): NextEvent {
    const atUs = this.nextUs();
    if (atUs === Infinity) return null;
    if (this.edgeUs === atUs) {
      const edge = this.edges[this.world.inputCursor];
      return { kind: 'input', atUs, input: edge.input, ends: edge.ends };
    }
    const { queue } = this.world;
    const slot = this.nextSlot();
    const meta = queue.links[slot * LINK_STRIDE + META];
    const kind = (['deliver', 'timer', 'work', 'call'] as const)[meta & KIND_MASK];
    const cause = queue.records[slot * STRIDE + CAUSE];
    return { kind, atUs, node: meta >> KIND_BITS, subject: queue.payloads[slot], cause };
  }

  /** Handles the next event or input. @returns false when there is none */
  step(): boolean {
    return this.advance(Infinity, 1) === 1;
  }

  /**
   * Handles all events up to and including `untilUs`, at most `limit` of them.
   * @param stopAtChange stop after an event with a state transition or an invariant violation
   * @returns the number of events that were handled
   * @throws RunStopped when an event cannot be handled
   */
  advance(untilUs: number, limit = Infinity, stopAtChange = false): number {
    try {
      return this.runEvents(untilUs, limit, stopAtChange);
    } catch (error) {
      this.deferred.length = this.watch.pending = 0;
      throw new RunStopped(this, error);
    }
  }

  private runEvents(untilUs: number, limit: number, stopAtChange: boolean): number {
    const { world, activity } = this;
    const changes = activity.stateChanges + activity.invariantsBroken;
    const { queue, nodes } = world;
    const before = world.events;
    for (let left = limit; left > 0;) {
      if (stopAtChange && activity.stateChanges + activity.invariantsBroken !== changes) break;
      const slot = earliest(queue);
      const atUs = slot < 0 ? PARKED_US : queue.records[slot * STRIDE + AT];
      if (this.edgeUs <= atUs && this.edgeUs < PARKED_US) {
        if (this.edgeUs > untilUs) break;
        left--;
        this.applyNextEdge();
        continue;
      }
      if (atUs > untilUs || atUs >= PARKED_US) break;
      const meta = queue.links[slot * LINK_STRIDE + META];
      const node = nodes[meta >> KIND_BITS];
      if (isPaused(node) && !isLostToCut(world, slot)) {
        // Without a time limit, defer a paused node's event only if another event follows. Otherwise the event would be
        // deferred before it is due.
        if (untilUs === Infinity && this.nextUs() === Infinity) break;
        park(queue, slot, node);
        continue;
      }
      left--;
      this.beginEvent(atUs);
      this.dispatchEvent(meta & KIND_MASK, node, slot);
      if (this.deferred.length > 0) this.runDeferred();
      if (this.watch.pending !== 0) this.watch.check(node.index);
    }
    return world.events - before;
  }

  private beginEvent(atUs: number): void {
    const { world, windows, hash, without } = this;
    if (this.model.lossCounters.length > 0) recountLosses(this, atUs);
    if (windows !== null && atUs >= windows.closesAtUs) sampleAndClose(this, atUs, !without.includes('past'));
    if (atUs !== world.nowUs) world.eventsBeforeNow = world.events;
    else if (world.events - world.eventsBeforeNow > MAX_SAME_TIME) throw livelockError(this.context.id);
    world.nowUs = asSmallInteger(atUs);
    world.events++;
    if (hash !== null) hashWord(hash, atUs ^ Math.imul(atUs / 4294967296, 0x27d4eb2f));
  }

  /** Takes the event in a slot and hands it to its node. */
  private dispatchEvent(kind: number, node: SimNode, slot: number): void {
    const { queue } = this.world;
    const payload = queue.payloads[slot];
    const arg = asSmallInteger(queue.records[slot * STRIDE + ARG]);
    this.cause = queue.records[slot * STRIDE + CAUSE];
    takeEarliest(queue);
    const { index } = node;
    this.touched[index]++;
    if (kind === EVENT.deliver) this.deliver(node, payload as Message, arg);
    else if (kind === EVENT.call) {
      this.emit(ENTRY.call, index, arg, payload);
      onCallTimer(this, node, arg, payload as CallTimer);
    } else {
      const named = payload as Named;
      this.context.node = node;
      if (kind === EVENT.timer) {
        this.emit(ENTRY.timer, index, named.nameHash, named);
        this.handlers[index].onTimer(this.context, node.state, named);
      } else {
        this.emit(ENTRY.work, index, named.nameHash, named);
        this.handlers[index].onWork(this.context, node.state, named);
      }
    }
  }

  private deliver(node: SimNode, message: Message, arg: number): void {
    if (meetsCut(this.world, arg)) {
      this.drop(message, 'cut');
      return;
    }
    if (!node.up) {
      dropAtDownNode(this, node, message);
      return;
    }
    this.activity.delivered = message;
    this.emit(ENTRY.deliver, node.index, message.number, message);
    if (message.role === 'reply') {
      this.watch.notify(ENTRY.deliver, node.index, message, REPLY_DELIVERED);
      onReply(this, node, message);
    } else receive(this, node, message);
  }

  /** Records a lost message. */
  drop(message: Message, why: LossReason): void {
    this.world.links[message.link].dropped++;
    this.emit(ENTRY.drop, message.link, message.number, { $shared: true, message, why });
  }

  private applyNextEdge(): void {
    const edge = this.edges[this.world.inputCursor++];
    this.beginEvent(edge.atUs);
    this.cause = 0;
    this.findNextEdge();
    this.activity.inputs++;
    this.emit(ENTRY.input, -1, this.model.names.hashRare(`${edge.input.action} ${edge.input.target}`), edge);
    const refusal = applyEdge(this, edge);
    if (refusal !== null) this.onRefusal?.(edge.input, refusal);
    this.runDeferred();
    if (this.watch.pending !== 0) this.watch.check(-1);
  }

  /** Returns the context, set to a node. */
  enter(node: SimNode): NodeContext {
    this.context.node = node;
    return this.context;
  }

  kindOf(node: SimNode): AnyNodeKind {
    return this.model.nodes[node.index].kind;
  }

  /** Adds an entry to the trace: to its hash, to the recorder, and to the invariants that observe it. */
  emit(code: number, node: number, detail: number, subject: unknown): void {
    const { hash } = this;
    if (hash !== null) hashWord(hash, (detail + Math.imul(code + (node << 5), 0x27d4eb2f)) | 0);
    this.emitUnhashed(code, node, subject);
  }

  /** Adds an entry to the recorder and to the invariants that observe it, but not to the hash. */
  emitUnhashed(code: number, node: number, subject: unknown): void {
    const { world, recorder } = this;
    if (recorder !== null) writeEntry(recorder, code, world.events, this.cause, world.nowUs, node, subject);
    this.watch.notify(code, node, subject);
  }

  /** Writes a log entry. It is not hashed, so rewording a log message does not change the trace hash. */
  log(node: number, text: string, facts: NoteFacts | undefined): void {
    const note: Note = { $shared: true, text, ...facts };
    this.emitUnhashed(ENTRY.log, node, note);
  }

  /** Records a transition, or an event whose guards all failed. `machine` is empty for the node's own state. */
  traceChange(
    node: SimNode,
    machine: string,
    change: Omit<StateChange, 'atUs' | 'epoch'>,
    epoch?: number,
  ): StateChange {
    const full = createStateChange(this.world.nowUs, change, epoch);
    if (change.from !== change.to) this.activity.stateChanges++;
    const subject = { $shared: true, machine, change: full };
    const { names } = this.model;
    this.emit(ENTRY.mode, node.index, names.hashRare(machine) + names.hashRare(change.to), subject);
    return full;
  }

  /** Offset of a random stream of this run. */
  stream(name: string): number {
    return streamOffset(this.world.random, this.world.seed, name);
  }

  schedule(atUs: number, kind: number, node: number, arg: number, payload: unknown): EventHandle {
    return pushEvent(this.world.queue, atUs, eventMeta(kind, node), arg, this.world.events, payload);
  }

  /** Calls a function after the current handler has ended. */
  defer(action: () => void): void {
    this.deferred.push(action);
  }

  private runDeferred(): void {
    while (this.deferred.length > 0) {
      const actions = this.deferred.splice(0);
      for (const action of actions) action();
    }
  }

  join(id: NodeId): void {
    const node = this.node(id);
    this.defer(() => {
      joinNode(this, node);
    });
  }

  leave(id: NodeId): void {
    const node = this.node(id);
    this.defer(() => {
      leaveNode(this, node);
    });
  }

  die(node: SimNode, reason: string): void {
    this.defer(() => {
      selfCrash(this, node, reason);
    });
  }

  /** The node with this id. @throws Error when there is none, which is an error in a scenario or node kind */
  node(id: NodeId): SimNode {
    const index = this.indexOf(id);
    if (index < 0) throw new Error(`There is no node called ${id}.`);
    return this.world.nodes[index];
  }

  /** The index of the node with this id, or −1. */
  indexOf(id: NodeId): number {
    return this.directory.indexOf(id);
  }

  /** The trace hash so far, 16 hexadecimal digits. */
  hashHex(): string {
    return traceHashHex(this.world.hash);
  }
}
