/**
 * A server that looks up the client's session for each request. Sessions are in its own memory, or in a shared store,
 * with which any server can serve any client. It also runs parts of batch jobs, which need no session. A faster server
 * does the same work in less time.
 */
import { counter, defineNode, histogram, isAnswered, isGood, US_PER_MS } from '../../../kernel/index';
import type { Context, Probe, Work } from '../../../kernel/index';
import {
  assign,
  createStation,
  dequeue,
  enqueue,
  release,
  showLoad,
  waitingCount,
} from '../../toolkit/station';
import type { Job, Station } from '../../toolkit/station';
import { ownPool, serviceUs } from '../../toolkit/traits/worker-pool';
import { timeout } from '../../toolkit/traits/timeout';
import type {
  PartBody,
  ServedMessage,
  SessionAnswer,
  SessionFate,
  SessionServerMessages,
  StoreEnd,
} from '../messages';
import { sessionServerParams } from './params';

export type ServerContext = Context<typeof sessionServerParams, SessionServerMessages>;

/** A request with the state of its client's session; null for a request without a session. */
type ServerJob = Job<ServedMessage> & {
  session: SessionFate | null;
  /** When it had its session, and began to wait for a worker. */
  queuedAtUs: number;
};

/** Each message except the parts of batch jobs. */
type SessionRequest = Exclude<ServedMessage, { type: 'task' }>;

export type SessionServerState = {
  station: Station<ServedMessage>;
  /** The clients whose sessions are in the memory of the server. */
  sessions: Set<number>;
  /** The number of requests that wait for the store. */
  asking: number;
  /** The total working time of the workers, and the time up to which it is counted. */
  workedUs: number;
  workedAtUs: number;
};

const STORE = 'store';

function createState({ nowUs }: ServerContext): SessionServerState {
  return { station: createStation(), sessions: new Set(), asking: 0, workedUs: 0, workedAtUs: nowUs };
}

function onMessage(ctx: ServerContext, state: SessionServerState, message: ServedMessage): void {
  noteWork(ctx, state);
  if (message.role === 'control')
    ctx.reply(message, 'completed', { servers: 1, utilisation: state.station.busy / ctx.params.workers });
  else if (message.type === 'task') acceptRequest(ctx, state, message, ctx.nowUs, null);
  else findSession(ctx, state, message);
}

/**
 * A session in memory exists on one server only. A session in a shared store is found by every server.
 * @shown gets a request from client {request.body?.client ?? 0}, and looks for its session
 * @decides server.sessions.has(
 * @decides hasSessionStore(
 */
// prettier-ignore
function findSession(
  ctx: ServerContext, server: SessionServerState,
  request: SessionRequest,
): void {
  // hasSession: the client has logged in, and sends a session cookie.
  const { client = 0, hasSession = false } = request.body ?? {};

  if (ctx.params.inMemory) {
    // A client that the balancer has moved here is logged out.
    const found = server.sessions.has(client);
    const session = sessionStatus(found, hasSession);
    server.sessions.add(client);
    acceptRequest(ctx, server, request, ctx.nowUs, session);
  } else if (hasSessionStore(ctx)) {
    // A stateless server, but each request depends on the store.
    askStore(ctx, server, request, ctx.nowUs, 'read');
  } else {
    // This system has no sessions.
    acceptRequest(ctx, server, request, ctx.nowUs, null);
  }
}

function hasSessionStore({ params }: ServerContext): boolean {
  return params.store !== '';
}

function sessionStatus(found: boolean, loggedIn: boolean): SessionFate {
  if (found) return 'known';
  return loggedIn ? 'lost' : 'new';
}

/** The answer always has a report, because these servers are there to be scaled. */
function onProbe(ctx: ServerContext, state: SessionServerState, probe: Probe): void {
  noteWork(ctx, state);
  const { station, asking, workedUs } = state;
  const report = { busyUs: workedUs / ctx.params.workers, atUs: ctx.nowUs };
  ctx.answerProbe(probe, { load: station.busy + waitingCount(station) + asking, report });
}

/** Adds the working time since the last change. It has to be called before each change. */
function noteWork({ nowUs }: ServerContext, state: SessionServerState): void {
  state.workedUs += state.station.busy * (nowUs - state.workedAtUs);
  state.workedAtUs = nowUs;
}

/** The data of a call to the store. */
type Lookup = {
  readonly message: SessionRequest;
  readonly sinceUs: number;
};

