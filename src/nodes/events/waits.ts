/** Why the readers of an event log lag, and the queries that wait for them. */
import { diskOf, US_PER_S } from '../../kernel/index';
import type { Wait, WaitContext } from '../display/index';
import { waitForAbsent } from '../display/waits';
import type { EventBusState } from './event-bus/state';
import { EVENT_BUS } from './kinds';
import type { ProjectionState } from './projection/state';
import type { ReadModelState } from './read-model/state';

const LAG = { metric: 'lag' };

/** An event that is saved sooner has had a normal wait. */
const BACKLOG_US = US_PER_S;

function rebuilding(id: string, of: Wait['of']): Wait {
  return {
    reason: 'rebuilding',
    of,
    says: `{${id}} is being rebuilt, and applies all events again from the first`,
  };
}

export function whyBusWaits(context: WaitContext<EventBusState, unknown>): Wait | null {
  const { log, subscriptions } = context.state.durable;
  const behind = [...subscriptions].flatMap(([id, { sent, open }]) =>
    sent < log.length || open.size > 0 ? id : [],
  );
  const says = `{${context.me.id}} keeps events for`;
  return waitForAbsent(context, behind, { reason: 'subscriberAbsent', of: { metric: 'waiting' }, says });
}

export function whyProjectionLags(
  context: WaitContext<ProjectionState, { readonly store: string }>,
): Wait | null {
  const { me, state, params } = context;
  const says = `{${me.id}} gets no events from`;
  return (
    waitForAbsent(context, [params.store], { reason: 'sourceAbsent', of: LAG, says }) ??
    (state.rebuilding ? rebuilding(me.id, LAG) : null)
  );
}

export function whyReadModelLags(
  context: WaitContext<ReadModelState, { readonly bus: string }>,
): Wait | null {
  const { me, state, params, nodes, nowUs } = context;
  const holdsQueries = state.waiting.some(({ deadlineUs }) => deadlineUs === 0 || deadlineUs > nowUs);
  const of = holdsQueries ? 'requests' : LAG;
  const source = (who: string): Wait => ({ reason: 'sourceAbsent', of, says: `${who} gets no events from` });
  const bus = nodes.find(({ id }) => id === params.bus);
  const absent =
    waitForAbsent(context, [params.bus], source(`the read model {${me.id}}`)) ??
    waitForAbsent(context, [String(bus?.params.store ?? '')], source(`{${params.bus}}`), params.bus);
  if (absent) return absent;
  if (state.durable.rebuilding) return rebuilding(me.id, of);
  const lost = (bus && diskOf(bus, EVENT_BUS)?.subscriptions.get(me.id)?.lost) ?? 0;
  if (lost > 0 && state.durable.model.buffered.size > 0)
    return {
      reason: 'eventLost',
      of,
      says: `{${me.id}} waits for a lost event, which {${params.bus}} does not deliver again`,
    };
  // Events from before the run have a negative time, and no lag.
  const oldestUs = state.queue.at(0)?.events.at(0)?.atUs ?? -1;
  return oldestUs >= 0 && nowUs - oldestUs > BACKLOG_US
    ? {
        reason: 'applyBacklog',
        of,
        says: `{${me.id}} works through a backlog of events, one batch at a time`,
      }
    : null;
}
