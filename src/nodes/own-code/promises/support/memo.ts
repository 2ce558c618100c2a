/** What the promise `own-verdict` remembers. */
import type { AppendLog, Message, Shared } from '../../../../kernel/index';
import type { Cause, Finding } from '../../workloads/operation';

/** A message between two nodes that has arrived or was lost. `event` sent it, and it ended in the event `ended`. */
export type Passage = Shared & {
  readonly message: Message;
  readonly event: number;
  readonly ended: number;
  readonly isLost: boolean;
};

type Happened = Shared & { readonly node: string; readonly atUs: number; readonly events: number };

export type Found = Finding & { kind: 'answer' | 'error' | 'limit'; line: number; cause?: Cause };

export type Memo = {
  found: Found | null;
  foundAt: { event: number; atUs: number };
  /** The message that explains it, and then the others of the same event. */
  sentThen: Passage[];
  /** By node: the event in which it got the value that is missing. */
  arrivals: Map<string, number>;
  isBroken: boolean;
  /** The sentence of a check that gave up. */
  doubt: string;
  /** The operations that have been judged. */
  judged: number;
  /** By node: those that were asked well apart from any fault, and the answered ones among them. */
  calm: Map<string, { asked: number; answered: number }>;
  /** The first claim about each thing. */
  claims: Map<string, Happened & { readonly value: string; readonly line: number }>;
  /** When a fault last began or ended; −1 before the first. */
  faultUs: number;
  /** Why wrong answers do not count in this run; else empty. */
  excuse: string;
  crashes: Happened[];
  passages: AppendLog<Passage>;
};
