/** The detail view of a service: its workers, what they wait for, its queue, and what guards its calls. */
import { policyStateOf, US_PER_MS, type Message } from '../../../kernel/index';
import { clientFields } from '../../toolkit/client-fields';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import type { CardDetail, Item, LabelledValue } from '../../display/details/widgets';
import { isWell, NO_NUMBER } from '../../display/details/notes';
import { lookOf, requestItem, senderItems } from '../../display/details/items';
import { seatsOf, type Seat, type Seats } from '../../display/details/seats';
import { BULKHEAD, SERVICE } from '../../toolkit/kinds';
import { lasting, listed } from '../../wording/phrases';
import { senderNames, senderOf } from '../../toolkit/senders';
import { awaitedBy, type ServiceState } from './state';
import { policyKey } from './dependencies';
import { answers } from './detail-answers';
import { breaker } from './detail-calls';
import { connections } from './detail-connections';
import { followedTrip, hops, tripArrows, tripPeriod } from './detail-hops';
import { health, isUnused, loadNote, loadWires, withRefusals } from './detail-load';
import { loads, renewals, starts } from './detail-loading';
import { byPriority, optionalCalls, priorities } from './detail-protection';
import { sampling, samplingArrows, samplingWords } from './detail-sampling';
import type { ServiceContext } from './context';

type Service = Seen<ServiceState, ServiceContext['params']>;

function settingOf({ params, state, shows }: Service): string {
  if (params.hangRatio === 1) return 'hangs on every request';
  if (params.failureRatio === 1) return `fails every request${params.failsFast ? ' at once' : ''}`;
  if (state.sidecar && state.routes.length > 0) return `calls ${params.downstream} through its sidecar`;
  if (params.calls !== '' && shows.includes('load'))
    return params.takesFrom === '' ? 'calls while the user waits' : 'calls later';
  if (params.calls !== '' && state.dependencies.length <= 4) return `calls ${listed(state.dependencies)}`;
  if (state.routes.length > 0)
    return `calls ${state.routes.length > 2 ? params.downstream : state.routes.join(' or ')}`;
  return shows.includes('load') ? '' : `${lasting(params.serviceTimeMs * US_PER_MS)} of work per request`;
}

/** What its guards refuse, or else the way in which most requests end. */
function labelledValueOf({ rate }: Service): LabelledValue {
  const late = rate('servedLate');
  const [byBreaker, byBulkhead] = [rate('refusedByBreaker'), rate('refusedByBulkhead')].map(Math.round);
  if (byBreaker > 0) return { value: byBreaker, says: 'rejected/s, at once', stress: 'warns' };
  if (byBulkhead > 0) return { value: byBulkhead, says: 'rejected/s by the bulkhead', stress: 'warns' };
  const ways: (LabelledValue & { value: number })[] = [
    { value: rate('requests.completed') - late, says: late > 0 ? 'req/s in time' : 'req/s' },
    { value: late, says: 'req/s wasted', stress: 'hurts' },
    { value: rate('requests.failed'), says: 'errors/s', stress: 'hurts' },
    { value: rate('requests.timedOut'), says: 'timeouts/s', stress: 'hurts' },
    { value: rate('requests.rejected'), says: 'rejected/s', stress: 'hurts' },
  ];
  const most = ways.reduce((best, one) => (one.value > best.value ? one : best));
  return { ...most, value: Math.max(0, Math.round(most.value)) };
}

function head(seen: Service): Pick<CardDetail, 'setting' | 'said'> {
  const { shows } = seen;
  if (shows.includes('load') && isUnused(seen)) return { setting: 'idle', said: NO_NUMBER };
  if (shows.includes('health') || shows.includes('hops')) return { said: NO_NUMBER };
  const isTold = ['load', 'sampling', 'connections'].some((part) => shows.includes(part));
  return {
    setting: shows.includes('sampling') ? samplingWords(seen) : settingOf(seen),
    said: isTold ? NO_NUMBER : labelledValueOf(seen),
  };
}

/**
 * The bulkhead that is full, or else that of the dependency that the service can do without. While that one is busy, it
 * does not make way for a short peak at a healthy dependency.
 */
