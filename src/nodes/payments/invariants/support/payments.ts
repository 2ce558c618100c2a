/** The answers to payments, and the charges in the ledgers, for invariants about payments. */
import { diskOf, findCall, type SeenWorld, type Sent, type TraceEntry } from '../../../../kernel/index';
import type { Charged } from '../../account-ledger/state';
import { ACCOUNT_LEDGER } from '../../kinds';
import type { Payment, PaymentAnswer, PaymentMessages } from '../../messages';

/** The charges of an order, in any ledger. */
export function chargedFor(world: SeenWorld, order: number): Charged | null {
  for (const node of world.nodes) {
    const charged = diskOf(node, ACCOUNT_LEDGER)?.orders.get(order);
    if (charged !== undefined) return charged;
  }
  return null;
}

/** An answer that has reached a client that still waits for it, and the payment of the client's request. */
export interface Answered {
  payment: Payment;
  answer: PaymentAnswer;
}

/** The answer about a payment in a delivery; null for all other deliveries. */
export function paymentAnswered(world: SeenWorld, entry: TraceEntry): Answered | null {
  const message = entry.subject as Sent<PaymentMessages>;
  if (message.role !== 'reply' || message.type !== 'payment' || message.body === null) return null;
  const call = findCall(world.nodes[entry.node], message.callSlot, message.call);
  if (call === null) return null;
  return { payment: call.payload.body as Payment, answer: message.body };
}
