/** Joins a kind and its traits into the `NodeKind` that the event loop runs. */
import type { AnyNodeKind, Context, NodeSummary, NodeKind } from './contract';
import type { Messages } from './exchange';
import type { Message, Named } from './message';
import type { ParamSpecs } from './params';
import type { Plain } from './plain';
import type { Behaviour, Handler, Handlers, Trait } from './trait';

type Disk<S> = 'durable' extends keyof S ? S['durable'] : undefined;
type Joined = 'boot' | 'restart' | 'onTimer' | 'onWork' | 'detail' | keyof Behaviour<never, never>;
type WithDefault = 'params' | 'onMessage' | 'summary' | 'inspect';

/** What a kind says of itself. Without `onMessage` a request fails and a note is ignored; a source ignores both. */
export interface NodeSpec<P extends ParamSpecs, S, M extends Messages>
  extends
    Omit<NodeKind<P, S, M>, Joined | WithDefault>,
    Partial<Pick<NodeKind<P, S, M>, WithDefault>>,
    Behaviour<Context<P, M>, S> {
  /** They start in this order, and hear of changed parameters in it. The kind itself comes last. */
  traits?: readonly Trait<NoInfer<Context<P, M>>, NoInfer<S>>[];
  /** What is on the disk at the first start. The state keeps it in its field `durable`, which survives a crash. */
  disk?: (ctx: Context<P, M>) => Disk<NoInfer<S>>;
  /** The state at each start. `isRestart`: the disk is that from before a crash. */
  state: (ctx: Context<P, M>, durable: Disk<NoInfer<S>>, isRestart: boolean) => S;
}

type AnySpec = Omit<NodeSpec<ParamSpecs, unknown, Messages>, 'disk'> & { disk?: (ctx: Context) => Plain };
type AnyTrait = Trait<Context, unknown>;
type AnyBehaviour = Behaviour<Context, unknown>;

/**
 * Declares a node kind. The compiler checks the types of parameters, state and messages here; the result no longer
 * carries them. It finds the messages in the type of a handler; when only a trait has one, give the type arguments.
 * @throws Error when two traits take the same timer, work, message or call
 */
export function defineNode<const P extends ParamSpecs, S, M extends Messages = Messages>(
  typed: NodeSpec<P, S, M>,
): AnyNodeKind {
  const spec = typed as unknown as AnySpec;
  const { traits = [], steps } = spec;
  const all = [...traits, spec];
  const isSource = lastOf(all, 'isSource');
  return {
    ...spec,
    ...lifeOf(spec, all),
    isSource,
    takes: lastOf(all, 'takes'),
    params: under(spec.params, traits, ({ params }) => params),
    groups: groupsOf(all),
    metrics: under(spec.metrics, traits, ({ metrics }) => metrics),
    policies: [...new Set(all.flatMap(({ policies = [] }) => policies))],
    roots: all.flatMap(({ roots = [] }) => roots),
    steps: { ...steps, events: under(steps?.events, traits, ({ events }) => events) },
    onMessage: claimed(spec, 'messages', 'type', spec.onMessage ?? (isSource ? ignore : failRequests)),
    onOutcome: claimed(spec, 'outcomes', 'data', spec.onOutcome ?? ignore),
    onTimer: byName(spec, all, 'timers'),
    onWork: byName(spec, all, 'works'),
    onProbe: lastOf(all, 'onProbe'),
    summary: spec.summary ?? lastOf(traits, 'summary') ?? requestsSummary,
    inspect: spec.inspect ?? ((state) => inspected(traits, state)),
    detail: lastOf(traits, 'detail'),
  };
}

