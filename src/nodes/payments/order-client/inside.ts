/** The inside of paying clients: the statement of one customer, and that customer's messages. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Wire } from '../../serving/insides/instruments';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { counted, lasting, euros } from '../../serving/phrases';
import { followedIn, paymentsSeen, type SeenPayment } from '../payments-seen';

type Clients = Watched<{ users: number }>;

function followedOf(seen: Clients): SeenPayment | undefined {
  const own = paymentsSeen(seen).filter(({ client }) => client === seen.node.id);
  return followedIn(own, seen);
}

function itemsOf({ payment, charges, tries, lostAnswers, isPaid }: SeenPayment): ScreenItem[] {
  const rows = charges.map(({ number, cents, atUs, isRepeat }): ScreenItem => ({
    id: number,
    form: 'row',
    text: `Order ${payment.order}`,
    end: `−${euros(cents)}`,
    small: `charged ${isRepeat ? 'again ' : ''}at ${lasting(atUs)}`,
    ...(isRepeat && { state: 'harm' }),
  }));
  const text = lostAnswers > 0 ? 'The answer was lost' : 'No receipt came';
  const small = tries > 1 ? 'so the app tried again' : 'the app waits';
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
    title: 'Your bank statement',
    of: '',
    who: `one of ${counted(seen.params.users, 'customer')}`,
    items: one ? itemsOf(one) : [],
    verdict: one && verdictOf(one),
  };
}

function wires(_: readonly Wire[], seen: Clients): Wire[] {
  const one = followedOf(seen);
  if (!one) return [];
  const { payment, client, service, tries, lostAnswers, isPaid } = one;
  const [id, isAgain] = [payment.order, tries > 1];
  const text = `pay ${euros(payment.cents)}${isAgain ? ' again' : ''}`;
  return [
    { from: client, to: service, pieces: [{ id, text, look: isAgain ? 'repeat' : 'asks' }] },
    {
      from: service,
      to: client,
      pieces: isPaid && lostAnswers === 0 ? [{ id, text: 'paid', look: 'answers' }] : [],
      ...(lostAnswers > 0 && {
        said: { value: '', says: 'your answer lost', stress: 'hurts' },
      }),
    },
  ];
}

export const inside = defineInside({ kind: 'order-client', lasting: { screen }, wires });
