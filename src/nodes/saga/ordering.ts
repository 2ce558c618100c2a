/** The common parts of orchestrators and participants of an order: the order, and the places of the participants. */
import { int, onOff, real, ref, US_PER_MS } from '../../kernel/index';
import type { Order, OrderRequest } from './messages';

/** The order of a client's request. */
export function orderOf({ body }: OrderRequest): Order {
  const { client = 0, key = 0 } = body ?? {};
  return { $shared: true, customer: client, item: key, price: 20 + ((key * 7) % 60) };
}

function place(title: string) {
  return ref({ title, help: 'The participant that handles these steps.', restarts: true });
}

/** The nodes of the participants, by their names in the plan. */
export const placeParams = {
  orders: place('Orders'),
  payments: place('Payments'),
  inventory: place('Inventory'),
  shipping: place('Shipping'),
};

/** Parameters for the repetition of failed attempts. */
export const repeatParams = {
  retryMs: real({
    title: 'Initial backoff',
    help: 'Wait before the second attempt. Each further wait is twice as long.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 200,
    high: 'after a lost message, a saga would wait for a minute.',
    logScale: true,
    atMost: { param: 'retryCapMs', why: 'no backoff can exceed the max backoff' },
  }),
  retryCapMs: real({
    title: 'Max backoff',
    help: 'Upper limit for the wait between two attempts.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 2000,
    low: 'a participant that is down would get requests all the time.',
    high: 'after a recovery, a saga would still wait for up to ten minutes.',
    logScale: true,
  }),
  patience: int({
    title: 'Attempts before escalation',
    help:
      'Number of attempts at a required step before it is escalated for manual intervention. If too few, every ' +
      'outage needs manual work; if too many, permanent failures stay unnoticed.',
    unit: 'attempts',
    min: 1,
    max: 1000,
    default: 12,
    high: 'more than a thousand attempts do not help.',
    logScale: true,
  }),
};

export const compensates = onOff({
  title: 'Compensation',
  help:
    'When a step is rejected, compensating transactions undo the earlier steps of the order. Without this, the ' +
    'money and the goods stay held.',
  default: true,
  breaks: 'Nobody undoes the earlier steps of a rejected order.',
  restarts: true,
});

/** The wait after this many attempts. */
export function waitUs(params: { retryMs: number; retryCapMs: number }, attempts: number): number {
  const doublings = Math.min(20, Math.max(0, attempts - 1));
  return Math.min(params.retryCapMs, params.retryMs * (1 << doublings)) * US_PER_MS;
}
