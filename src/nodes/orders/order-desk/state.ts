import type { Context, Shared } from '../../../kernel/index';
import type { OutboxStore } from '../../../patterns/outbox/index';
import type { OrderMessages, OrderStatus } from '../messages';
import type { deskParams } from './params';

export type DeskContext = Context<typeof deskParams, OrderMessages>;

export type OrderRecord = Shared & { readonly sinceUs: number; readonly status: OrderStatus };

export type DeskState = {
  durable: {
    /** By order, the oldest first. */
    records: Map<number, OrderRecord>;
    open: number;
    declined: number;
    store: OutboxStore;
  };
  /** The position up to which the outbox has been sent, and the number of those orders without an answer. */
  sentUpTo: number;
  sending: number;
  /** The queue has not taken an order of the outbox. Nothing is sent until the outbox begins again. */
  hasFailed: boolean;
};
