/** The recent payments as an observer sees them, and the one that the cards follow. */
import type { Sent } from '../../kernel/index';
import type { Arrow } from '../display/details/arrows';
import type { Period, Watched } from '../display/details/contract';
import { heldUs, isAnswered, roundest, sentOf } from '../display/details/sent';
import { euros } from '../wording/phrases';
import type { Payment, PaymentMessages } from './messages';

export interface Charge {
  /** Its number in the ledger. */
  number: number;
  ledger: string;
  order: number;
  cents: number;
  atUs: number;
  isRepeat: boolean;
  /** The key of the payment's latest attempt at that time. */
  key: string;
}

/** A try, or without a key a receipt. */
interface Leg extends Pick<Arrow, 'fate'> {
  message: number;
  link: number;
  key: string | null;
  attempt: number;
  sentUs: number;
  /** A receipt that came when the client no longer waited for it. */
  isLate?: boolean;
}

export interface SeenPayment {
  /** As it was last sent. */
  payment: Payment;
  client: string;
  service: string;
  /** The logical request that sent it last. */
  request: number;
  /** It was sent again although its receipt had arrived. */
  isResent: boolean;
  /** The keys with which it was sent, each once. */
  keys: string[];
  sinceUs: number;
  tries: number;
  legs: Leg[];
  charges: Charge[];
  lostAnswers: number;
  /** Good answers that a service has sent, and whether one has arrived. */
  receipts: number;
  isPaid: boolean;
}

type Message = Sent<PaymentMessages>;

/** A payment that was tried again is followed for one to two times so many real seconds, and another for so many. */
const HELD_SEC = { troubled: 10, calm: 2 };

function noteSent(seen: Map<number, SeenPayment>, message: Message, atUs: number): void {
  if (message.type === 'payment' && message.role === 'request') {
    const { body: payment, from: client, to: service, request } = message;
    const fresh = {
      keys: [],
      sinceUs: atUs,
      tries: 0,
      legs: [],
      charges: [],
      lostAnswers: 0,
      receipts: 0,
      isPaid: false,
    };
    const before = seen.get(payment.order) ?? fresh;
    const keys = [...new Set([...before.keys, payment.key])];
    seen.set(payment.order, {
      ...before,
      request,
      isResent: before.isPaid,
      isPaid: false,
      keys,
      payment,
      client,
      service,
      tries: before.tries + 1,
    });
  } else if (message.type === 'charge' && message.role === 'reply') {
    const { receipt, repeated } = message.body ?? {};
    const charges = receipt && seen.get(receipt.order)?.charges;
    if (!charges || repeated) return;
    const { number, order, cents } = receipt;
    const key = seen.get(order)?.payment.key ?? '';
    charges.push({ key, number, order, cents, atUs, ledger: message.from, isRepeat: charges.length > 0 });
  }
}

/** The oldest first. */
export function paymentsSeen(context: Watched): SeenPayment[] {
  const seen = new Map<number, SeenPayment>();
  const ignored = sentOf(context).flatMap((sent) =>
    sent.reply && !isAnswered(sent) ? sent.reply.message : [],
  );
  for (const { kind, subject, atUs } of context.recent()) {
    if (kind !== 'send' && kind !== 'deliver' && kind !== 'drop') continue;
    const message = kind === 'drop' ? (subject as { message: Message }).message : (subject as Message);
    if (kind === 'send') noteSent(seen, message, atUs);
    if (message.type !== 'payment') continue;
    const isTry = message.role === 'request';
    const order = message.role === 'reply' ? message.body?.receipt?.order : message.body.order;
    const one = seen.get(order ?? -1);
    if (!one) continue;
    const { number, link } = message;
    const leg = one.legs.find((known) => known.message === number && known.link === link);
    const key = isTry ? message.body.key : null;
    if (kind === 'send')
      one.legs.push({ message: number, link, key, attempt: one.tries, sentUs: atUs, fate: 'on-its-way' });
    else if (leg) leg.fate = kind === 'drop' ? 'lost' : undefined;
    if (isTry) continue;
    if (kind === 'send') one.receipts++;
    else if (kind === 'drop') one.lostAnswers++;
    else if (leg && ignored.some((reply) => reply.number === number && reply.link === link))
      leg.isLate = true;
    else one.isPaid = true;
  }
  return [...seen.values()];
}

/** The followed one, or one of late that was charged twice, or else tried again, or else any. */
export function followedIn(all: readonly SeenPayment[], seen: Watched): SeenPayment | undefined {
  const { nowUs, followed } = seen;
  const since = (sec: number, back: number): SeenPayment[] => {
    const fromUs = (Math.floor(nowUs / heldUs(seen, sec)) - back) * heldUs(seen, sec);
    return all.filter(({ sinceUs }) => sinceUs >= fromUs);
  };
  const late = (isWanted: (one: SeenPayment) => boolean): SeenPayment | undefined =>
    roundest(since(HELD_SEC.troubled, 1).filter(isWanted), ({ payment }) => payment.order);
  return (
    all.find(({ request }) => request === followed) ??
    late(({ charges }) => charges.length > 1) ??
    late(({ lostAnswers }) => lostAnswers > 0) ??
    late(({ tries }) => tries > 1) ??
    since(HELD_SEC.calm, 1).at(0) ??
    all.at(-1)
  );
}

/** From its first attempt to the end of its last. */
export function paymentPeriod(seen: Watched, { request, sinceUs }: SeenPayment): Period {
  const last = sentOf(seen).findLast(
    ({ message }) => message.type === 'payment' && message.request === request,
  );
  return { fromUs: sinceUs, untilUs: last?.endedUs };
}

export function paymentWords({ payment }: SeenPayment): string {
  return `order ${payment.order} for ${euros(payment.cents)}`;
}

/** The places of the arrows: the first try, its answer, the last try, its answer. */
export const ROWS = [0.17, 0.33, 0.72, 0.89];
export const LEVELS = [ROWS[0], ROWS[2]] as const;

/** A list of the cards has at most so many entries. */
export const LISTED = 3;

/** The end of a key, which is enough to tell it from its neighbours. */
export function shortKey(key: string): string {
  return key.slice(-4);
}
