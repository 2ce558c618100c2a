/**
 * The interface between the kernel and node kinds (node types). A `NodeKind` is a set of handlers over plain-data
 * state, and a handler can act only through its `Context`.
 */
import type { Distribution, ZipfTable } from '../random/distributions';
import type { Expects } from '../network/expects';
import type { KindName } from './kinds';
import type { Message, NodeId, Sizes, Status, Timer, Work } from '../network/message';
import type { GaugeSubject, Sampling } from '../metrics/gauges';
import type { LossCounting } from './losses';
import type { DataFlow, Observer } from '../metrics/observer';
import type { ParamSpecs, ParamsOf, ParamValues, PortType } from '../shared/params';
import type { Plain } from '../plain';
import type { AnyPolicyKind } from '../calls/policy';
import type { Probe, ProbeAnswer } from '../calls/probe';
import type { EventHandle } from '../events/queue';
import type { Scaling } from '../groups/scaling';
import type { Ended, Incoming, Messages, Outgoing, Received, Messaging } from '../network/exchange';
import type { Explain, StepFormatter } from '../trace/steps';
import type { NoteFacts } from '../trace/trace';
import type { Harm } from '../metrics/harm';
import type { NodeAction } from './node-action';

/** A state machine's latest transition, with the guards that failed before it was chosen. */
export interface StateChange {
  atUs: number;
  event: string;
  from: string;
  /** Same as `from` when every guard failed. */
  to: string;
  guard: string;
  /** The guards that evaluated to false, each with the state that it would have led to. */
  refused: { guard: string; to: string }[];
  /** The term, ballot or epoch of the node after the change, if its protocol counts one. */
  epoch?: number;
  /** The change is frequent and normal, so the timeline does not mark it. */
  routine?: boolean;
}

/** What a one-way message is: a request or new information, a response, a rejection, or a heartbeat. */
export type NoteMeaning = 'news' | 'answer' | 'refusal' | 'beat';

/** Declares a metric. */
export interface MetricSpec {
  type: 'counter' | 'gauge' | 'histogram';
  /** What a gauge measures, which decides its value while the node is down or paused (by default, unknown). */
  of?: GaugeSubject | ((params: Readonly<ParamValues>) => GaugeSubject);
  unit: string;
  help: string;
  /** Whether a higher or a lower value is better. */
  better: 'more' | 'less' | 'neither';
  /** The counter or gauge measures harm. The narration tells it, and gives no all-clear while it is above its baseline. */
  harm?: Harm;
}

export interface CallOptions {
  /** Key of the policies to apply (`usePolicies`); none by default. */
  policies?: string;
  /** The incoming request on whose behalf this call is made. */
  serving?: Message;
  /** The number from `beginRequest`, when a traffic source makes the call and so serves no incoming request. */
  request?: number;
  /** Data that the kernel returns with the outcome. */
  data?: Plain;
  bytes?: number;
  /** Defaults to the sizes of the request that it serves. */
  sizes?: Sizes;
  /** Control traffic, such as a health check, which is not counted as a request. */
  control?: boolean;
  /** Alternative targets. Attempts after the first, such as a hedge, go to them in turn. */
  elsewhere?: readonly NodeId[];
  /** Affinity key for a call to a group: equal numbers go to the same member first. Random when omitted. */
  by?: number;
}

/** A policy with its parameters, as a node lists it for its calls. */
export interface PolicyUse {
  id: string;
  params: Readonly<Record<string, number | string | boolean>>;
}

/** Everything that a handler can do. `P` are the node's parameters, `M` the messages of its protocol. */
export type Context<P extends ParamSpecs = ParamSpecs, M extends Messages = Messages> = Messaging<M> &
  NodeApi<P>;

