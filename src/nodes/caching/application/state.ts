/** The state of an application: its tasks, and the requests that wait for them. */
import type { Context, Status } from '../../../kernel/index';
import type { Flights } from '../../../patterns/cache-refresh/index';
import type { CachingStrategy, CacheStep } from '../../../patterns/caching-strategies/index';
import type { CacheMessages, ClientRequest } from '../messages';
import type { applicationParams } from './params';

export type ApplicationContext = Context<typeof applicationParams, CacheMessages>;

/** The reason for a task. */
export type Reason =
  /** The request of a client. */
  | 'request'
  /** A copy is loaded again while the cache serves it; no client waits. */
  | 'renewal'
  /** A key is loaded before the first client asks for it. */
  | 'warmUp';

/** A read or a write in progress. */
export type Task = {
  reason: Reason;
  /** The request that the task answers, or null. */
  message: ClientRequest | null;
  op: 'read' | 'write';
  key: number;
  /** The value of a write. */
  writes: number;
  /** The strategy with which the task began. */
  strategy: CachingStrategy;
  step: CacheStep;
  status: Status;
  value: number;
  version: number;
  /** The key does not exist. */
  missing: boolean;
  token: number;
  /** The time that the database took to answer. */
  loadMs: number;
  /** The task has locked its key. */
  locks: boolean;
  /** Since when the task waits for another task to load its key; −1 while it does not wait. */
  heldUpSinceUs: number;
  /** Other requests can wait for the answer. */
  leads: boolean;
};

export type ApplicationState = {
  tasks: Map<number, Task>;
  started: number;
  /** Reads that wait for the answer to another read of their key, and their number. */
  flights: Flights<ClientRequest>;
  sharing: number;
  /** Keys that are loaded again while the cache serves their copy. */
  renewing: Set<number>;
  /** For each key, the number of its loads from the database that are in progress. */
  loads: Map<number, number>;
  /** Warm-up: the next key to load, and the number of keys left. */
  warming: { next: number; left: number };
};
