/** A trait is behaviour that many kinds share, such as a pool of workers. A kind names it once, and gets all of it. */
import type { NodeSummary, MetricSpec, PolicyUse } from './contract';
import type { CallEnd, Message, Timer, Work } from './message';
import type { ParamSpecs, PortType } from './params';
import type { Plain } from './plain';
import type { AnyPolicyKind } from './policy';
import type { Probe } from './probe';

export type Handler<C, S, E> = (ctx: C, state: S, event: E) => void;
export type Handlers<C, S, E> = Readonly<Record<string, Handler<C, S, E>>>;

/** The least that the context of a trait has. */
export type WithParams = { readonly params: object };

/** What traits and kinds both declare, for nodes with the context `C` and the state `S`. */
export interface Behaviour<C extends WithParams, S> {
  /** The node starts logical requests: it generates traffic. */
  isSource?: true;
  metrics?: Readonly<Record<string, MetricSpec>>;
  /** The names of parameters that belong together, by the title of their group. */
  groups?: Readonly<Record<string, readonly string[]>>;
  /** The policies that its calls may use. */
  policies?: readonly AnyPolicyKind[];
  /** The policies of calls by their key. They are set before the node starts, and follow its parameters. */
  calls?: Readonly<Record<string, (params: C['params']) => readonly PolicyUse[]>>;
  /** Timers whose firing starts something new, such as an arrival: where *Why?* ends. */
  roots?: readonly string[];
  /** The node has its state. `isRestart`: it has found its disk after a crash. */
  onStart?: (ctx: C, state: S, isRestart: boolean) => void;
  /** A knob has changed, or a spike has begun or ended, while the node runs. */
  onParams?: (ctx: C, state: S) => void;
  /** A health probe has arrived. By default a node answers at once, and a source does not answer. */
  onProbe?: Handler<C, S, Probe>;
  /** By the name of the timer. The name is part of the trace hash. */
  timers?: Handlers<C, S, Timer>;
  /** By the name of the work that has ended. The name is part of the trace hash. */
  works?: Handlers<C, S, Work>;
}

export interface Trait<C extends WithParams, S> extends Behaviour<C, S> {
  /** A kind that lists one of them itself gives it its own words, default and place. */
  params?: ParamSpecs;
  /** The messages that it takes, by their type. The kind gets the others. */
  messages?: Handlers<C, S, Message>;
  /** The ends of its own calls, by the text that it gave them as `data`. The kind gets the others. */
  outcomes?: Handlers<C, S, CallEnd>;
  /** The words for its timers and its work, as in `steps.events` of a kind. */
  events?: Readonly<Record<string, string>>;
  /** The card of a kind without one of its own. */
  summary?: (state: S, params: C['params']) => NodeSummary;
  /** For a kind without `inspect`: what *Inspect* shows in place of fields of the state. */
  inspect?: (state: S) => Readonly<Record<string, Plain>>;
  /** The name of the detail of a kind without one of its own. */
  detail?: string;
  /** The links that may be drawn to a kind that does not say so itself. */
  takes?: PortType;
}
