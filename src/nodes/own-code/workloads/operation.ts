/** What a client has asked and got, and what a workload is. */
import { US_PER_S, type Plain, type Shared } from '../../../kernel/index';

export type Ask = {
  type: string;
  echo?: Plain;
  topology?: Plain;
  message?: number;
  delta?: number;
  key?: number;
  value?: number;
  from?: number;
  to?: number;
  order?: number;
  amount?: number;
};

/** `odd`: an answer that is not of the protocol. */
export type Answer = {
  end: 'ok' | 'error' | 'odd' | 'none';
  /** Of an error; else −1. */
  code: number;
  /** The workload's fields as JSON with sorted keys, and empty where one is missing. When `odd`: what is wrong. */
  got: readonly string[];
};

export type Op = Shared &
  Readonly<
    Answer & {
      client: string;
      node: string;
      ask: Ask;
      askedUs: number;
      endedUs: number;
      /** The event in which the node answered, and its time. */
      event: number;
      atUs: number;
      /** From 1 for the last questions, which go to every node; else 0. */
      finalTry: number;
      /** The `msg_id` of its request. */
      id?: number;
      /** Its client no longer waited for this answer. Only a `History` has such operations. */
      isLate?: true;
    }
  >;

/** An earlier event that took part in a failure. */
export type Cause = {
  says: string;
  atUs: number;
  events: number;
  line: number;
  /** The end of `says`, which lists the faults that the rest does not name. */
  aside?: string;
  /** It blames state that was lost in a crash. */
  isOfCrash?: true;
};

export type Finding = {
  says: string;
  nodes: readonly string[];
  /** The value at stake, as JSON. */
  value?: string;
  /** For the cards: the values that clash as JSON, the wrong one first. */
  actions?: readonly { node: string; value: string }[];
  /** The operations that clash, the wrong one first. */
  ops?: readonly Op[];
  /** The right answer, in a few letters. */
  expected?: string;
  earlier?: Cause;
  /** It decides where the cause is looked for. */
  symptom?:
    | 'missing'
    | 'too low'
    | 'too high'
    | 'wrong sum'
    | 'diverged'
    | 'stale'
    | 'repeats'
    | 'two leaders'
    | 'charges again'
    | 'too many'
    | 'unavailable'
    | 'flood';
  /** Of `too many`: the allowed requests that exceed the rate together, in the order in which they were sent. */
  span?: readonly Op[];
  /** The check gave up: this is no failure. */
  isDoubt?: true;
};

export interface Known {
  /** The operations that have ended before, and those that are open. */
  ops: readonly Op[];
  open: readonly Op[];
  ids: readonly string[];
  /** It is a last question, and the nodes have had their time to recover. */
  isSettled: boolean;
  /** The only node that is down or cut off, while all else works. */
  absent: { id: string; sinceUs: number } | null;
  /** What a node has on its disk under a key, as JSON. */
  stored?: (node: string, key: string) => string | undefined;
}

/** A run up to the end of a round of last questions. */
export interface History extends Pick<Known, 'stored'> {
  /** In the order of their answers. A late answer is the node's word all the same, and replaces an open outcome. */
  ops: readonly Op[];
  /** The answers of this round, if the nodes have had their time to recover. */
  lasts: readonly Op[];
  ids: readonly string[];
  /** Between the answers of two operations, the node of the first got a message from another node, or crashed. */
  hasHeard: (first: Op, second: Op, sentBeforeUs?: number) => boolean;
  hasCrashed: (first: Op, second: Op) => boolean;
  /** No fault and no slow message can have made this request fail. */
  isSpared: (op: Op) => boolean;
  /** Infinite without a fault. */
  firstFaultUs: number;
  /** The first fault, if it is a crash, for as long as it is the only one. */
  firstCrash?: { node: string; fromUs: number; untilUs: number };
  /** Between two times, a message passed between two different nodes of these. */
  haveTalked: (ids: readonly string[], fromUs: number, untilUs: number) => boolean;
  /** No fault hit two nodes or their link between two times. */
  isUndisturbed: (a: string, b: string, fromUs: number, untilUs: number) => boolean;
}

export interface Workload {
  /** The fields of answers that it reads. */
  fields: readonly string[];
  /** @param below a random whole number below its argument */
  ask: (number: number, below: (n: number) => number, ops: readonly Op[]) => Ask;
  /** In place of `ask` in an extended run. */
  askFurther?: (number: number) => Ask;
  final: (number: number, ops: readonly Op[]) => Ask;
  /** The nodes that may get a request at this time; none in a pause. Without it, all nodes at any time. */
  receivers?: (nowUs: number, ids: readonly string[]) => readonly string[];
  /** Further last questions, which go to the nodes in turns. A late confirmation counts too. */
  rechecks?: (confirmed: readonly Op[]) => Ask[];
  /** A request of a burst, in place of the usual one. */
  inBurst?: (number: number) => Ask | undefined;
  /** Requests about earlier ones, with which the further requests of an extended run begin. */
  revisits?: (ops: readonly Op[]) => Ask[];
  /** The last question is asked again even when it was answered. */
  asksTwice?: true;
  /** Called when an operation has ended. */
  judge: (op: Op, known: Known) => Finding | null;
  /** Called when a round of last questions has ended. */
  review?: (history: History) => Finding | null;
}

export const NO_KEY = 20;
export const OTHER_VALUE = 22;
/** Maelstrom's errors that say: the request has not taken effect, and never will. */
const DEFINITE = [1, 10, 11, 12, 14, NO_KEY, 21, OTHER_VALUE, 30];

export const isOk = ({ end }: Op): boolean => end === 'ok';
export const isRefused = ({ code }: Op): boolean => DEFINITE.includes(code);

/** Two errors of a store are answers like any other. */
export function isServed({ end, code, ask }: Op): boolean {
  if (code === NO_KEY) return ask.key !== undefined && ask.type !== 'write';
  return end === 'ok' || (code === OTHER_VALUE && ask.type === 'cas');
}

/** The request changes nothing. */
export const isQuestion = ({ ask }: Op): boolean => ask.type === 'read' || ask.type === 'leader';

/** An answer in a few words. */
export const outcomeOf = ({ end, code, got }: Op): string =>
  end === 'ok' ? got.filter(Boolean).join(', ') || 'ok' : `error ${code}`;

export const seconds = (us: number): string => `${(us / US_PER_S).toFixed(2)} s`;

/** A length of time: in minutes from two minutes on, and in hours from two hours on. */
export function duration(us: number, short: (us: number) => string = seconds): string {
  const minutes = us / US_PER_S / 60;
  if (minutes < 2) return short(us);
  const [count, unit] = minutes < 120 ? [minutes, 'min'] : [minutes / 60, 'h'];
  return `${Number(count.toFixed(count < 10 ? 1 : 0))} ${unit}`;
}

/** The one form of a cause, for the page, the editor and the command. */
export function causeAt({ atUs, event }: Pick<Op, 'atUs' | 'event'>, clause: string, line = 0): Cause {
  return { says: `At ${seconds(atUs)}, ${clause}`, atUs, events: event, line };
}

/** A cause for a list that has its own column of times. */
export const withoutTime = (says: string): string => says.slice(says.indexOf(', ') + 2);
