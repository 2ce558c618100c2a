/** What the invariant `own-verdict` remembers. */
import type { AppendLog, LastingAction, LostMessage, Message, Shared } from '../../../../kernel/index';
import type { Sketch } from '../../view';
import type { Cause, Finding } from '../../workloads/operation';

/** A message, and the event that sent it. */
export type Sending = { readonly message: Message; readonly event: number };

/** The event with which a chain of messages began: the request of a client, or else a timer or a start. */
export type Root = Shared & Readonly<{ node: string; event: number; atUs: number; request: Message | null }>;
export type Rooted = Shared & Sending & { readonly root: Root };

/** A message that has arrived or was lost, in the event `ended` and at `atUs`. */
export type Passage = Shared &
  Sending &
  Readonly<{ ended: number; atUs: number; lost: LostMessage['why'] | null }>;

/** A fault from its `event` up to the event `ended`. That and `endedUs` are infinite while it lasts. */
export type Spell = {
  id: string;
  action: LastingAction;
  target: string;
  atUs: number;
  event: number;
  ended: number;
  endedUs: number;
  /** Its argument, such as the shift of a clock. */
  value: number;
  /** When the node that it hits had last written to its disk; −1 for never. */
  wroteUs: number;
};

/** An event of a node that follows from the request of a client, through messages and timers. */
export type Errand = Shared &
  Readonly<{ node: string; event: number; atUs: number; request: Message }> & {
    /** Of a timer: the event that set it; else 0. */
    readonly setIn: number;
    /** The line that set it; else 0. */
    readonly line: number;
  };

/** The timeout of the calls that a line made in the event `setIn`. */
export type Timeout = Shared & Readonly<{ event: number; atUs: number; setIn: number; line: number }>;

/** An event that took part in a failure, in a sentence. */
export type Note = { event: number; says: string };

export type Role = Shared & Readonly<{ node: string; event: number; leads: boolean }>;

type Happened = Shared & { readonly node: string; readonly atUs: number; readonly events: number };

export type FoundViolation = Finding & {
  kind: 'answer' | 'error' | 'limit';
  line: number;
  /** What two claims disagree about. */
  about?: string;
  /** It was found in the history, so the event of the failure has no part in it. */
  isOfPast?: true;
  cause?: Cause;
  passage?: Passage;
  sketch?: Sketch;
  notes?: readonly Note[];
};

export type Memo = {
  found: FoundViolation | null;
  foundAt: { event: number; atUs: number };
  isBroken: boolean;
  /** The sentence of a check that gave up. */
  doubt: string;
  /** The operations that have been judged. */
  judged: number;
  /** By node: those that were asked well apart from any fault, and the answered ones among them. */
  baseline: Map<string, { asked: number; answered: number }>;
  /** The first claim about each thing. */
  claims: Map<string, Happened & { readonly value: string; readonly line: number }>;
  /** When a fault last began or ended; −1 before the first. */
  faultUs: number;
  /** The times of all inputs that are faults. */
  faultsUs: number[];
  /** Why wrong answers do not count in this run; else empty. */
  excuse: string;
  /** An action of the clients has added further requests. */
  isExtended: boolean;
  spells: Spell[];
  roles: AppendLog<Role>;
  /** The last message that has arrived anywhere. */
  last: Passage | null;
  /** Of the messages between nodes. */
  sendings: AppendLog<Rooted>;
  passages: AppendLog<Passage>;
  /** The messages that have reached the clients. */
  replies: AppendLog<Passage>;
  errands: AppendLog<Errand>;
  timeouts: AppendLog<Timeout>;
  /** By node and line: how often its other timers have fired, and when last. */
  firings: Map<string, { node: string; line: number; count: number; event: number; atUs: number }>;
};

/** Of a run of an exercise, which has no other invariant. */
export const memoOf = ({ invariants }: { invariants: readonly { memo: unknown }[] }): Memo =>
  invariants[0].memo as Memo;

/** The run has failed, or its extension has met a limit of the sandbox. */
export const hasEnded = ({ isBroken, isExtended, found }: Memo): boolean =>
  isBroken || (isExtended && found !== null);
