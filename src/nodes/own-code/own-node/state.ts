import { kindName, type AppendLog, type EventHandle, type Shared } from '../../../kernel/index';
import type { Past } from '../guest/past';
import type { CodeWarning } from '../warnings';

/** Why the code of a node has stopped: a whole sentence, and the line of the code, or 0. */
export type Bug = { says: string; line: number };

/** A line of `console.log`. */
export type Printed = Shared & { readonly atUs: number; readonly text: string };

/** An error of `rpc` that nothing has caught. `line` is that of the call, and `atUs` the time of the error. */
export type Dropped = Printed & {
  readonly line: number;
  readonly code: number;
  /** False when nobody awaited the call. True when the function that awaited it passed the error on to nobody. */
  readonly isAwaited: boolean;
};

/** A write to the disk. The values are JSON, and empty for none. */
export type Write = Shared &
  Readonly<{ event: number; atUs: number; line: number; key: string; before: string; after: string }>;

/** An event as the guest got it. `timerLine` is the line that set its timer; else 0. */
export type GuestInput = Shared & Readonly<{ event: number; atUs: number; text: string; timerLine: number }>;

/** The data of a timer of the code, with the line that set it. */
export type OwnTimer = Shared & { readonly id: number; readonly ms: number; readonly line: number };

/** The timer that brings a node its message to itself. Its data is an `Envelope`. */
export const TO_ITSELF = 'to itself';

export type OwnState = {
  /** All input that its guest has received since its start. */
  past: Past;
  /** The pending timers, by the guest's numbers. */
  timers: Map<number, EventHandle>;
  role: string;
  /** Messages and timers since its start. */
  handled: number;
  /** The monotonic clock ignores only later shifts: it need not go on where an earlier process left it. */
  skewAtStartUs: number;
  /** What `node.agree` has said in the last event. Values are JSON with sorted keys. */
  claims: { about: string; value: string; line: number }[];
  bug: Bug | null;
  durable: {
    starts: number;
    /** JSON by key. */
    disk: Map<string, string>;
    /** The time of the last write to it. */
    wroteUs?: number;
    /** The last event that changed or deleted a stored value. */
    overwroteIn?: number;
    /** All writes to it, from which the cause of a failure is found. */
    writes: AppendLog<Write>;
    /** The guest before any start, and all its events since. The search for a cause replays them. */
    unstarted: Past;
    inputs: AppendLog<GuestInput>;
    /** The last lines. */
    printed: Printed[];
    /** The last errors. */
    dropped: Dropped[];
    warnings: CodeWarning[];
    /** The last message `topology` of a client, which every later start gets again; else empty. */
    topology: string;
    /** Messages to nodes in the whole run, also to itself. */
    sent: number;
    sentToItself: number;
  };
};

export const OWN_NODE = kindName<OwnState>('own-node');