/** The part of `Context` other than sending messages. */
export interface NodeApi<P extends ParamSpecs> {
  readonly id: NodeId;
  /** The name of its group; its id when it stands alone. */
  readonly group: string;
  readonly params: ParamsOf<P>;
  /** Configuration from the scenario other than parameters, such as routes. It never changes. */
  readonly tables: object;
  /** Simulation time, free of skew and drift: for statistics, and for deadlines that other nodes read. */
  readonly nowUs: number;
  /** The node's own clock, with its skew and drift. */
  clockUs(): number;
  /** The total skew of that clock. Subtract it to get a monotonic clock. */
  skewUs(): number;

  /** Ends a call at once with the outcome `cancelled`. `isSilent` marks the callee as dead, as a timeout would. */
  cancelCall(call: number, isSilent?: true): void;
  /** Ends a received request without sending a response. */
  abandon(message: Message, status: 'cancelled' | 'dropped'): void;
  /** Responds to a health check. Omitted fields have the values that a kind without `onProbe` sends. */
  answerProbe(probe: Probe, answer?: Partial<ProbeAnswer>): void;
  /** Starts a logical (end-to-end) request at this traffic source. @returns its number */
  beginRequest(): number;
  /**
   * Ends a logical request.
   * @param isAside its latency is recorded separately, so that a lab can exclude it
   * @param isWrite required of a kind with a `writeRatio`, since reads and writes recover separately
   */
  endRequest(status: Status, startedAtUs: number, isAside?: boolean, isWrite?: boolean): void;

  /** Sets a timer on the node's clock; drift scales it, a pause defers it, a crash cancels it. */
  setTimer(name: string, delayUs: number, data?: Plain): EventHandle;
  /** Sets the timer that has just fired again. The cause of the new timer is the cause of the first one. */
  repeatTimer(timer: Timer, delayUs: number): EventHandle;
  /** Sets a pending timer to `delayUs` from now; false when it is not pending. */
  moveTimer(handle: EventHandle, delayUs: number): boolean;
  /** Restarts the timer. The current event becomes its cause. */
  restartTimer(handle: EventHandle, delayUs: number): boolean;
  cancelTimer(handle: EventHandle): boolean;
  /** Does work that takes service time; *slow ×k* stretches it. `onWork` is called at its end. */
  work(name: string, durationUs: number, data?: Plain): EventHandle;
  cancelWork(handle: EventHandle): boolean;
  /** Allocates memory. When the node exceeds its memory limit, it dies at the end of the handler. */
  allocate(bytes: number): void;
  free(bytes: number): void;

  /** Makes an absent node of a group present. */
  join(node: NodeId): void;
  leave(node: NodeId): void;
  /** Tells whether the process of a node runs and is not paused, as its supervisor knows. */
  isRunning(node: NodeId): boolean;
  /** Announces to another node that it will be removed. @returns the grace period it wants, in microseconds */
  shutDown(node: NodeId): number;
  /** The node dies at the end of the handler, as in a crash. The trace shows `dies: <reason>`. */
  die(reason: string): void;
  /** Restarts a present node, as a supervisor does, whether the node runs or not. Its open crashes and pauses end. */
  restart(node: NodeId): void;
  /** Ids of the members of a group [K-G1], in the scenario's order. For the id of a single node, only that node. */
  members(group: string): readonly NodeId[];
  /** Ids of all nodes of a group, present or not. */
  places(group: string): readonly NodeId[];
  /** The kind of a node, or of the first node of a group; empty for an unknown name. */
  kindOf(name: string): string;
  /** The zone of a node; empty if it has none. */
  zoneOf(node: NodeId): string;

  /** Declares the policies for calls made with this key. */
  usePolicies(key: string, policies: readonly PolicyUse[]): void;
  /** While this is on, calls to a group skip the members that have failed to respond [K-C16]. */
  skipDead(isOn: boolean): void;
  /** While this is on, a cancelled request ends the calls that serve it, and their callees are told [K-C18]. */
  forwardCancellations(isOn: boolean): void;
  /** Claims or gives up leadership. Calls to the node's group go first to the member that claimed it last. */
  lead(isOn: boolean): void;
  /** Tells whether this node considers another one dead. If so, it sends that one a health check when one is due. */
  skips(node: NodeId): boolean;
  /** State of one policy of a key, or undefined. */
  policyState(key: string, id: string): unknown;
  /** Runs an action of a policy, such as forcing a breaker open. @returns why it failed, or null */
  actOnPolicy(key: string, id: string, action: string): string | null;