/** Looks for the session of a client, or creates it. No worker is busy during the call. */
function askStore(
  ctx: ServerContext,
  state: SessionServerState,
  message: SessionRequest,
  sinceUs: number,
  type: 'read' | 'write',
): void {
  const { client = 0 } = message.body ?? {};
  const lookup: Lookup = { message, sinceUs };
  state.asking++;
  ctx.call(ctx.params.store, type, type === 'read' ? { key: client } : { key: client, value: client }, {
    policies: STORE,
    serving: message,
    data: lookup,
  });
}

function onOutcome(ctx: ServerContext, state: SessionServerState, end: StoreEnd): void {
  const { message, sinceUs } = end.data as Lookup;
  state.asking--;
  if (!isGood(end.status)) {
    ctx.reply(message, 'failed');
    return;
  }
  const { hasSession = false } = message.body ?? {};
  const isThere = end.type === 'read' && isAnswered(end) && end.answer.version > 0;
  if (end.type === 'read' && !isThere) askStore(ctx, state, message, sinceUs, 'write');
  else acceptRequest(ctx, state, message, sinceUs, sessionStatus(isThere, hasSession));
}

/** A worker takes the request, or the request waits, or it is refused because the queue is full. */
function acceptRequest(
  ctx: ServerContext,
  state: SessionServerState,
  message: ServedMessage,
  arrivedAtUs: number,
  session: SessionFate | null,
): void {
  const { station } = state;
  const job: ServerJob = {
    message,
    arrivedAtUs,
    queuedAtUs: ctx.nowUs,
    startedAtUs: -1,
    status: 'completed',
    session,
  };
  noteWork(ctx, state);
  const worker = assign(station, job, ctx.nowUs);
  if (worker >= 0) serve(ctx, job, worker);
  else if (waitingCount(station) < ctx.params.queueCapacity) enqueue(station, job);
  else ctx.reply(message, 'rejected');
  showLoad(ctx, station);
}

/**
 * A larger machine does the same work in less time.
 * @shown starts to serve a request
 */
// prettier-ignore
function serve(
  ctx: ServerContext, job: Job<ServedMessage>, worker: number,
): void {
  const { message } = job;
  // Twice the speed halves the service time and doubles the capacity.
  const { speed, serviceTimeMs } = ctx.params;
  const workUs =
    message.type === 'task'
      ? (message.body.workMs * US_PER_MS) / speed
      : serviceUs(ctx, serviceTimeMs / speed);
  ctx.work('serve', Math.round(workUs), worker);
}

function answer(ctx: ServerContext, state: SessionServerState, work: Work): void {
  const { station } = state;
  noteWork(ctx, state);
  const job = release(station, Number(work.data), ctx.params.workers) as ServerJob | null;
  if (job === null) return;
  if (job.arrivedAtUs < job.startedAtUs) ctx.span('waiting', job.arrivedAtUs, job.message);
  ctx.span('serving', job.startedAtUs, job.message);
  ctx.count('queuedMs', (job.startedAtUs - job.queuedAtUs) / US_PER_MS);
  ctx.observe('responseTimeMs', (ctx.nowUs - job.arrivedAtUs) / US_PER_MS);
  ctx.reply(job.message, 'completed', answerTo(job));
  takeWaiting(ctx, state);
}

/** The answer to a part contains its number. Each other answer tells the state of the session. */
function answerTo({ message, session }: ServerJob): Pick<PartBody, 'client'> | SessionAnswer | null {
  if (message.type === 'task') return { client: message.body.client };
  return session === null ? null : { session };
}

/** Idle workers take the waiting requests, the oldest first. */
function takeWaiting(ctx: ServerContext, { station }: SessionServerState): void {
  while (station.idle.length > 0) {
    const next = dequeue(station, false);
    if (next === null) break;
    serve(ctx, next, assign(station, next, ctx.nowUs));
  }
  showLoad(ctx, station);
}

function onParams(ctx: ServerContext, state: SessionServerState): void {
  noteWork(ctx, state);
  takeWaiting(ctx, state);
}

export const kind = defineNode({
  kind: 'session-server',
  title: 'Server with sessions',
  params: sessionServerParams,
  metrics: {
    responseTimeMs: histogram('ms', 'server latency', 'less'),
    queuedMs: counter('ms', 'total time that served requests waited for a worker', 'less'),
  },
  traits: [timeout(STORE, 'storeTimeoutMs'), ownPool],
  state: createState,
  works: { serve: answer },
  onMessage,
  onProbe,
  onOutcome,
  onParams,
  scaling: { noun: 'server' },
  unaffectedBy: { skew: 'compares no clocks' },
});
