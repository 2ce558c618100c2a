import { counter, histogram, type MetricSpec } from '../../../kernel/index';

const orders = (help: string, better: MetricSpec['better']): MetricSpec => counter('orders', help, better);

export const statusClientMetrics: Readonly<Record<string, MetricSpec>> = {
  answeredMs: histogram('ms', 'time until an order has a good answer', 'less'),
  doneMs: histogram('ms', 'time until an order is done, counted when the client learns of it', 'less'),
  failures: orders('orders without a good answer', 'less'),
  failuresWithoutPart: orders('orders without a good answer among those that need one part less', 'less'),
  accepted: orders('orders answered with 202 Accepted', 'neither'),
  done: orders('orders known to be done', 'more'),
  declinedAtOnce: orders('orders declined in their answer', 'neither'),
  declinedLater: orders('orders declined after they were accepted', 'less'),
  wronglyDone: orders('orders shown as done, and declined later', 'less'),
  neverHeardOf: orders('accepted orders whose end the client never learns', 'less'),
};