  /** Adds to a counter of the node's kind. */
  count(metric: string, by?: number): void;
  /** Puts a value into a histogram of the node's kind. */
  observe(metric: string, value: number): void;
  /** Sets a gauge of the node's kind. NaN means unknown. */
  gauge(metric: string, value: number): void;
  /** Global knowledge that no real node could have. Use it for metrics only. */
  readonly observer: Observer;
  /** Records a tracing span of a request, from the given time until now. */
  span(name: string, fromUs: number, message: Message): void;
  /** Writes a log entry. */
  log(text: string, facts?: NoteFacts): void;
  /** Describes a protocol step. `format` is called only while the user is stepping through the run. */
  step<F>(format: StepFormatter<F>, fact: F): void;
  /** The user is stepping through the run. Use it only to skip computing costly facts for `step`. */
  readonly isStepping: boolean;
  /** Null unless a request is being followed, so `ctx.explain?.(…)` does not even evaluate its arguments. */
  readonly explain: Explain | null;
  /** The trace is recorded, so the run may be rewound. Only performance may depend on it. */
  readonly isRecorded: boolean;
  /** Reports a change of state that invariants read. Those with the trigger `state` are checked after this event. */
  stateChanged(): void;
  /**
   * Records a state transition of the node or of one of its state machines, which stores the returned record itself.
   * @param machine name of the state machine; empty for the node's own state
   * @param epoch the term, ballot or epoch of the node after the change, if its protocol counts one
   */
  changeState(change: Omit<StateChange, 'atUs' | 'epoch'>, machine?: string, epoch?: number): StateChange;

  /** Random numbers; each purpose has its own stream. */
  uniform(purpose: string): number;
  below(purpose: string, n: number): number;
  sample(purpose: string, distribution: Distribution): number;
  zipf(purpose: string, table: ZipfTable): number;

  /** The seed of the run, for a value on which all nodes agree and that survives a crash. */
  readonly seed: number;

  /** Factor on this source's traffic from spikes and stops; 1 when there is none. */
  readonly trafficFactor: number;
}

/** Faults that have no effect on a node, each with a reason that follows the node's name in a sentence. */
export type Unaffected = Readonly<Record<string, string>>;

/**
 * The behaviour of one kind of node, as `defineNode` makes it. State `S` is plain data; `durable` in it survives a
 * crash. How it looks is a second contract, `KindDisplay`, which the kernel does not know.
 * @example
 * export const kind = defineNode({
 *   kind: kindName<{ count: number }>('counter'),
 *   title: 'Counter',
 *   state: () => ({ count: 0 }),
 *   onMessage: (ctx, state, request) => ctx.reply(request, 'completed', { count: ++state.count }),
 * });
 */
