/**
 * Users of a client. Each has a session, thinks, starts one operation, and waits for its end before it thinks again.
 */
import {
  int,
  isUnanswered,
  real,
  US_PER_MS,
  type ActionOutcome,
  type ActionProgress,
} from '../../kernel/index';
import type {
  CallEnd,
  Context,
  Messages,
  NodeAction,
  ParamsOf,
  ParamSpecs,
  SentRequest,
} from '../../kernel/index';
import type { DisplayedTrait } from '../display/index';
import { closeOperation, type ClientHistory, type ClientOperation } from './client-history';
import { shapeParam, timeUs } from './params/distribution';
import { ASKING } from '../wording/step-words';
import { outcomeOfRequest } from './outcomes';
import { requestAction, type ChoicesOf } from './request-action';
import { scaleUsers } from './traits/users';

export const sessionParams = {
  sessions: int({
    title: 'Sessions',
    help: 'Number of users. Each user has one session and waits for a response before the next request.',
    unit: '',
    min: 0,
    max: 1000,
    default: 2,
    high: 'a run cannot show more than a thousand sessions.',
  }),
  thinkTimeMs: real({
    title: 'Think time',
    help: 'Mean pause of a session between a response and the next operation.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 200,
    logScale: true,
  }),
  thinkShape: shapeParam('Think time distribution', 'exponential'),
  writeRatio: real({
    title: 'Writes',
    help: 'Fraction of operations that write.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.5,
  }),
};

export const keysParam = int({
  title: 'Keys',
  help: 'Number of different keys that are used.',
  unit: '',
  min: 1,
  max: 10_000,
  default: 1,
  high: 'with more than ten thousand keys, two clients would never use the same one.',
  logScale: true,
});

/** The functions of any client with sessions. */
type SessionContext = Pick<Context, 'id' | 'nowUs' | 'trafficFactor' | 'sample' | 'setTimer'> & {
  readonly params: ParamsOf<typeof sessionParams> & { readonly script?: number };
};

/** The number of sessions under the traffic factor, and their pace. */
export function scaleSessions({ params, trafficFactor }: SessionContext): { count: number; pace: number } {
  return scaleUsers(params.sessions, trafficFactor, sessionParams.sessions.max);
}

/** The session for operations that the user starts by hand. It does not think. */
export const BY_HAND = 0;

export type Session = {
  id: string;
  /**
   * Number of its last operation. A repeated attempt has the same number, so that the operation takes effect only
   * once.
   */
  serial: number;
  /** Number of attempts of the current operation. */
  attempts: number;
};

/** The sessions of a client, by number, beside their history. */
export type Sessions = {
  durable: ClientHistory;
  sessions: Session[];
  /** Sessions that wait because the traffic is stopped. */
  heldBack: number[];
};

/** The node is a source of traffic. `begin` starts the operation of a session that has finished thinking. */
export function clientSessions<C extends SessionContext, S extends Sessions>(
  begin: (ctx: C, state: S, place: number) => void,
): DisplayedTrait<C, S> {
  return {
    isSource: true,
    groups: { Traffic: Object.keys(sessionParams) },
    roots: ['think'],
    events: { think: ASKING.think },
    onStart: openSessions,
    onParams: (ctx, state) => {
      startSessions(ctx, state);
      if (ctx.trafficFactor > 0) for (const place of state.heldBack.splice(0)) think(ctx, state, place);
    },
    timers: {
      think: (ctx, state, { data }) => {
        if (!isHeldBack(ctx, state, Number(data))) begin(ctx, state, Number(data));
      },
    },
  };
}

/** The outcome of an operation that was open at a crash is unknown, because no answer can arrive any more. */
function openSessions(ctx: SessionContext, state: Sessions): void {
  const { durable } = state;
  for (const place of durable.open.keys()) closeOperation(durable, place, 'unknown', ctx.nowUs);
  durable.open = [null];
  state.sessions.push(openSession(state, ctx.id));
  startSessions(ctx, state);
}

/** A new session. */
export function openSession({ durable }: Sessions, client: string): Session {
  return { id: `${client}/${++durable.sessionsMade}`, serial: 0, attempts: 0 };
}

/** Starts as many sessions as are wanted. Surplus sessions stop after their current operation. */
function startSessions(ctx: SessionContext, state: Sessions): void {
  while (state.sessions.length <= scaleSessions(ctx).count) {
    state.sessions.push(openSession(state, ctx.id));
    state.durable.open.push(null);
    think(ctx, state, state.sessions.length - 1);
  }
}

/** The purpose of a random draw. Clients with the same script draw the same numbers. */
export function scripted(script: number, purpose: string): string {
  return script === 0 ? purpose : `=script ${script} ${purpose}`;
}

