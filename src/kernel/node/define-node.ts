/** Composes a kind's own spec and its traits (mixins) into the `NodeKind` that the event loop runs. */
import type { AnyNodeKind, Context, NodeKind } from './contract';
import type { Messages } from '../network/exchange';
import type { Message, Named } from '../network/message';
import type { ParamSpecs } from '../shared/params';
import type { Plain } from '../plain';
import type { Behaviour, Handler, Handlers, Trait } from './trait';

type Disk<S> = 'durable' extends keyof S ? S['durable'] : undefined;
type ComposedField = 'boot' | 'restart' | 'onTimer' | 'onWork' | keyof Behaviour<never, never>;
type WithDefault = 'params' | 'onMessage';

/**
 * The argument of `defineNode`. Without `onMessage`, requests fail and one-way messages are ignored; a traffic source
 * ignores both.
 */
export interface NodeSpec<P extends ParamSpecs, S, M extends Messages>
  extends
    Omit<NodeKind<P, S, M>, ComposedField | WithDefault>,
    Partial<Pick<NodeKind<P, S, M>, WithDefault>>,
    Behaviour<Context<P, M>, S> {
  /** Their `onStart` and `onParams` run in this order, before those of the kind itself. */
  traits?: readonly Trait<NoInfer<Context<P, M>>, NoInfer<S>>[];
  /** What is on the disk at the first start. The state keeps it in its field `durable`, which survives a crash. */
  disk?: (ctx: Context<P, M>) => Disk<NoInfer<S>>;
  /** Creates the state at each start. `isRestart`: `durable` has survived a crash. */
  state: (ctx: Context<P, M>, durable: Disk<NoInfer<S>>, isRestart: boolean) => S;
}

/** What `defineNode` returns. `types` exists only for the compiler, so that code beside the kind can infer them. */
export interface DefinedKind<P, S, M> extends AnyNodeKind {
  traits: readonly AnyTrait[];
  types?: { params: P; state: S; messages: M };
}

type AnySpec = Omit<NodeSpec<ParamSpecs, unknown, Messages>, 'disk'> & { disk?: (ctx: Context) => Plain };
type AnyTrait = Trait<Context, unknown>;
type AnyBehaviour = Behaviour<Context, unknown>;

/**
 * Declares a node kind. The compiler checks the types of parameters, state and messages here.
 * It infers `M` from a handler; when only a trait has one, give the type arguments.
 * @throws Error when two traits handle the same timer, work, message or call
 */
export function defineNode<const P extends ParamSpecs, S, M extends Messages = Messages>(
  typed: NodeSpec<P, S, M>,
): DefinedKind<P, S, M> {
  const spec = typed as unknown as AnySpec;
  const { traits = [] } = spec;
  const behaviours = [...traits, spec];
  const isSource = lastDefined(behaviours, 'isSource');
  return {
    ...spec,
    traits,
    ...lifecycleHandlers(spec, behaviours),
    isSource,
    takes: lastDefined(behaviours, 'takes'),
    params: mergeWithTraits(spec.params, traits, ({ params }) => params),
    groups: mergeGroups(behaviours),
    metrics: mergeWithTraits(spec.metrics, traits, ({ metrics }) => metrics),
    policies: [...new Set(behaviours.flatMap(({ policies = [] }) => policies))],
    roots: behaviours.flatMap(({ roots = [] }) => roots),
    onMessage: dispatchToTraits(
      spec,
      'messages',
      'type',
      spec.onMessage ?? (isSource ? ignore : failRequests),
    ),
    onOutcome: dispatchToTraits(spec, 'outcomes', 'data', spec.onOutcome ?? ignore),
    onTimer: dispatchByName(spec, behaviours, 'timers'),
    onWork: dispatchByName(spec, behaviours, 'works'),
    onProbe: lastDefined(behaviours, 'onProbe'),
  };
}

