/** The life of a query in simulated time: round after round, through a pool of connections. */
import {
  copyPlain,
  escapeBraces,
  isGood,
  US_PER_MS,
  US_PER_S,
  type Ended,
  type Status,
} from '../../../kernel/index';
import { giveBack, take } from '../../../patterns/bulkhead/index';
import { counted } from '../../wording/phrases';
import type { SqlMessages } from '../messages';
import { planOf, type Statement } from './plan';
import type { Run, ServerContext, ServerState } from './state';

export const SQL = 'sql';
/** A connection goes from one request to another. *Why?* ends here: in a busy pool it would lead through all requests. */
export const HANDOVER = 'free connection';
const HANDOVER_US = 50;
/** The most SQL queries that wait for a connection. */
const MAX_WAITING = 5000;

export function begin(
  ctx: ServerContext,
  state: ServerState,
  text: string,
  viewer: number,
  from: Pick<Run, 'message' | 'isMain'>,
): void {
  const id = ++state.made;
  state.runs.set(id, {
    id,
    ...from,
    plan: planOf(text, viewer, ctx.params, state.kept),
    startedAtUs: ctx.nowUs,
    endedAtUs: null,
    error: '',
    timeout: ctx.setTimer('timeout', ctx.params.timeoutMs * US_PER_MS, id),
    rounds: [],
    pendingQueries: 0,
  });
  if (from.message === null) state.own = id;
  runResolvers(ctx, id);
}

function runResolvers(ctx: ServerContext, id: number): void {
  ctx.work('execute', ctx.params.executeMs * US_PER_MS, id);
}

/** The engine has gone through the query once more. */
export function nextRound(ctx: ServerContext, state: ServerState, run: Run): void {
  const statements = run.plan.rounds.at(run.rounds.length);
  const sinceUs = run.rounds.at(-1)?.sent.reduce((last, { toUs }) => Math.max(last, toUs ?? 0), 0);
  if (run.message) ctx.span('resolving', sinceUs ?? run.startedAtUs, run.message);
  if (run.plan.refusal !== '') {
    ctx.count('overLimit');
    end(ctx, state, run, 'rejected', run.plan.refusal);
  } else if (statements === undefined) answer(ctx, state, run);
  else if (!startLevel(ctx, state, run, statements))
    end(ctx, state, run, 'rejected', 'Too many SQL queries wait for a connection.');
}

/**
 * A GraphQL query is resolved level by level. All requests share one pool of database connections.
 * @shown turns {queries.flatMap((one) => one.keys).length} load|loads of level {request.rounds.length + 1} into {queries.length} SQL query|queries
 * @value queries: {$.source}: {$.keys.length} key|keys
 * @value queryCount, pendingQueries, waiting, MAX_WAITING: {$} query|queries
 * @value taken: {$} of {server.pool.size} connections
 * @changes taken
 * @hides length, rounds, line
 * @decides > MAX_WAITING when true
 * @decides queries.length
 */
// prettier-ignore
function startLevel(
  ctx: ServerContext, server: ServerState, request: Run,
  queries: readonly Statement[],
): boolean {
  // Each resolver of the level loads the rows of one key. Without
  // batching, each load is a query: the N+1 problem. A DataLoader
  // collects all its keys in one `WHERE id IN (…)`.
  const queryCount = queries.length;

  const waiting = server.pool.line.length; // for a connection
  if (waiting + queryCount > MAX_WAITING) return false;

  // The next level needs the rows of all these queries.
  request.pendingQueries = queryCount;
  enqueue(ctx, server, request, queries);
  sendWaiting(ctx, server, request.id); // one per free connection
  return true;
}

function enqueue(ctx: ServerContext, { pool }: ServerState, run: Run, queries: readonly Statement[]): void {
  run.rounds.push({ fromUs: ctx.nowUs, sent: [] });
  if (run.message)
    ctx.explain?.(
      run.message.request,
      'resolves',
      `{${ctx.id}} needs ${counted(queries.length, 'SQL query', 'SQL queries')} for level ${run.rounds.length} of the request, ${ctx.params.batches ? 'with' : 'without'} batching.`,
    );
  pool.line.push(...queries.map(() => run.id));
}

/**
 * Gives free connections to the SQL queries that have waited longest.
 * @param current the run that the current event belongs to
 */
export function sendWaiting(ctx: ServerContext, state: ServerState, current = 0): void {
  const { pool } = state;
  while (pool.line.length > 0) {
    const [id] = pool.line;
    if (!take(pool, id)) break;
    if (id === current) send(ctx, state, id);
    else ctx.setTimer(HANDOVER, HANDOVER_US, id);
  }
  ctx.gauge('waiting', pool.line.length);
  ctx.gauge('busyConnections', pool.taken);
}

/** The SQL queries of the current level. */
function queriesOf({ plan, rounds }: Run): readonly Statement[] {
  return plan.rounds[rounds.length - 1];
}

