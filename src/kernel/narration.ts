/** The words that node kinds and policies give to the narration. Types only. */
import type { SeenNode } from './kinds';

/** A metric of impact that the requests of clients do not show, and the words after its number. */
export interface Impact {
  /** A gauge of what waits or is behind, or a counter of what went wrong. */
  metric: string;
  one: string;
  many: string;
  /** A lasting loss: no healing undoes it. The line tells it before any good news. */
  stays?: true;
}

/**
 * Modes that are a system's answer to a fault, as sentences without their full stop. `{me}` is the node, `{it}` the node
 * that the machine is about: `{me} stopped asking {it}`.
 */
export type Answers = Readonly<Record<string, string>>;

/** The mode of a machine in which all is well, and the sentence for all others, with `{me}` and `{it}`. */
export interface Until {
  mode: string;
  says: string;
}

/** A node and the newest fault, as its kind sees them when it explains what followed. */
export interface Trouble<S, P> {
  me: string;
  /** Null while the node is down. */
  state: S | null;
  params: P;
  /** The node that the fault has hit, or the other end of a link of this node; else empty. */
  it: string;
  /** `it` gives no answer at all. */
  isGone: boolean;
  /** Clients send to this node themselves. */
  facesClients: boolean;
  /** The time on the clock of this node. */
  clockUs: number;
  /** A counter of this node, since the fault. */
  count: (metric: string) => number;
}

/** A node that is or was gone, in its whole system. */
export interface Absence {
  gone: SeenNode;
  nodes: readonly SeenNode[];
  /** A counter of a node, since the fault. */
  count: (node: SeenNode, metric: string) => number;
}

/** An action of a node's kind that the user has chosen. */
export interface Acted {
  action: string;
  /** The node that has acted, and all that are present. */
  actor: SeenNode;
  nodes: readonly SeenNode[];
  /** No other fault is open. */
  isAlone: boolean;
  /** A counter of the run, by its full name, since the action. */
  count: (metric: string) => number;
}

/** Words of the narration about the nodes of a kind. Nothing here is about one fault or one lab. */
export interface KindNarration<S = unknown, P = unknown> {
  /** The worst first: only one of them is said. */
  impact?: readonly Impact[];
  /** The mode that one node has for all others, and what follows its name when it has it. */
  leads?: {
    mode: string;
    says: string;
    /** Id of the invariant that a change of the leader can break. The line also says when it has held. */
    risks?: string;
  };
  answers?: Answers;
  /** A healed fault is not over until the machines of the node are back in this mode. */
  until?: Until;
  /** The node's own part in the impact, with `{me}` and `{it}`; null when it has none. It is asked only when there is harm. */
  explains?(trouble: Trouble<S, P>): string | null;
  /** While requests queue because no worker is free: the nodes and groups that each worker waits for. Else empty. */
  stalledBy?(state: S, params: P): string[][];
  /**
   * The state of the system while the node is gone, where that tells more than lost requests; else null. Ids in braces
   * become links: `{c1}`.
   */
  whileGone?: (absence: Absence) => string | null;
  /**
   * What has followed from one of the kind's actions, where the requests of clients do not show it; else null. Ids in
   * braces become links.
   */
  afterAction?: (acted: Acted) => { says: string; tone: 'calm' | 'good' | 'warn' | 'bad' } | null;
  /** Tells whether readers now get answers that are out of date. Their card counts these as good, so it warns. */
  servesOld?: (state: S) => boolean;
  /** What a slow node of this kind does to others, where no answer shows it. */
  whileSlow?: string;
  /** What another node, which was gone and runs again, still waits for; null when it is fully back. */
  untilBack?: (absence: Absence) => string | null;
  /** How the node has recovered, once all is well again. */
  whenBack?: (absence: Absence) => string | null;
  /** Why clients may notice nothing when one of several is gone: what follows a colon. */
  spare?: string;
  /** It repeats failed calls by itself, without the setting `retry`. */
  retries?: true;
  /** The work that nobody does while the node is down, when no request shows that: a clause of its own. */
  missed?: string;
  /** The work that goes on meanwhile. It is said only while each of these counters grows, at any node. */
  goesOn?: { says: string; counters: readonly string[] };
  /** When it is needed at all, if it is not all the time: what follows *it is needed only*. */
  neededOnly?: string;
}
