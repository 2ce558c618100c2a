/**
 * What node kinds and policies contribute to the narration, the text that tells the user what a fault has caused. Types
 * only. In the templates, `{me}` is the node itself and `{it}` the other node concerned; each `says` is a text for the
 * user. While the run plays only its first sentence is shown, without what `abridged` marks in it, such as running
 * numbers.
 */
import type { Impact, SeenNode } from '../../kernel/index';

/**
 * The states in which a state machine is reacting to a fault, each with a sentence in the past tense, without a full
 * stop: `{me} stopped asking {it}`.
 */
export type FaultReactions = Readonly<Record<string, string>>;

/** The healthy state of a state machine (`mode`), and the sentence template for all its other states. */
export interface HealthyState {
  mode: string;
  says: string;
}

/** A node and the latest fault: what `KindNarration.explains` gets. */
export interface FaultContext<S, P> {
  /** The id of the node. */
  me: string;
  /** Null while the node is down, or isolated, since then nobody notices what it does. */
  state: S | null;
  params: P;
  /** The node that the fault has hit, or the other end of this node's faulty link; otherwise empty. */
  it: string;
  /** `it` does not respond at all. */
  isGone: boolean;
  /** The nodes that do not respond because of earlier faults. */
  alsoGone: readonly string[];
  /** Clients call this node directly. */
  facesClients: boolean;
  /** The time on the clock of this node. */
  clockUs: number;
  /** The increase of one of this node's counters since the fault. */
  count: (metric: string) => number;
}

/** A node that is or was unavailable (`gone`), and all the nodes of its system. */
export interface DowntimeContext {
  gone: SeenNode;
  nodes: readonly SeenNode[];
  /** The increase of a node's counter since the fault. */
  count: (node: SeenNode, metric: string) => number;
}

/** A node action that the user has run: what `KindNarration.afterAction` gets. */
export interface NodeActionContext {
  action: string;
  /** The node that ran the action, and all present nodes. */
  actor: SeenNode;
  nodes: readonly SeenNode[];
  /** No other fault is open. */
  isAlone: boolean;
  /** The narration tells an invariant that was violated since the action. */
  hasViolation: boolean;
  /** The increase of a counter, given by its full name, since the action. */
  count: (metric: string) => number;
}

/** A running node and its system: what `KindNarration.whyWaiting` gets. It has no fault, so any mix of faults fits. */
export interface WaitContext<S, P> {
  me: SeenNode;
  state: S;
  params: P;
  /** All present nodes. */
  nodes: readonly SeenNode[];
  /** The present nodes of a group, or the one with this id. */
  members: (name: string) => string[];
  nowUs: number;
  /** The time on the clock of this node. */
  clockUs: number;
  /** Whether a node runs, is not paused, and no link is cut between it and `from`, by default this node. */
  reaches: (id: string, from?: string) => boolean;
  /** The mean time of a message to another node and back, with the latency that faults add. */
  roundTripUs: (id: string) => number;
  /** The increase of a counter in the last seconds: of the node `of`, by default this one, or else of the run. */
  lately: (metric: string, of?: string) => number;
  /** The length of those seconds. */
  latelyUs: number;
}

/** Why work waits at a node, or is turned away there. */
export interface Wait {
  /** An id for the reason, such as `noMajority`. Tests and counts use it, and never the text. */
  reason: string;
  /** The work that it holds up: client requests, only those that write, or what one of the kind's harm metrics counts. */
  of: 'requests' | 'writes' | { metric: string };
  /** A clause in the present tense that can stand alone. Ids in braces become links: `{c1} reaches no majority`. */
  says: string;
}

export interface RunningReplica<S, P> {
  id: string;
  state: S;
  params: P;
}

/** The running nodes that replicate the same data. */
export interface ReplicaGroup<S, P> {
  replicas: readonly RunningReplica<S, P>[];
  nowUs: number;
  /** The ordinary replication delay over their links. A kind adds the delays of its own settings. */
  delayUs: number;
  clockUsOf: (id: string) => number;
}

/** The data that a replica lacks: the number of items, and a text such as `116 log entries`. */
export interface ReplicaLag {
  count: number;
  lacks: string;
}

export interface Replication<S, P> {
  /** The parameter in which the replicas of the same data name the same group or node. */
  groupParam: string;
  /** What one of the group's replicas lacks; null when no missing data is overdue. It changes nothing. */
  lagOf(me: RunningReplica<S, P>, group: ReplicaGroup<S, P>): ReplicaLag | null;
}

/** The narration for the nodes of a kind. Nothing here is specific to one fault or one lab. */
export interface KindNarration<S = unknown, P = unknown> {
  /** The state of being the leader, and the text that follows the name of the node in that state. */
  leads?: { mode: string; says: string };
  /** Counters of what the protocol did, such as overwriting log entries. Only the first that has grown is reported. */
  events?: readonly Pick<Impact, 'metric' | 'one' | 'many' | 'plus'>[];
  /** The states in which the node is reacting to a fault, each with its sentence. */
  answers?: FaultReactions;
  /** Recovery from a healed fault is not complete until the node's state machines are back in this state. */
  until?: HealthyState;
  /** A template for how the node contributes to the impact, or null. Told only when there is impact. */
  explains?(fault: FaultContext<S, P>): string | null;
  /** Why work waits at this node now, judged by its state alone; null when nothing holds work up. */
  whyWaiting?(context: WaitContext<S, P>): Wait | null;
  /** A template for what the fault has put at risk in this node, or null. Told also when there is no impact. */
  atRisk?(fault: FaultContext<S, P>): string | null;
  /**
   * Describes the system while the node is unavailable, if there is more to say than lost requests; otherwise null. Ids
   * in braces become links: `{c1}`.
   */
  whileGone?: (downtime: DowntimeContext) => string | null;
  /** The harm metrics that the text of `whileGone` already quantifies. They are not told beside it. */
  whileGoneTells?: readonly string[];
  /**
   * Describes effects of one of the kind's actions that client requests do not reveal; otherwise null. Ids in braces
   * become links.
   */
  afterAction?: (
    action: NodeActionContext,
  ) => { says: string; tone: 'calm' | 'good' | 'warn' | 'bad' } | null;
  /** Tells whether readers now get stale data. Their card counts such reads as successes, so it shows a warning. */
  servesOld?: (state: S) => boolean;
  /** Why reads can stay stale after the faults have ended, or null. The text follows a colon. */
  whyStale?(params: P): string | null;
  /** What another node, which has restarted, still waits for; null when it has fully recovered. */
  untilBack?: (downtime: DowntimeContext) => string | null;
  /** For a replicated kind. Recovery is not complete while a replica lags. */
  replication?: Replication<S, P>;
  /** How the node recovered, once the system is healthy again. */
  whenBack?: (downtime: DowntimeContext) => string | null;
  /** Why clients may notice nothing when any one of several nodes is down, also the leader. It follows a colon. */
  spare?: string;
  /** The kind retries failed calls by itself, without the knob `retry`. */
  retries?: true;
  /** A clause that names the work left undone while the node is down, when no request reveals it. */
  missed?: string | ((nodes: DowntimeContext['nodes']) => string);
  /** For a node that is not needed all the time: the text that follows "it is needed only". */
  neededOnly?: string;
}