/** Sends the next SQL query of a run, which has a connection for it. */
export function send(ctx: ServerContext, state: ServerState, id: number): void {
  const run = state.runs.get(id);
  if (!run) {
    giveBack(state.pool);
    sendWaiting(ctx, state);
    return;
  }
  const { sent, fromUs } = run.rounds[run.rounds.length - 1];
  // One span for a level: until its last query has a connection.
  if (run.message && fromUs < ctx.nowUs && sent.length === queriesOf(run).length - 1)
    ctx.span('waiting', fromUs, run.message);
  const { keys, sql } = queriesOf(run)[sent.length];
  const options = { policies: SQL, serving: run.message ?? undefined, data: [id, sent.length] };
  sent.push({ fromUs: ctx.nowUs, toUs: null });
  ctx.count('sqlQueries');
  ctx.call(ctx.params.database, 'read', { key: keys[0], sql }, options);
}

export function onRows(ctx: ServerContext, state: ServerState, { status, data }: Ended<SqlMessages>): void {
  const [id, index] = data as readonly number[];
  const run = state.runs.get(id);
  giveBack(state.pool);
  if (run) onQueryResult(ctx, state, run, index, isGood(status));
  sendWaiting(ctx, state, id);
}

/**
 * A level ends with the last of its SQL queries. The more there are, the longer the request waits.
 * @shown gets {succeeded ? 'the rows of' : 'an error for'} SELECT … {queriesOf(request)[queryIndex].sql.replace(/^.*(?=WHERE|LIMIT)/, '')}
 * @value queryIndex: query {$ + 1} of {queriesOf(request).length}
 * @decides !succeeded when true
 * @decides === 0
 */
// prettier-ignore
function onQueryResult(
  ctx: ServerContext, server: ServerState, request: Run,
  queryIndex: number, succeeded: boolean,
): void {
  if (!succeeded) {
    end(ctx, server, request, 'failed', 'An SQL query failed.');
    return;
  }
  markAsAnswered(request, queryIndex, ctx.nowUs);
  request.pendingQueries--;

  // With all rows of this level, the resolvers of the next one run.
  if (request.pendingQueries === 0) runResolvers(ctx, request.id);
}

function markAsAnswered({ rounds }: Run, index: number, nowUs: number): void {
  rounds[rounds.length - 1].sent[index].toUs = nowUs;
}

function answer(ctx: ServerContext, state: ServerState, run: Run): void {
  const mistake = run.plan.mistakes.find(({ isLeak }) => isLeak) ?? run.plan.mistakes.at(0);
  if (mistake) {
    ctx.count('wrongAnswers');
    const loadedAtUs = state.keptAtUs.get(mistake.slot ?? '') ?? run.rounds.at(-1)?.fromUs ?? run.startedAtUs;
    state.wrong ??= { says: mistake.says, loadedAtUs };
  }
  if (ctx.params.keepsLoaders) keep(ctx, state, run);
  if (run.isMain) ctx.observe('sqlPerAnswer', run.plan.rounds.flat().length);
  if (run.message) ctx.observe(run.isMain ? 'mainMs' : 'smallMs', (ctx.nowUs - run.startedAtUs) / US_PER_MS);
  state.answered++;
  ctx.stateChanged();
  end(ctx, state, run, 'completed', '');
}

/** Adds the rows of a request to the cache that all requests share. */
function keep(ctx: ServerContext, state: ServerState, { plan }: Run): void {
  const added = [...plan.cache.rows].filter(([slot]) => !state.kept.rows.has(slot));
  if (added.length === 0) return;
  state.kept = { $shared: true, rows: new Map([...state.kept.rows, ...added]) };
  for (const [slot] of added) state.keptAtUs.set(slot, ctx.nowUs);
}

/** Ends a run. Its SQL queries that have a connection keep it until their own end. */
export function end(ctx: ServerContext, state: ServerState, run: Run, status: Status, error: string): void {
  ctx.cancelTimer(run.timeout);
  state.runs.delete(run.id);
  run.endedAtUs = ctx.nowUs;
  run.error = error;
  if (run.pendingQueries > 0) state.pool.line = state.pool.line.filter((id) => id !== run.id);
  if (run.isMain) state.last = run;
  if (run.isMain && (state.sampled?.endedAtUs ?? -1) < ctx.nowUs - (ctx.nowUs % US_PER_S))
    state.sampled = copyPlain(run);
  if (state.own === run.id) state.own = run;
  const { json } = run.plan;
  if (run.message)
    ctx.explain?.(
      run.message.request,
      status,
      error
        ? `{${ctx.id}} returns an error. ${escapeBraces(error)}`
        : `{${ctx.id}} responds after ${counted(run.plan.rounds.flat().length, 'SQL query', 'SQL queries')}.`,
    );
  if (run.message === null) ctx.log(`${ctx.id} ends your query: ${error || json.slice(0, 200)}`);
  else if (status === 'completed') ctx.reply(run.message, status, { json }, json.length);
  else ctx.reply(run.message, status);
}
