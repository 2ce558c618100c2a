/** Why messages wait in a broker. */
import type { Wait, WaitContext } from '../../display/index';
import { backlogOf } from '../../../patterns/pub-sub/index';
import { standsBy } from '../../toolkit/traits/standby';
import { waitForAbsent } from '../../display/waits';
import type { BrokerContext, BrokerState } from './state';

/** A shorter backlog of a subscriber that is in reach is a normal wait. */
const MIN_BACKLOG = 10;

export function whyWaiting(context: WaitContext<BrokerState, BrokerContext['params']>): Wait | null {
  const { me, state, params } = context;
  if (standsBy(state)) return null;
  const of = { metric: 'waiting' };
  const behind = [...state.durable.subscriptions.values()].filter((one) => backlogOf(one) > 0);
  const ids = behind.map(({ subscriber }) => subscriber);
  const absent = waitForAbsent(context, ids, {
    reason: 'subscriberAbsent',
    of,
    says: `{${me.id}} keeps messages for`,
  });
  const slow = behind.find((one) => backlogOf(one) >= MIN_BACKLOG && one.inFlight > 0)?.subscriber;
  if (absent || slow === undefined) return absent;
  return params.waitsForAll
    ? {
        reason: 'lockstep',
        of,
        says: 'all subscribers wait for the slowest, because delivery is in lockstep',
      }
    : {
        reason: 'subscriberBehind',
        of,
        says: `{${slow}} is behind, and gets more messages only as it acknowledges them`,
      };
}
