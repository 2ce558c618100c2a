/** The card of a service's clients: how their requests have ended lately, with an arrow for each kind of reply. */
import { US_PER_S, type Message } from '../../../kernel/index';
import type { Arrow } from '../insides/arrows';
import type { Lent, Watched } from '../insides/contract';
import { NO_NUMBER } from '../insides/notes';
import { sentOf, type Sent } from '../insides/sent';
import type { Slot } from '../insides/slots';
import { lasting } from '../phrases';

/** In real seconds: so long the counts begin at the last input, and otherwise they cover the last few. */
const COUNTED = { afterTrouble: 10, usual: 5 };
/** A reply within this part of a second has not waited for anything. */
const AT_ONCE = 0.25;

const KINDS = [
  { title: 'real answers', arrow: 'real answer|answer', state: 'held', look: 'answers', at: 0.3 },
  { title: 'fallbacks', arrow: 'fallback answer|fallback', state: 'warns', look: 'repeat', at: 0.56 },
  { title: 'failed', arrow: 'refused', state: 'stale', look: 'wrong', at: 0.83 },
] as const;

/** `kind` is a place in `KINDS`. */
type End = { kind: number; atUs: number; tookUs: number; reply?: Message };

function endOf({ message: { sentAtUs, deadlineUs }, reply }: Sent, nowUs: number): End | [] {
  const limitUs = deadlineUs > 0 ? deadlineUs : Infinity;
  const atUs = Math.min(reply?.arrivedUs ?? Infinity, limitUs);
  if (atUs > nowUs) return [];
  const got = atUs < limitUs ? reply?.message : undefined;
  const kind = got?.status === 'completed' ? 0 : got?.status === 'degraded' ? 1 : 2;
  return { kind, atUs, tookUs: atUs - sentAtUs, reply: got };
}

function arrowOf({ kind, tookUs, reply }: End, { node, secondUs }: Watched): Arrow | [] {
  if (!reply) return [];
  const { arrow, look, at } = KINDS[kind];
  const text = reply.status === 'rejected' || kind < 2 ? arrow : 'error';
  const note = tookUs < AT_ONCE * secondUs ? 'at once' : `after ${lasting(Math.round(tookUs / 1e5) * 1e5)}`;
  return { from: reply.from, to: node.id, text, look, at, ...(kind > 0 && { note }) };
}

export function answers(seen: Watched): Lent {
  const { node, nowUs, secondUs, troubleUs, recent } = seen;
  const isAfterTrouble = troubleUs !== null && nowUs - troubleUs <= COUNTED.afterTrouble * secondUs;
  const fromUs = Math.max(
    isAfterTrouble ? troubleUs : nowUs - COUNTED.usual * secondUs,
    recent().at(0)?.atUs ?? 0,
  );
  const sent = sentOf(seen).filter(({ message }) => message.from === node.id && message.role === 'request');
  const ends = sent.flatMap((one) => endOf(one, nowUs));
  const slots = KINDS.map(({ title, state }, kind): Slot => {
    const { length } = ends.filter((end) => end.kind === kind && end.atUs > fromUs);
    return { id: title, title, value: String(length), state: length > 0 ? state : 'absent' };
  });
  const replies = KINDS.flatMap((_, kind) => {
    const last = ends.findLast((end) => end.kind === kind && end.atUs > nowUs - 2 * secondUs);
    return last ? arrowOf(last, seen) : [];
  });
  const to = sent.at(-1)?.message.to;
  return {
    said: NO_NUMBER,
    instruments: [
      { is: 'slots', slots, more: 0, caption: { words: [`since ${(fromUs / US_PER_S).toFixed(1)} s`] } },
    ],
    arrows:
      to === undefined ? [] : [{ from: node.id, to, text: 'request', look: 'asks', at: 0.1 }, ...replies],
  };
}
