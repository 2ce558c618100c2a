/** Why events stay in an outbox. */
import type { Wait, WaitContext } from '../../display/index';
import { counted } from '../../wording/phrases';
import { waitForAbsent } from '../../display/waits';
import { RELAY } from '../kinds';
import type { OutboxDatabaseState } from './state';

export function whyWaiting(context: WaitContext<OutboxDatabaseState, unknown>): Wait | null {
  const { me, state, nodes, reaches } = context;
  const [pending, of] = [state.durable.outbox.size, { metric: 'outbox' }];
  if (pending === 0) return null;
  const relays = nodes.filter(({ kind, params }) => kind === RELAY && params.database === me.id);
  const relay = relays.find(({ id }) => reaches(id));
  if (!relay) {
    const ids = relays.map(({ id }) => id);
    return waitForAbsent(context, ids, {
      reason: 'relayAbsent',
      of,
      says: 'events stay in the outbox without',
    });
  }
  const says = `{${relay.id}} cannot publish the pending events to`;
  const batch = Number(relay.params.batch);
  return (
    waitForAbsent(context, [String(relay.params.broker)], { reason: 'brokerAbsent', of, says }, relay.id) ??
    (pending > 2 * batch
      ? {
          reason: 'relayBehind',
          of,
          says: `{${relay.id}} is behind, and publishes at most ${counted(batch, 'event')} at a time`,
        }
      : null)
  );
}
