import type { EventHandle, Timer } from '../../../kernel/index';
import type { Leasing } from '../leasing';

type Update = {
  user: number;
  /** 0 for none. */
  request: number;
  startedAtUs: number;
  /** The timer after which the client stops waiting for the lock. */
  givesUp: EventHandle;
};

/** With the fields of the current update. */
export type LockClientState = Update & {
  leasing: Leasing;
  phase: 'resting' | 'locking' | 'reading' | 'working' | 'stalled' | 'writing';
  /** Users who think or have an update. There is one, unless the traffic is stopped or has a spike. */
  active: Set<number>;
  /** Updates that wait for the end of the current one. */
  queue: Update[];
  /** The value that was read, and its token; null before the read. */
  read: { value: number; version: number; token: number | null } | null;
  /** The current work under the lock, or the current call to the storage. */
  work: EventHandle;
  call: number;
  /** The next update has a long pause. */
  stallsNext: boolean;
  /** Timers that fired during the pause. */
  missed: Timer[];
  done: number;
  note: string;
};
