import { counter, histogram, type MetricSpec } from '../../../kernel/index';

export const statusClientMetrics: Readonly<Record<string, MetricSpec>> = {
  answeredMs: histogram('ms', 'time until an order has a good answer', 'less'),
  doneMs: histogram('ms', 'time until an order is done, counted when the client learns of it', 'less'),
  failures: counter('orders', 'orders without a good answer', 'less'),
  failuresWithoutPart: counter(
    'orders',
    'orders without a good answer among those that need one part less',
    'less',
  ),
  accepted: counter('orders', 'orders answered with 202 Accepted'),
  done: counter('orders', 'orders known to be done', 'more'),
  declinedAtOnce: counter('orders', 'orders declined in their answer'),
  declinedLater: counter('orders', 'orders declined after they were accepted', 'less'),
  wronglyDone: counter('orders', 'orders shown as done, and declined later', 'less'),
  neverHeardOf: counter('orders', 'accepted orders whose end the client never learns', 'less'),
};
