/** The tries that nodes have sent lately, and the further forms of the widget *attempts*. */
import type { Message } from '../../../kernel/index';
import { barOf, type Bar } from './attempts';
import type { Choice, Criterion } from './choice';
import type { Watched } from './contract';
import type { LabelledValue } from './widgets';
import type { Remark } from './notes';
import { knownSinceUs, sentOf, tripOf, type Sent } from './sent';

/** A row for each server that is watched, with its signs of life over time. */
export type Lanes = {
  is: 'attempts';
  form: 'lanes';
  /** The time that the rows cover before now, and after it. */
  spanUs: number;
  aheadUs?: number;
  word: 'probe' | 'heartbeat';
  /** The defence, or its place. */
  defence?: Defence;
  rows: readonly {
    name: string;
    signs: readonly { atUs: number; hasFailed: boolean }[];
    note: Remark;
    /** It began with the last sign. */
    lease?: { fromUs: number; untilUs: number };
    /** Something that was done to the server: `restart`. */
    action?: { atUs: number; says: string };
  }[];
};

/** Its wordings go from the longest to the shortest. */
export type Defence = { says: readonly string[]; isOff: boolean };

/** A stream to each callee, as thick as its share of the requests. */
export type Shares = {
  is: 'attempts';
  form: 'shares';
  /** Its rows are level with the lanes of the card that watches the same servers. */
  isLevel?: boolean;
  choice?: Choice;
  rows: readonly {
    name: string;
    /** Null for a callee that is out of use. */
    share: number | null;
    /** How far its newest requests have come along the stream, from 0 to 1. */
    dots: readonly number[];
    note?: Remark;
    criterion?: Criterion;
  }[];
};

/** Requests that all begin at 0, each with a lane for each of its parts. */
export type Parts = {
  is: 'attempts';
  form: 'parts';
  /** The time that the width stands for. Longer bars end at the edge. */
  spanUs: number;
  defence?: Defence;
  /** The card is one hop of a request, whose calls a sidecar makes. `isFront`: it also tells how the request has ended. */
  proxy?: Defence & {
    isFront: boolean;
    /** The servers in the card below. A call stands above its own. */ callees?: readonly string[];
  };
  /** The time after which the user gives up. */
  limitUs?: number;
  /** It stands in place of the rows: why there is nothing to show. */
  missing?: string;
  /** What free play says in place of rows that are over. */
  idle?: string;
  /** The oldest first. Where room is short, the first ones are left out. */
  rows: readonly {
    request: number;
    fromUs: number;
    /** Left out while it goes on. */
    untilUs?: number;
    hasFailed: boolean;
    /** Its second attempts are tied requests, which are not sent because the first is late. */
    isTied?: true;
    /** `isLate`: it holds up the answer. `said` stands behind its bars. */
    lanes: readonly { name: string; bars: readonly Bar[]; isLate?: boolean; said?: LabelledValue }[];
    /** What happened, from the longest wording to the shortest. */
    notes: readonly string[];
  }[];
};

/** Two writers of one value. The steps stand in their order, and not at their times. */
export type Race = {
  is: 'attempts';
  form: 'race';
  /** The first writer, the value, and the second writer. */
  lanes: readonly { name: readonly string[]; note: string }[];
  steps: readonly RaceStep[];
};

/** Its wordings go from the longest to the shortest. */
export type RaceStep = {
  /** The second writer `waits`, and then `overwrites` or `gives-up`. `skips` stands for steps that are left out. */
  does: 'writes' | 'fails' | 'deletes' | 'waits' | 'overwrites' | 'gives-up' | 'repairs' | 'skips';
  says: readonly string[];
  note?: readonly string[];
  /** The value after it, where it changes the value. */
  leaves?: readonly string[];
};

/** The backoff before each retry: the range that the settings allow, and a sample of the waits that took place. */
export type Waits = {
  is: 'attempts';
  form: 'waits';
  /** The largest size of a sample. */
  places: number;
  retries: readonly { attempt: number; minUs: number; maxUs: number; samplesUs: readonly number[] }[];
};

/** An attempt with its bar. */
export type Try = Sent & { bar: Bar };

/** The oldest first. */
export function triesOf(seen: Watched, isWanted: (sent: Message) => boolean): Try[] {
  return sentOf(seen)
    .filter(({ message }) => message.role !== 'note' && isWanted(message))
    .map((sent) => ({ ...sent, bar: barOf(sent) }));
}

const SAMPLED = 6;

/**
 * The tries of one request for each of the last half seconds: the first for which the node makes a call.
 * @param isTurn passes over requests by their first call, so that the sample has all callees in turn
 * @param originUs the time at which step 0 begins
 */
export function sampledRequests(
  seen: Watched,
  isWanted: (sent: Message) => boolean,
  isTurn: (first: Message, step: number) => boolean = () => true,
  stepUs = seen.secondUs / 2,
  originUs = 0,
): Try[][] {
  const { node, nowUs } = seen;
  let next = Math.max(
    Math.floor((nowUs - originUs) / stepUs) - SAMPLED + 1,
    Math.ceil((knownSinceUs(seen) - originUs) / stepUs),
  );
  const [arrived, chosen] = [new Set<number>(), [] as Sent[]];
  for (const sent of sentOf(seen)) {
    const { from, to, role, request, sentAtUs } = sent.message;
    if (role !== 'request' || request === 0) continue;
    if (to === node.id && !sent.fate) arrived.add(request);
    if (from !== node.id || !arrived.delete(request)) continue;
    const step = Math.floor((sentAtUs - originUs) / stepUs);
    const isFollowed = request === seen.followed;
    if (!isFollowed && (step < next || !isTurn(sent.message, step))) continue;
    if (!chosen.some(({ message }) => message.request === request)) chosen.push(sent);
    // The followed request is the newest of the sample.
    if (isFollowed) break;
    next = step + 1;
  }
  return chosen
    .map((first) =>
      tripOf(seen, first)
        .filter(({ message }) => message.role !== 'note' && isWanted(message))
        .map((sent) => ({ ...sent, bar: barOf(sent) })),
    )
    .filter((some) => some.length > 0);
}
