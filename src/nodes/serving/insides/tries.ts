/** The tries that nodes have sent lately, and two forms of the instrument *attempts* that are made of them. */
import type { Message } from '../../../kernel/message';
import { endOf, type Bar } from './attempts';
import type { Watched } from './contract';
import type { Said } from './instruments';

/** A row for each callee, with a sign for each call at the time at which it was sent. */
export type Lanes = {
  is: 'attempts';
  form: 'lanes';
  spanUs: number;
  /** What one sign is. A probe that is answered gets a tick. */
  word: 'request' | 'probe';
  /** The defence that is switched off: `nobody acts on the probes`. */
  lacks?: string;
  rows: readonly {
    name: string;
    calls: readonly Pick<Bar, 'fromUs' | 'end'>[];
    /** The most important first. */
    said: readonly Said[];
    /** Something that was done to the callee: `restart`. */
    deed?: { atUs: number; says: string };
  }[];
};

/** Requests that all begin at 0, each with a lane for each of its parts. */
export type Parts = {
  is: 'attempts';
  form: 'parts';
  /** The time that the width stands for. Longer bars end at the edge. */
  spanUs: number;
  /** The time at which a defence acts, or would act. Its wordings go from the longest to the shortest. */
  moment?: { afterUs: number; says: readonly string[]; isOff: boolean };
  /** A defence that is switched off, and has no such time. */
  lacks?: string;
  /** The oldest first. */
  rows: readonly {
    request: number;
    fromUs: number;
    /** Left out while it goes on. */
    untilUs?: number;
    hasFailed: boolean;
    /** `isLate`: it holds up the answer. `said` stands behind its bars. */
    lanes: readonly { name: string; bars: readonly Bar[]; isLate?: boolean; said?: Said }[];
    /** What happened, from the longest wording to the shortest. */
    notes: readonly string[];
  }[];
};

export type Try = { message: Message; bar: Bar };

/** The oldest first. A reply that comes after the caller has given up does not count. */
export function triesOf({ recent, nowUs, world }: Watched, isWanted: (sent: Message) => boolean): Try[] {
  const tries = new Map<string, Try>();
  const answeredUs = new Map<string, number>();
  const limitOf = ({ deadlineUs }: Message): number => (deadlineUs > 0 ? deadlineUs : Infinity);
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const { role, from, to, call, attempt } = message;
    if (kind === 'send' && (role === 'request' || role === 'control') && isWanted(message))
      tries.set([from, call, attempt].join(), { message, bar: { to, try: attempt, fromUs: atUs } });
    if (kind !== 'deliver' || role !== 'reply') continue;
    const asked = tries.get([to, call, attempt].join());
    if (!asked || asked.bar.end || atUs >= limitOf(asked.message) || answeredUs.has([to, call].join()))
      continue;
    Object.assign(asked.bar, { untilUs: atUs, end: endOf(message) });
    if (endOf(message) === 'answer') answeredUs.set([to, call].join(), atUs);
  }
  for (const { message, bar } of tries.values()) {
    if (bar.end) continue;
    const { from, call, callSlot } = message;
    const wonUs = answeredUs.get([from, call].join());
    const isOpen = world.nodes.find(({ id }) => id === from)?.calls.at(callSlot)?.id === call;
    if (limitOf(message) <= (wonUs ?? nowUs))
      Object.assign(bar, { untilUs: limitOf(message), end: 'timeout' });
    else if (!isOpen) Object.assign(bar, { untilUs: wonUs ?? bar.fromUs, end: 'cancelled' });
  }
  return [...tries.values()];
}

const SAMPLED = 6;

/**
 * The tries of one request for each of the last half seconds: the first for which the node makes a call.
 * @param isTurn passes over requests by their first call, so that the sample has all callees in turn
 */
export function sampledRequests(
  seen: Watched,
  isWanted: (sent: Message) => boolean,
  isTurn: (first: Message, step: number) => boolean = () => true,
): Try[][] {
  const { node, nowUs, secondUs, recent } = seen;
  const stepUs = secondUs / 2;
  let next = Math.max(
    Math.floor(nowUs / stepUs) - SAMPLED + 1,
    Math.ceil((recent().at(0)?.atUs ?? 0) / stepUs),
  );
  const [arrived, chosen] = [new Set<number>(), new Set<number>()];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'deliver' && kind !== 'send') continue;
    const message = subject as Message;
    const { from, to, role, request } = message;
    if (role !== 'request' || request === 0) continue;
    if (kind === 'deliver' && to === node.id) arrived.add(request);
    if (kind !== 'send' || from !== node.id || !arrived.delete(request)) continue;
    const step = Math.floor(atUs / stepUs);
    if (step < next || !isTurn(message, step)) continue;
    chosen.add(request);
    next = step + 1;
  }
  const tries = triesOf(seen, (sent) => chosen.has(sent.request) && isWanted(sent));
  return [...chosen]
    .map((request) => tries.filter(({ message }) => message.request === request))
    .filter((some) => some.length > 0);
}

/** When the node has answered a request, and how; nothing while it has not. */
export function endingOf(
  { node, recent }: Watched,
  request: number,
): Pick<Parts['rows'][number], 'untilUs' | 'hasFailed'> {
  const entry = recent().findLast(({ kind, subject }) => {
    const sent = subject as Message;
    return kind === 'send' && sent.request === request && sent.from === node.id && sent.role === 'reply';
  });
  return entry
    ? { untilUs: entry.atUs, hasFailed: endOf(entry.subject as Message) !== 'answer' }
    : { hasFailed: false };
}