export function think(ctx: SessionContext, state: Sessions, place: number): void {
  if (place === BY_HAND) return;
  if (isHeldBack(ctx, state, place)) return;
  const { thinkTimeMs, thinkShape, script = 0 } = ctx.params;
  const pauseUs = ctx.sample(
    scripted(script, 'think'),
    timeUs(thinkTimeMs / scaleSessions(ctx).pace, thinkShape, 1),
  );
  ctx.setTimer('think', pauseUs, place);
}

/** Tells whether a session must wait: there is no traffic, or there are too many sessions. */
function isHeldBack(ctx: SessionContext, { heldBack }: Sessions, place: number): boolean {
  if (place <= scaleSessions(ctx).count) return false;
  heldBack.push(place);
  return true;
}

/**
 * A session starts a new operation. The number of the request is the value of a write, so all values are different.
 */
export function beginOperation(
  { nowUs }: SessionContext,
  { sessions, durable }: Sessions,
  place: number,
  request: number,
  operation: ClientOperation,
): void {
  const session = sessions[place];
  session.serial++;
  session.attempts = 0;
  const { id, serial } = session;
  durable.open[place] = { $shared: true, session: id, serial, operation, invokedUs: nowUs, request };
}

/** The key that an action names; undefined when there is no such key. */
export function keyNamed(arg: string, keys: number): number | undefined {
  const key = Number(arg);
  return arg !== '' && Number.isInteger(key) && key >= 0 && key < keys ? key : undefined;
}

/** The nodes that are not avoided now; all nodes when every one is avoided. */
export function thoseWhoAnswer(
  avoided: Map<string, number>,
  all: readonly string[],
  nowUs: number,
): readonly string[] {
  for (const [node, untilUs] of avoided) if (untilUs <= nowUs) avoided.delete(node);
  const good = all.filter((node) => !avoided.has(node));
  return good.length > 0 ? good : all;
}

/**
 * Ends a failed operation. A read and a refused operation had no effect. Any other write may take effect now or
 * later.
 */
export function endBadly(
  ctx: Pick<Context, 'nowUs' | 'count' | 'explain'> & { readonly params: { readonly avoidMs: number } },
  { durable, avoided }: Sessions & { avoided: Map<string, number> },
  place: number,
  end: CallEnd,
): void {
  const { avoidMs } = ctx.params;
  const { status, to } = end;
  if (isUnanswered(end) && avoidMs > 0) avoided.set(to, ctx.nowUs + avoidMs * US_PER_MS);
  const nothing = durable.open[place]?.operation.kind === 'read' || status === 'rejected';
  ctx.count(nothing ? 'failed' : 'unknown');
  const open = closeOperation(durable, place, nothing ? 'failed' : 'unknown', ctx.nowUs);
  if (open && !nothing)
    ctx.explain?.(
      open.request,
      'in doubt',
      `The ${open.operation.kind} is not acknowledged, but it may still take effect.`,
    );
}

/** The history knows more than the status of the request: a timed-out write may apply, and a comparison may fail. */
export function outcomeOfOperation(progress: ActionProgress<Sessions>): ActionOutcome | null {
  const { items, length } = progress.state.durable.history;
  const record = items.findLast(({ invokedUs }, i) => i < length && invokedUs === progress.atUs);
  if (record?.outcome === 'unknown' && record.operation.kind !== 'read')
    return { status: 'failed', says: 'it was not acknowledged, but may still take effect' };
  if (record?.operation.kind === 'cas' && record.result?.ok === false)
    return { status: 'failed', says: 'the key had another value' };
  return outcomeOfRequest(progress);
}

function refuseWhileOpen({ durable }: Sessions): string | null {
  return durable.open[BY_HAND] === null ? null : 'The last operation started by hand has no response yet.';
}

/** The action `request` of a client with sessions. */
export function sessionRequestAction<S extends Sessions, P extends ParamSpecs, M extends Messages>(
  begin: (ctx: Context<P, M>, state: S, place: number, sent: SentRequest) => void,
  choices?: ChoicesOf<P>,
): NodeAction<S, P, M> {
  const action = requestAction<S, P, M>((ctx, state, sent) => {
    begin(ctx, state, BY_HAND, sent);
    return null;
  }, choices);
  return { ...action, refuse: refuseWhileOpen, outcome: outcomeOfOperation };
}

/** An action that starts one operation now, in a separate session. */
export function byHand<C, S extends Sessions>(
  begin: (ctx: C, state: S, place: number, arg: string) => void,
  title: string,
  help: string,
) {
  return {
    title,
    help,
    isUnlisted: true as const,
    refuse: refuseWhileOpen,
    outcome: outcomeOfOperation,
    run: (ctx: C, state: S, arg: string) => {
      begin(ctx, state, BY_HAND, arg);
      return null;
    },
  };
}
