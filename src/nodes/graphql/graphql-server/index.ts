/**
 * A GraphQL server for a small blog. It loads the rows of a query in rounds, one for each level. All requests share
 * one pool of connections to the database.
 */
import { counter, defineNode, gauge, histogram, withHarm } from '../../../kernel/index';
import type { Received, Timer } from '../../../kernel/index';
import { createPool } from '../../../patterns/bulkhead/index';
import { clientFields } from '../../toolkit/client-fields';
import { timeout } from '../../toolkit/traits/timeout';
import { GRAPHQL_SERVER } from '../kinds';
import type { QueryMessages } from '../messages';
import { USER_COUNT } from './blog';
import { serverParams } from './params';
import { NO_CACHE } from './plan';
import { mainQuery, SMALL_QUERY } from './queries';
import { begin, end, HANDOVER, nextRound, onRows, send, sendWaiting, SQL } from './rounds';
import type { ServerContext, ServerState } from './state';

function onMessage(ctx: ServerContext, state: ServerState, message: Received<QueryMessages>): void {
  if (message.role === 'note') return;
  const { key = 0, client } = clientFields(message);
  const viewer = 1 + (typeof client === 'number' ? Math.abs(Math.trunc(client)) % USER_COUNT : 0);
  const isMain = key === 0;
  begin(ctx, state, isMain ? mainQuery(ctx.params) : SMALL_QUERY, viewer, { message, isMain });
}

function giveUp(ctx: ServerContext, state: ServerState, { data }: Timer): void {
  const run = state.runs.get(Number(data));
  if (run) {
    end(ctx, state, run, 'failed', 'The server gave up: the request took too long.');
    sendWaiting(ctx, state);
  }
}

function onParams(ctx: ServerContext, state: ServerState): void {
  state.pool.size = ctx.params.connections;
  if (!ctx.params.keepsLoaders) {
    state.kept = NO_CACHE;
    state.keptAtUs.clear();
  }
  sendWaiting(ctx, state);
}

export const kind = defineNode({
  kind: GRAPHQL_SERVER,
  title: 'GraphQL server',
  params: serverParams,
  metrics: {
    sqlQueries: counter('queries', 'SQL queries sent', 'less'),
    sqlPerAnswer: histogram('queries', 'SQL queries for one response to the main query', 'less'),
    waiting: withHarm(gauge('queries', 'SQL queries queued for a connection', 'less', 'memory'), {
      to: 'users',
      one: 'SQL query waits for a connection',
      many: 'SQL queries wait for a connection',
      rank: 1,
    }),
    busyConnections: gauge('connections', 'connections in use', 'neither', 'memory'),
    mainMs: histogram('ms', 'latency of the main query', 'less'),
    smallMs: histogram('ms', 'latency of the query for a name', 'less'),
    overLimit: counter('queries', 'GraphQL queries rejected as invalid, too deep or too large', 'less'),
    wrongAnswers: withHarm(
      counter('responses', 'responses with rows of another parent or another user', 'less'),
      { to: 'users', one: 'response was wrong', many: 'responses were wrong' },
    ),
  },
  traits: [timeout(SQL)],
  state: (ctx: ServerContext): ServerState => ({
    runs: new Map(),
    made: 0,
    pool: createPool(ctx.params.connections),
    last: null,
    sampled: null,
    own: null,
    kept: NO_CACHE,
    keptAtUs: new Map(),
    answered: 0,
    wrong: null,
  }),
  onMessage,
  works: {
    execute: (ctx, state, { data }) => {
      const run = state.runs.get(Number(data));
      if (run) nextRound(ctx, state, run);
    },
  },
  timers: {
    [HANDOVER]: (ctx, state, { data }) => {
      send(ctx, state, Number(data));
    },
    timeout: giveUp,
  },
  onOutcome: onRows,
  onParams,
  actions: {
    query: {
      title: 'Run a query',
      help: 'Runs a GraphQL query as the user Ada. Without a text it runs the prepared query once more.',
      takesText: true,
      outcome: ({ state: { own } }) => {
        if (typeof own === 'number') return { status: 'pending', says: 'the query has no result yet' };
        return own?.error ? { status: 'failed', says: 'the query ended in an error' } : null;
      },
      run: (ctx, state, text) => {
        begin(ctx, state, text.trim() || mainQuery(ctx.params), 1, { message: null, isMain: false });
        return null;
      },
    },
  },
  unaffectedBy: { skew: 'compares no clocks' },
  roots: [HANDOVER],
});
