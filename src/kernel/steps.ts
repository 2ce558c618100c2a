/**
 * The words with which a kind tells its own events to somebody who steps through a run. They are no part of
 * the trace or its hash, and they are made only while somebody listens.
 */
import type { SeenNode } from './kinds';
import type { Named, NodeId } from './message';
import type { Simulation } from './simulation';

/** What a node has just done, in the words of its protocol. */
export interface ProtocolStep {
  /** One or two short sentences in the present tense. Ids in braces become links: `{s1} votes for {s5} in term 1.` */
  says: string;
  /** It changes nothing that matters. The step buttons pass over it, and only a step by one event tells it. */
  isMinor?: boolean;
  /** The case that it belongs to, where many run at once: `trip 42`. The step buttons follow one case to its end. */
  of?: string;
  /** It is the first step of its case, or the last one. */
  opens?: boolean;
  ends?: boolean;
  /** It is the first sign that the system has noticed a fault, such as a timeout. *Step through it* begins here. */
  notices?: boolean;
  /** The earlier steps of its case explain it. When it notices a fault, *Step through it* begins with the first of them. */
  needsPast?: boolean;
}

/**
 * Words a fact that an algorithm has returned; null when there is nothing to say. It changes nothing.
 * @param nodes all nodes as they are now, for what no single node can know
 */
export type Wording<F> = (fact: F, me: NodeId, nodes: readonly SeenNode[]) => ProtocolStep | null;

/** Gives a step to whoever listens. */
export function tell<F>({ heard, world }: Simulation, me: NodeId, say: Wording<F>, fact: F): void {
  const step = heard && say(fact, me, world.nodes);
  if (step) heard.push(step);
}

/** What a user has written may have braces, which are no links. They come back when the links are made. */
export function unlinked(text: string): string {
  return text.replaceAll('{', '\uff5b').replaceAll('}', '\uff5d');
}

/** A message as it is shown on its wire. */
export interface Letter {
  /** Its name in the protocol: `RequestVote`. */
  title: string;
  /** What the sender wants, without a full stop and without the outcome: `{s2} asks {s4} for its vote`. */
  says: string;
  /** Its arrival: `the yes from {s1} reaches {s5}`. Without it, the arrival is told with the title. */
  arrives?: string;
  /** The four fields, at most, that decide what the receiver does. */
  fields: readonly (readonly [name: string, value: string | number])[];
}

/** The words of a kind for single events. `M` are the messages that it sends and receives. */
export interface StepWords<M> {
  /** Its nodes tell the steps of a protocol with `ctx.step`. The step buttons then go from one of them to the next. */
  isProtocol?: true;
  /** What happens when a timer fires or work ends, by its name, without a full stop: `{me} begins a request`. */
  events?: Readonly<Record<string, string>>;
  /** The names of messages in a sentence, by type, where the type is no noun: `{ acquire: 'request for the lock' }`. */
  messages?: Readonly<Record<string, string>>;
  /** The sender's kind is asked first, then the receiver's. Without an answer, the letter has the first fields of the body. */
  letter?(message: M): Letter | null;
  /** In place of `events`, where the words depend on the data of a timer. */
  timer?(timer: Named): string;
  /** For messages that a user's code has made: their ends, content and place in the code. Their loss is a step. */
  quote?(message: M): { from: string; to: string; what: string; where: string } | null;
  /** Such a message as a text, which is shown in place of its body. */
  whole?(message: M): string | null;
}