function wallOf({ node, state: { dependencies, routes }, params, named }: Service): Seats['wall'] {
  const pools = dependencies.flatMap((around) => {
    const pool = policyStateOf(node, policyKey(dependencies, around), BULKHEAD)?.pool;
    return pool ? [{ around, seats: pool.size, taken: pool.taken }] : [];
  });
  const optional = pools.find(({ around }) => around === params.optional);
  const isBusy = optional !== undefined && optional.taken >= optional.seats / 2;
  const shown =
    pools.find(({ around, seats, taken }) => taken >= seats && !(isBusy && named(around).every(isWell))) ??
    optional ??
    pools.at(0);
  if (shown) return { around: shown.around, seats: shown.seats };
  return routes.length > 1 ? 'none' : undefined;
}

/** The dependency that matters most. It is chosen by settings and faults, as the waiting workers change too fast. */
function calleeOf({ state: { dependencies }, named }: Service, wall: Seats['wall']): string | undefined {
  if (dependencies.length === 1) return dependencies[0];
  const unwell = dependencies.find((id) => !named(id).every(isWell));
  return typeof wall === 'object' ? wall.around : unwell;
}

function seats(seen: Service): Seats {
  const { state, params, nowUs } = seen;
  const room = { word: params.connections > 0 ? 'thread' : 'worker', limit: params.queueCapacity, nowUs };
  const pool = seatsOf(params.sheds ? byPriority(state.station) : state.station, room, (message, worker) => ({
    ...requestItem(message, seen, worker === null),
    waitsFor: worker === null ? undefined : awaitedBy(state, worker).at(0),
  }));
  const wall = wallOf(seen);
  const all = { ...pool, senders: senderItems(seen), callee: calleeOf(seen, wall) };
  if (typeof wall !== 'object') return wall ? { ...all, wall } : all;
  const isRouted = (_: unknown, worker: number): boolean => {
    const job = state.station.workers[worker];
    return job !== null && clientFields(job.message).route === wall.around;
  };
  const bound = all.seats.find((seat) => seat?.waitsFor === wall.around) ?? all.seats.find(isRouted);
  const sender = bound?.who === undefined ? undefined : { text: bound.text, who: bound.who };
  return { ...all, wall: { ...wall, sender } };
}

/** The seats with a remark in place of the number in the head. It is shown only on request. */
function load(seen: Service): Seats | null {
  if (!seen.shows.includes('load') || isUnused(seen)) return null;
  const all = withRefusals(seen, seats(seen));
  const longest = senderNames(seen.world.nodes)
    .toSorted((a, b) => b.length - a.length)
    .at(0);
  const { params, named } = seen;
  // A consumer's jobs wait in the queue from which it takes them, but for a few.
  const limit = params.takesFrom !== '' && all.queue.length < all.count ? 0 : all.queue.limit;
  const isDoomed = (callee = ''): boolean => !params.retry && named(callee).some(({ up }) => !up);
  const marked = all.seats.map((seat): Seat | null =>
    seat && isDoomed(seat.waitsFor) ? { ...seat, look: 'wrong' } : seat,
  );
  return { ...all, seats: marked, queue: { ...all.queue, longest, limit }, note: loadNote(seen, all) };
}

/** Requests by their sender, where several sources share the service. */
function item(message: Message, { world, shows }: Watched): Pick<Item, 'text' | 'look' | 'who'> | null {
  const sender =
    message.role === 'request' && !shows.includes('load')
      ? senderOf(clientFields(message), world.nodes)
      : null;
  return sender && { text: sender.name, who: sender.who, look: lookOf(message) };
}

export const detail = defineDetail<ServiceState, ServiceContext['params']>({
  kind: SERVICE,
  head,
  parts: {
    seats,
    breaker,
    hops,
    health,
    load,
    sampling,
    connections,
    optionalCalls,
    priorities,
  },
  lends: { loads, renewals, starts, answers },
  follows: followedTrip,
  period: tripPeriod,
  item,
  arrows: (seen) => [...samplingArrows(seen), ...tripArrows(seen)],
  wires: (sampled, seen) => (seen.shows.includes('load') ? loadWires(seen) : sampled),
});
