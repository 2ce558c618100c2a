/** Why payments wait at a payment service, or are rejected for now. */
import type { Wait, WaitContext } from '../../display/index';
import { waitForAbsent } from '../../display/waits';

export function whyWaiting(context: WaitContext<unknown, { readonly ledger: string }>): Wait | null {
  const { me, params, lately } = context;
  const says = `payments at {${me.id}} wait for`;
  return (
    waitForAbsent(context, [params.ledger], { reason: 'ledgerAbsent', of: 'requests', says }) ??
    (lately('conflicts') > 0
      ? {
          reason: 'keyLocked',
          of: 'requests',
          says: `{${me.id}} rejects retries while an unfinished payment holds their idempotency key`,
        }
      : null)
  );
}