export interface NodeKind<P extends ParamSpecs = ParamSpecs, S = unknown, M extends Messages = Messages> {
  kind: KindName<S>;
  title: string;
  /** Nodes of this kind start logical requests: they generate the traffic. */
  isSource?: true;
  /** The type of link that the builder lets users draw to it. `data` also accepts `requests`. */
  takes?: PortType;
  params: P;
  /** The names of parameters that belong together, by the title of their group. */
  groups?: Readonly<Record<string, readonly string[]>>;
  /** The scenario may give its nodes call settings and operations (see `Context.tables`). */
  hasTables?: true;
  /** Its nodes may have a table of routes. */
  hasRouting?: true;
  /** Its nodes run a user's program from the scenario, which they find in `Context.tables`. */
  runsProgram?: true;
  metrics?: Readonly<Record<string, MetricSpec>>;
  /** Metrics of the run rather than of one node: shared by all nodes of the kind. */
  runMetrics?: Readonly<Record<string, MetricSpec>>;
  /** The policies that its calls may use. */
  policies?: readonly AnyPolicyKind[];
  /** First start. */
  boot: (ctx: Context<P, M>) => S;
  /** Start after a crash, from what was durable; `boot` when left out. */
  restart?: (ctx: Context<P, M>, durable: Plain) => S;
  /** Automatic restart delay after the node dies by itself, such as out of memory. Without it the node stays down. */
  comesBackAfterUs?: (params: ParamsOf<P>) => number;
  /** The memory limit of a node for which the scenario sets no limit. */
  memoryLimitBytes?: (params: ParamsOf<P>) => number;
  /** Required body fields, which distinguish its protocol's messages from others of the same type. */
  expects?: NoInfer<Expects<M>>;
  onMessage: (ctx: Context<P, M>, state: S, message: Received<Incoming<M>>) => void;
  /**
   * A caller has cancelled a request; `note` has the same sender, `call` and `attempt`. The request may already have
   * ended, or may not have arrived yet. A kind without this handler continues to work on the request.
   */
  onCancel?: (ctx: Context<P, M>, state: S, note: Message) => void;
  /**
   * A health check has arrived. Without this handler a node responds at once, and reports its open requests as its
   * load. Traffic sources do not respond.
   */
  onProbe?: (ctx: Context<P, M>, state: S, probe: Probe) => void;
  onTimer?: (ctx: Context<P, M>, state: S, timer: Timer) => void;
  onWork?: (ctx: Context<P, M>, state: S, work: Work) => void;
  /** One of the node's own calls has ended. */
  onOutcome?: (ctx: Context<P, M>, state: S, end: Ended<Outgoing<M>>) => void;
  /** A knob has changed, or a spike has begun or ended, while the node runs. */
  onParams?: (ctx: Context<P, M>, state: S) => void;
  /**
   * The process is killed. A kind that holds connections sends the one-way messages that close them, as its operating
   * system would, and does nothing else.
   */
  onKill?: (ctx: Context<P, M>, state: S) => void;
  /** The node crashes, dies or is killed. A kind counts here what is lost with its memory, and does nothing else. */
  onLoss?: (ctx: Pick<Context<P, M>, 'id' | 'params' | 'nowUs' | 'count' | 'observer'>, state: S) => void;
  /** Counts losses that depend on messages in flight. Called after `onLoss` and every 100 ms, also while it is down. */
  countLosses?: (counting: LossCounting) => void;
  /** The node will be removed. @returns the microseconds for which its callers may still call it */
  onShutDown?: (ctx: Context<P, M>, state: S) => number;
  /** A node has joined or left a group. */
  onMembers?: (ctx: Context<P, M>, state: S) => void;
  /** Its nodes can be added to their group and removed from it while the run goes on. */
  scaling?: Scaling<NoInfer<Context<P, M>>, NoInfer<S>>;
  /** Sets gauges that can go stale without an event. Called every 100 ms, and on start, resume and crash. */
  sample?: (sampling: Sampling<ParamsOf<P>>, state: S) => void;
  actions?: Readonly<Record<string, NodeAction<S, P, M>>>;
  /** Classifies the one-way messages that the kind sends, for the links' counts of traffic. Default: heartbeat. */
  noteMeaning?: (note: Received<Outgoing<M>>) => NoteMeaning;
  /** Faults without effect on this kind, with the reason that the user sees: `{ skew: 'keeps no clock' }`. */
  unaffectedBy?: Unaffected | ((params: ParamsOf<P>) => Unaffected);
  /** Its role in the flow of reads and writes. */
  data?: DataFlow<ParamsOf<P>>;
  /** Timers that start a new causal chain, such as an arrival. The *Why?* panel traces causes no further back. */
  roots?: readonly string[];
}

/** A node kind without the types of its parameters, state and messages. Only the kind itself knows them. */
export type AnyNodeKind = NodeKind;

/** Faults that change nothing at a node of a kind with these parameters. */
export function unaffectedBy(
  { unaffectedBy: faults = {} }: AnyNodeKind,
  params: Readonly<ParamValues>,
): Unaffected {
  return typeof faults === 'function' ? faults(params) : faults;
}