function lifecycleHandlers(
  spec: AnySpec,
  behaviours: readonly AnyBehaviour[],
): Pick<NodeKind, 'boot' | 'restart' | 'onParams'> {
  const calls = mergeUnique(spec, behaviours, (one) => one.calls);
  const setPolicies = (ctx: Context): void => {
    for (const [key, policiesFor] of calls) ctx.usePolicies(key, policiesFor(ctx.params));
  };
  const start = (ctx: Context, durable?: Plain): unknown => {
    const isRestart = durable !== undefined;
    setPolicies(ctx);
    const state = spec.state(ctx, (isRestart ? durable : spec.disk?.(ctx)) as undefined, isRestart);
    for (const { onStart } of behaviours) onStart?.(ctx, state, isRestart);
    return state;
  };
  return {
    boot: start,
    restart: spec.disk && start,
    onParams: (ctx, state) => {
      setPolicies(ctx);
      for (const { onParams } of behaviours) onParams?.(ctx, state);
    },
  };
}

function lastDefined<T, K extends keyof T>(behaviours: readonly T[], field: K): T[K] | undefined {
  return behaviours.findLast((one) => one[field] !== undefined)?.[field];
}

type Table<T> = Readonly<Record<string, T>> | undefined;

/** The traits' entries that the kind does not override, followed by the kind's own. */
function mergeWithTraits<T>(
  own: Table<T> = {},
  traits: readonly AnyTrait[],
  select: (trait: AnyTrait) => Table<T>,
) {
  const fromTraits = traits.flatMap((trait) => Object.entries(select(trait) ?? {}));
  return { ...Object.fromEntries(fromTraits.filter(([name]) => !Object.hasOwn(own, name))), ...own };
}

function mergeGroups(behaviours: readonly AnyBehaviour[]): NodeKind['groups'] {
  const joined = new Map<string, string[]>();
  for (const [title, names] of behaviours.flatMap(({ groups = {} }) => Object.entries(groups)))
    joined.set(title, [...new Set([...(joined.get(title) ?? []), ...names])]);
  return Object.fromEntries(joined);
}

/** Merges tables by name. @throws Error when a name occurs twice */
function mergeUnique<B, T>(
  { kind }: AnySpec,
  behaviours: readonly B[],
  select: (one: B) => Table<T>,
): Map<string, T> {
  const table = new Map<string, T>();
  for (const [name, entry] of behaviours.flatMap((one) => Object.entries(select(one) ?? {}))) {
    if (table.has(name)) throw new Error(`The kind ${kind} declares "${name}" twice: rename one of them.`);
    table.set(name, entry);
  }
  return table;
}

/** A handler that passes an event to the trait that is registered for it, or else to the kind's own handler. */
function dispatchToTraits<E>(
  spec: AnySpec,
  list: 'messages' | 'outcomes',
  field: keyof E,
  own: Handler<Context, unknown, E>,
): typeof own {
  const table = mergeUnique(spec, spec.traits ?? [], (trait) => trait[list] as Handlers<Context, unknown, E>);
  if (table.size === 0) return own;
  return (ctx, state, event) => {
    const name = event[field];
    (typeof name === 'string' ? (table.get(name) ?? own) : own)(ctx, state, event);
  };
}

function dispatchByName(
  spec: AnySpec,
  behaviours: readonly AnyBehaviour[],
  list: 'timers' | 'works',
): Handler<Context, unknown, Named> {
  const table = mergeUnique(spec, behaviours, (one) => one[list]);
  // A few names are found faster in a list than in a map.
  const [names, handlers] = [[...table.keys()], [...table.values()]];
  return (ctx, state, event) => {
    let at = 0;
    while (at < names.length && names[at] !== event.name) at++;
    if (at === names.length)
      throw new Error(`The kind ${spec.kind} has no handler for "${event.name}": add one to its ${list}.`);
    handlers[at](ctx, state, event);
  };
}

/** The `onMessage` of a kind that never responds, although it is not a traffic source. */
export const ignore = (): void => undefined;

/** The default of `onMessage`. */
export function failRequests(ctx: Pick<Context, 'reply'>, _state: unknown, message: Message): void {
  if (message.role !== 'note') ctx.reply(message, 'failed');
}
