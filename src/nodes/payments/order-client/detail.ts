/** The detail view of paying clients: the statement of one customer, and that customer's messages. */
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Period, type Watched } from '../../display/details/contract';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { counted, lasting, euros } from '../../wording/phrases';
import {
  followedIn,
  paymentPeriod,
  paymentsSeen,
  paymentWords,
  ROWS,
  shortKey,
  type SeenPayment,
} from '../payments-seen';
import type { ServiceContext } from '../payment-service/index';
import type { ClientContext } from './index';

type Clients = Watched<ClientContext['params']>;

function followedOf(seen: Clients): SeenPayment | undefined {
  const own = paymentsSeen(seen).filter(({ client }) => client === seen.node.id);
  return followedIn(own, seen);
}

function itemsOf({ payment, charges, tries, lostAnswers, isPaid, isResent }: SeenPayment): ScreenItem[] {
  const rows = charges.map(({ number, cents, atUs, isRepeat }): ScreenItem => ({
    id: number,
    form: 'row',
    text: `Order ${payment.order}`,
    end: `−${euros(cents)}`,
    small: `charged ${isRepeat ? 'again ' : ''}at ${lasting(atUs)}`,
    ...(isRepeat && { state: 'harm' }),
  }));
  const text = isResent ? 'You sent it again' : lostAnswers > 0 ? 'Response lost' : 'No receipt came';
  const small = isResent ? 'the same payment' : tries > 1 ? 'so the app retried' : 'the app waits';
  const wait: ScreenItem[] =
    tries > 1 || lostAnswers > 0 ? [{ form: 'row', text, small, state: 'waits' }] : [];
  if (rows.length === 1 && tries > 1 && isPaid)
    return [
      ...rows,
      ...wait,
      { form: 'row', text: 'The receipt came', small: 'no second charge', state: 'good' },
    ];
  return [...rows.slice(0, 1), ...wait, ...rows.slice(1, 3)];
}

function verdictOf({ charges: { length }, isPaid }: SeenPayment): Screen['verdict'] {
  if (length > 1)
    return { text: `You paid ${length > 2 ? counted(length, 'time') : 'twice'}.`, stress: 'hurts' };
  if (!isPaid) return { text: 'No receipt yet.', stress: 'warns' };
  return length === 1 ? { text: 'You paid once.', stress: 'calm' } : undefined;
}

function screen(seen: Clients): Screen {
  const one = followedOf(seen);
  return {
    is: 'screen',
    title: 'Your payment',
    of: '',
    who: `one of ${counted(seen.params.users, 'customer')}`,
    items: one ? itemsOf(one) : [],
    verdict: one && verdictOf(one),
  };
}

function arrows(seen: Clients): Arrow[] {
  const one = followedOf(seen);
  if (!one) return [];
  const { payment, client, service, legs } = one;
  const all = legs.map(({ key, fate, attempt, sentUs, isLate }, i): Arrow => {
    if (isLate)
      return { from: service, to: client, text: 'paid', look: 'gone', note: 'after the timeout|too late' };
    if (key === null) {
      const note = fate === 'lost' ? 'response lost|lost' : undefined;
      return { from: service, to: client, text: 'paid', look: 'answers', fate, note };
    }
    const [pay, isAgain] = [`pay ${euros(payment.cents)}`, attempt > 1];
    const text = hasKeys(seen, service)
      ? `${pay}, key ${shortKey(key)}|key ${shortKey(key)}|pay`
      : `${pay}|pay`;
    // The messages show a loss, but not whether a timeout, a restart or a second click has sent this one.
    const why =
      isAgain && legs[i - 1].fate === 'lost' ? 'no response, so it retries|retries' : 'sent again|again';
    const note = fate === 'lost' ? 'request lost|lost' : isAgain ? why : undefined;
    const sent = { from: client, to: service, text, fate, note, order: attempt };
    // The time tells whether a killed service has refused it.
    return { ...sent, look: isAgain ? 'repeat' : 'asks', ...(fate === 'lost' && { sentUs }) };
  });
  const shown = all.length > ROWS.length ? [...all.slice(0, 2), ...all.slice(-2)] : all;
  return shown.map((arrow, i) => ({ ...arrow, at: ROWS[i] }));
}

function hasKeys({ named }: Clients, service: string): boolean {
  return named(service).some(({ params }) => (params as Partial<ServiceContext['params']>).keys !== 'none');
}

function follows(seen: Clients): string | undefined {
  const one = followedOf(seen);
  return one && paymentWords(one);
}

function period(seen: Clients): Period | undefined {
  const one = followedOf(seen);
  return one && paymentPeriod(seen, one);
}

export const detail = defineDetail({ kind: 'order-client', lasting: { screen }, follows, period, arrows });