function lifeOf(
  spec: AnySpec,
  all: readonly AnyBehaviour[],
): Pick<NodeKind, 'boot' | 'restart' | 'onParams'> {
  const calls = tableOf(spec, all, (one) => one.calls);
  const setPolicies = (ctx: Context): void => {
    for (const [key, usesOf] of calls) ctx.usePolicies(key, usesOf(ctx.params));
  };
  const start = (ctx: Context, kept?: Plain): unknown => {
    const isRestart = kept !== undefined;
    setPolicies(ctx);
    const state = spec.state(ctx, (isRestart ? kept : spec.disk?.(ctx)) as undefined, isRestart);
    for (const { onStart } of all) onStart?.(ctx, state, isRestart);
    return state;
  };
  return {
    boot: start,
    restart: spec.disk && start,
    onParams: (ctx, state) => {
      setPolicies(ctx);
      for (const { onParams } of all) onParams?.(ctx, state);
    },
  };
}

function lastOf<T, K extends keyof T>(all: readonly T[], field: K): T[K] | undefined {
  return all.findLast((one) => one[field] !== undefined)?.[field];
}

type Table<T> = Readonly<Record<string, T>> | undefined;

/** What the traits bring and the kind does not list itself, and then the kind's own. */
function under<T>(own: Table<T> = {}, traits: readonly AnyTrait[], of: (trait: AnyTrait) => Table<T>) {
  const brought = traits.flatMap((trait) => Object.entries(of(trait) ?? {}));
  return { ...Object.fromEntries(brought.filter(([name]) => !Object.hasOwn(own, name))), ...own };
}

function groupsOf(all: readonly AnyBehaviour[]): NodeKind['groups'] {
  const joined = new Map<string, string[]>();
  for (const [title, names] of all.flatMap(({ groups = {} }) => Object.entries(groups)))
    joined.set(title, [...new Set([...(joined.get(title) ?? []), ...names])]);
  return Object.fromEntries(joined);
}

function tableOf<B, T>({ kind }: AnySpec, all: readonly B[], of: (one: B) => Table<T>): Map<string, T> {
  const table = new Map<string, T>();
  for (const [name, entry] of all.flatMap((one) => Object.entries(of(one) ?? {}))) {
    if (table.has(name)) throw new Error(`The kind ${kind} declares "${name}" twice: rename one of them.`);
    table.set(name, entry);
  }
  return table;
}

/** Gives an event to the trait that takes it, or else to the kind. */
function claimed<E>(
  spec: AnySpec,
  list: 'messages' | 'outcomes',
  field: keyof E,
  own: Handler<Context, unknown, E>,
): typeof own {
  const table = tableOf(spec, spec.traits ?? [], (trait) => trait[list] as Handlers<Context, unknown, E>);
  if (table.size === 0) return own;
  return (ctx, state, event) => {
    const name = event[field];
    (typeof name === 'string' ? (table.get(name) ?? own) : own)(ctx, state, event);
  };
}

function byName(
  spec: AnySpec,
  all: readonly AnyBehaviour[],
  list: 'timers' | 'works',
): Handler<Context, unknown, Named> {
  const table = tableOf(spec, all, (one) => one[list]);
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

/** The default of `summary`. */
export function requestsSummary(): NodeSummary {
  const value = { metric: 'requests.completed', stat: 'rate' } as const;
  return { headline: { value, unit: '/s', help: 'requests answered per second' }, meters: [] };
}

function inspected(traits: readonly AnyTrait[], state: unknown): Plain {
  return traits.reduce<Record<string, Plain>>((shown, { inspect }) => ({ ...shown, ...inspect?.(state) }), {
    ...(state as object),
  });
}

/** The `onMessage` of a kind that answers nobody, though it is no source. */
export const ignore = (): void => undefined;

/** The default of `onMessage`. */
export function failRequests(ctx: Pick<Context, 'reply'>, _state: unknown, message: Message): void {
  if (message.role !== 'note') ctx.reply(message, 'failed');
}

/** Answers notes with a failure too. Stored runs of some released kinds have these answers. */
export function failEverything(ctx: Pick<Context, 'reply'>, _state: unknown, message: Message): void {
  ctx.reply(message, 'failed');
}
