import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { stationParams } from '../../toolkit/params/station';
import { compensates, placeParams, repeatParams } from '../ordering';
import { outboxParams } from '../outbox';

const WITHOUT_BROKER = { param: 'broker', is: [''] };

function share(title: string, help: string) {
  return real({
    title,
    help,
    isFault: true,
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  });
}

export const participantParams = {
  role: choice({
    title: 'Role',
    help: 'Which data the participant stores. This determines its steps of an order.',
    options: [
      { value: 'orders', title: 'orders', help: 'creates, confirms and cancels orders' },
      { value: 'payments', title: 'payments', help: 'reserves, charges and refunds money' },
      { value: 'inventory', title: 'inventory', help: 'reserves and releases goods' },
      { value: 'shipping', title: 'shipping', help: 'books a parcel: this cannot be undone' },
    ],
    default: 'orders',
    restarts: true,
  }),
  // Without an orchestrator or a broker, each participant talks to the next one and the previous one.
  orders: { ...placeParams.orders, talks: false },
  payments: { ...placeParams.payments, talks: [{ param: 'role', is: ['orders'] }, WITHOUT_BROKER] },
  inventory: { ...placeParams.inventory, talks: [{ param: 'role', is: ['payments'] }, WITHOUT_BROKER] },
  shipping: { ...placeParams.shipping, talks: [{ param: 'role', is: ['inventory'] }, WITHOUT_BROKER] },
  broker: ref({
    title: 'Broker',
    help: 'The saga broker to which the participant publishes its events. Set to empty, or in a system without a broker, it sends them directly to the other participants.',
    defaultsTo: { kind: 'saga-broker', same: 'orders' },
    restarts: true,
  }),
  ...stationParams,
  workers: { ...stationParams.workers, default: 4 },
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 30 },
  accounts: int({
    title: 'Accounts',
    help: 'Number of customers with money, or of different goods.',
    unit: '',
    min: 0,
    max: 10_000,
    default: 0,
    high: 'it takes too long to count more accounts after every change.',
    logScale: true,
    restarts: true,
  }),
  each: int({
    title: 'Initial amount',
    help: 'Amount in each account when the run starts. With small amounts, orders are soon rejected.',
    unit: '',
    min: 0,
    max: 1_000_000,
    default: 10_000,
    logScale: true,
    restarts: true,
  }),
  refusalRatio: {
    ...share(
      'Rejection rate',
      'Fraction of orders that this participant rejects, for example because funds or stock are insufficient. With a high rate, most sagas are compensated.',
    ),
    menu: {
      title: 'Reject orders',
      help: 'The service rejects every new order until it is healed.',
      value: 1,
    },
  },
  failureRatio: share(
    'Error rate',
    'Fraction of commands and events that fail now but can succeed in a later attempt. With a high rate, all attempts can fail.',
  ),
  stuckRatio: share(
    'Compensation failure rate',
    'Fraction of orders whose step can never be compensated, for example because an account was closed. Each ' +
      'of them needs manual intervention.',
  ),
  compensates,
  idempotent: onOff({
    title: 'Idempotency keys',
    help: 'On: a duplicate command changes nothing. Off: a lost response causes the command to be applied twice.',
    default: true,
    breaks: 'A duplicate command is applied twice.',
  }),
  remembersUndo: onOff({
    title: 'Remember early compensations',
    help: 'On: a step that arrives after its compensation is rejected. Off: the step is applied for a saga that has already ended.',
    default: true,
    breaks: 'A compensation that arrives before its step is forgotten.',
    when: { param: 'idempotent', is: [true] },
  }),
  semanticLock: onOff({
    title: 'Semantic lock',
    help: 'On: readers see an open order as pending. Off: they see data that may be cancelled later.',
    default: true,
    breaks: 'An open order is shown as if it were confirmed.',
    when: { param: 'role', is: ['orders'] },
  }),
  eventTimeoutMs: outboxParams.eventTimeoutMs,
  ...repeatParams,
  patience: { ...repeatParams.patience, when: WITHOUT_BROKER },
};
