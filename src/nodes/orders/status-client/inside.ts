/** The inside of clients with orders: the phone of one customer, with what became of a recent order. */
import type { Message } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece, Wire } from '../../serving/insides/instruments';
import type { Screen } from '../../serving/insides/screen';
import { triesOf, type Try } from '../../serving/insides/tries';
import { STATUS_CLIENT } from '../kinds';
import type { OrderMessages, OrderStatus } from '../messages';
import type { StatusClientContext } from './state';

type Clients = Watched<StatusClientContext['params']>;
type Told = Pick<Screen, 'items' | 'verdict'>;

/** The order in sight is at least so old, and changes after a third of this time. */
const AGE_SEC = 3.6;

/** The body of the reply to a call. */
function answerTo({ recent, node }: Clients, { call }: Message): unknown {
  const entry = recent().findLast(({ kind, subject }) => {
    const reply = subject as Message;
    return kind === 'deliver' && reply.role === 'reply' && reply.to === node.id && reply.call === call;
  });
  return (entry?.subject as Message | undefined)?.body;
}

function toldOf(seen: Clients, { message, bar }: Try, checks: readonly Try[]): Told {
  const row = { id: message.request, form: 'row', text: `Order ${message.request}` } as const;
  const told = (small: string, state: 'harm' | 'waits' | 'good', text: string): Told => ({
    items: [{ ...row, small, state }],
    verdict: { text, stress: state === 'harm' ? 'hurts' : 'calm' },
  });
  if (bar.end === undefined) return told('no answer yet', 'waits', 'Please wait.');
  if (bar.end !== 'answer') return told('failed', 'harm', 'Your order is lost.');
  const answer = answerTo(seen, message) as OrderMessages['write']['answer'] | null;
  if (answer?.declinedBy) return told(`declined by ${answer.declinedBy}`, 'harm', 'Declined at once.');
  if (!answer?.accepted) return told('done', 'good', 'It is on its way.');
  const check = checks.findLast(
    (one) => one.bar.end === 'answer' && (one.message.body as { order: number }).order === message.request,
  );
  const status = check && (answerTo(seen, check.message) as OrderStatus);
  if (status?.is !== 'ended') return told('accepted', 'good', 'It will be done later.');
  return status.declinedBy === ''
    ? told('accepted, then done', 'good', 'It is on its way.')
    : told('accepted, then declined', 'harm', 'Sorry, cancelled.');
}

function screen(seen: Clients): Screen {
  const { node, params, nowUs, secondUs } = seen;
  const phone = { is: 'screen', title: 'Your order', who: 'one customer' } as const;
  const sent = triesOf(seen, ({ from }) => from === node.id);
  const stepUs = (AGE_SEC * secondUs) / 3;
  const orders = sent.filter(({ message }) => message.type === 'write');
  const order =
    orders.findLast(({ bar }) => bar.fromUs <= (Math.floor(nowUs / stepUs) - 3) * stepUs) ?? orders.at(0);
  if (order)
    return {
      ...phone,
      ...toldOf(
        seen,
        order,
        sent.filter(({ message }) => message.type === 'status'),
      ),
    };
  return { ...phone, title: params.ratePerSec === 0 ? 'Not in use' : phone.title, items: [] };
}

/** What the customer has been told, beside the wire. */
function wires(seen: Clients): Wire[] {
  const answers = screen(seen).items.flatMap(({ small = '' }) => small.split(', then '));
  const pieces = answers
    .filter((text) => text !== 'no answer yet')
    .map((text): Piece => ({
      id: text,
      text: text.split(' ')[0],
      look: /^(failed|declined)/.test(text) ? 'wrong' : 'answers',
    }));
  return [{ from: seen.params.to, to: seen.node.id, pieces }];
}

export const inside = defineInside<unknown, StatusClientContext['params']>({
  kind: STATUS_CLIENT,
  wires: (_, seen) => wires(seen),
  lasting: { screen },
});
