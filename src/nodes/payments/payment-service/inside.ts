/** The inside of a payment service: its idempotency keys, and what it decided about the payment that is followed. */
import { diskOf } from '../../../kernel/kinds';
import type { KeyStore } from '../../../patterns/idempotency/index';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Wire } from '../../serving/insides/instruments';
import { NO_NUMBER, type LogEntry, type LogList } from '../../serving/insides/log';
import { ACCOUNT_LEDGER } from '../kinds';
import { euros } from '../../serving/phrases';
import { followedIn, paymentsSeen, shortKey, type SeenPayment } from '../payments-seen';
import type { PaymentServiceState, ServiceContext } from './index';

type Service = Seen<PaymentServiceState, ServiceContext['params']>;

function storeOf({ params, state, world }: Service): Readonly<KeyStore> | undefined {
  if (params.keys !== 'ledger') return params.keys === 'disk' ? state.durable.keys : state.memory;
  const ledger = world.nodes.find(({ id }) => id === params.ledger);
  return ledger && diskOf(ledger, ACCOUNT_LEDGER)?.keys;
}

function stepsOf(
  { payment, charges, receipts }: SeenPayment,
  hasKeys: boolean,
): Pick<LogList, 'above' | 'below'> {
  const name = hasKeys ? `Key ${shortKey(payment.key)}` : `Order ${String(payment.order)}`;
  if (charges.length === 0) return {};
  const above = { text: `${name} arrives: charge it`, state: 'settled' } as const;
  if (charges.length > 1)
    return { above, below: { text: 'The retry looks new: charge it again', state: 'harm' } };
  if (receipts < 2 || !hasKeys) return { above };
  return { above, below: { text: 'The retry has a known key: no charge', state: 'late' } };
}

function keys(seen: Service): LogList {
  const { params } = seen;
  const all = paymentsSeen(seen);
  const followed = followedIn(all, seen);
  const steps = followed?.service === seen.node.id ? stepsOf(followed, params.keys !== 'none') : {};
  const list = { is: 'log', form: 'list', ...steps } as const;
  if (params.keys === 'none')
    return { ...list, entries: [], off: { name: 'No idempotency keys', says: 'nothing is remembered' } };
  const records = storeOf(seen)?.records;
  const entries = all
    .filter(({ payment }) => records?.has(payment.key))
    .map((one, at): LogEntry => {
      const { key, cents } = one.payment;
      const end = records?.get(key)?.answer ? `paid ${euros(cents)}` : 'open';
      const isFollowed = one === followed;
      return { at, text: `key ${shortKey(key)}`, end, state: isFollowed ? 'fresh' : 'settled', isFollowed };
    });
  return { ...list, name: 'Idempotency keys', entries, empty: 'none yet' };
}

function head(seen: Service) {
  const { keys: place, ledger } = seen.params;
  if (place === 'none') return { said: NO_NUMBER };
  const says = { ledger: `keys in ${ledger}`, disk: 'keys on disk', memory: 'keys in memory' }[place];
  return { said: { value: storeOf(seen)?.records.size ?? 0, says } };
}

function wires(_: readonly Wire[], seen: Watched): Wire[] {
  const one = followedIn(paymentsSeen(seen), seen);
  const last = one?.charges.at(-1);
  if (one?.service !== seen.node.id || !last) return [];
  const text = last.isRepeat ? 'charge again' : `charge ${euros(last.cents)}`;
  const pieces = [{ id: last.number, text, look: last.isRepeat ? 'wrong' : 'asks' } as const];
  return [{ from: one.service, to: last.ledger, pieces }];
}

export const inside = defineInside({ kind: 'payment-service', head, parts: { keys }, wires });
