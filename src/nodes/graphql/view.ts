/** The data of GraphQL servers that views may read. This file has only types. */

export type QueryRounds = {
  name: 'query-rounds';
  ask: null;
  picture: {
    /** The newest request for the main query that has ended. */
    last: QueryLog | null;
    /** The newest query that a user typed, also while it runs. */
    own: QueryLog | null;
  };
};

/** One GraphQL query, and the SQL queries that it took. */
export type QueryLog = {
  text: string;
  /** The node that has sent it; null for a typed query. */
  from: string | null;
  /** The name of the user who asks. */
  viewer: string;
  startedAtUs: number;
  /** Null while it runs. */
  tookUs: number | null;
  /** Why there is no data; empty otherwise. */
  error: string;
  /** The rounds that have begun. */
  rounds: readonly RoundLog[];
  answer: readonly AnswerLine[];
};

/** Times count from the start of the GraphQL query. */
export type RoundLog = {
  fromUs: number;
  /** The first SQL query of each kind, and the number of those like it. */
  statements: readonly { sql: string; count: number }[];
  /** The SQL queries that got a connection, in that order. `toUs` is null without an answer. */
  sent: readonly { fromUs: number; toUs: number | null }[];
};

/** A line of the answer as JSON. It is wrong when it belongs to another parent or user. */
export type AnswerLine = { depth: number; text: string; isWrong: boolean };
