import type { Context, EventHandle, Received } from '../../../kernel/index';
import type { Pool } from '../../../patterns/bulkhead/index';
import type { QueryMessages, ServerMessages } from '../messages';
import type { serverParams } from './params';
import type { Cache, Plan } from './plan';

export type ServerContext = Context<typeof serverParams, ServerMessages>;

/** One GraphQL query on its way through its rounds. */
export type Run = {
  id: number;
  /** Null for a query that a user typed. */
  message: Received<QueryMessages> | null;
  isMain: boolean;
  plan: Plan;
  startedAtUs: number;
  /** Null while it runs. */
  endedAtUs: number | null;
  error: string;
  timeout: EventHandle;
  /** The rounds that have begun. Their SQL queries get connections in the order of the plan. */
  rounds: { fromUs: number; sent: { fromUs: number; toUs: number | null }[] }[];
  /** SQL queries of the current round without an answer. */
  pendingQueries: number;
};

export type ServerState = {
  runs: Map<number, Run>;
  made: number;
  /** The connections. A run is in their queue once for each of its waiting SQL queries. */
  pool: Pool;
  /** The newest run of the main query that has ended. */
  last: Run | null;
  /** The first of those that ended in the newest second. Cards follow it, as `last` changes too often under load. */
  sampled: Run | null;
  /** The newest typed query: the id of its run, and that run once it has ended. */
  own: number | Run | null;
  /** The cache of loaders that outlive their request, and the time at which each slot was filled. */
  kept: Cache;
  keptAtUs: Map<string, number>;
  answered: number;
  /** The first wrong answer, and the time at which its rows were loaded. */
  wrong: { says: string; loadedAtUs: number } | null;
};
