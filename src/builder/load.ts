/**
 * How full each part would be, by arithmetic: the rate on its way ÷ (members × workers ÷ time). The time of a service
 * includes its calls. A rate limiter is full at its limit. Waiting in queues and retries are left out.
 */
import type { ParamValues } from '../kernel/shared/params';
import {
  entryOf,
  routeShares,
  type OperationCall,
  type OperationStep,
  type Way,
} from '../nodes/toolkit/shared/operations';
import type { Scenario } from '../scenario/system/types';
import { cardOf, cardsOf, hasStandby, hasHelpers, type DrawnCard } from '../scenario/cards/cards';
import { busiestMemberShare, busiestShare, hitShare } from './hits';
import { namedIn, remembered, specOf, valuesOf, type Kinds } from './kinds';
import { wireOf } from './link-settings';
import { drawnLinks, isCall, ROUTE_PORT } from './links';
import { meanMs, weighed } from './operations';

export interface Load {
  name: string;
  /** At a rate limiter, those that count against one limit. */
  perSec: number;
  /** 1 is full. */
  share: number;
  /** Set when a topic keeps the workers from being used in full. `share` would be `without` otherwise. */
  limit?: { topic: string; by: 'window' | 'partitions'; without: number };
}

/** An instance that gets more than this multiple of the mean load is worth a word. */
const UNEVEN = 1.02;

/** One source of traffic on its way through the drawing. */
interface Walk {
  kinds: Kinds;
  scenario: Scenario;
  clients: ParamValues;
  visits: Map<string, Visit>;
  /** Callers come before what they call. */
  order: Visit[];
}

interface Feed {
  from: DrawnCard;
  perSec: number;
  busiestPerSec: number;
  tripMs: number;
}

/** The requests of one sort at one card. */
interface Visit {
  card: DrawnCard;
  isWrite: boolean;
  workMs: number;
  timeMs: number;
  perSec: number;
  /** Those of the busiest client. The messages of a topic count as those of one client. */
  ofOnePerSec: number;
  next: { visit: Visit; share: number }[];
  /** The messages from each queue or topic, and those of them that the busiest instance gets. */
  feeds: Feed[];
}

function missShare({ kinds, clients }: Walk, card: DrawnCard | undefined): number {
  if (!card) return 1;
  const { capacity, ttlMs, on } = valuesOf(kinds, card.front);
  return on === false
    ? 1
    : 1 -
        hitShare(
          clients,
          Number(capacity) * (card.front.kind === 'cache' && !hasStandby(card) ? card.count : 1),
          Number(ttlMs),
        );
}

function serviceSteps(walk: Walk, { front }: DrawnCard, isWrite: boolean): OperationStep[] {
  const { kinds, scenario } = walk;
  const named = (param: string): string[] => namedIn(kinds, front, param);
  const each = (names: string[], share = 1): OperationCall[] =>
    names.map((to) => ({ to, share: share * (front.callSettings?.[to]?.share ?? 1) }));
  const stores = named('data').filter((name) => cardOf(scenario, name)?.front.kind !== 'cache');
  const caches = named('data').filter((name) => !stores.includes(name));
  const misses = isWrite ? 1 : missShare(walk, cardOf(scenario, caches[0]));
  // A cache beside a store only looks, which takes about as long as the way there and back.
  const looks =
    stores.length === 0
      ? each(caches)
      : each(caches, isWrite ? 1 : 1 + misses).map((call) => ({ ...call, operation: LOOK }));
  const calls = [
    ...each(named('downstream'), Number(valuesOf(kinds, front).downstreamRatio)),
    ...each((isWrite ? ['calls', 'callsOnWrite', 'events'] : ['calls', 'callsOnRead']).flatMap(named)),
    ...looks,
    ...each(stores, misses),
  ];
  const together = calls.filter(({ to }) => front.callSettings?.[to]?.sideBySide);
  return [{ calls: together }, { calls: calls.filter((call) => !together.includes(call)), atOnce: 1 }];
}

/** No user can call an operation so. */
const LOOK = 'a look';

function passedOn(walk: Walk, card: DrawnCard, isWrite: boolean): OperationCall[] {
  const { kinds, scenario, clients } = walk;
  const { kind } = card.front;
  const links = drawnLinks(kinds, scenario).filter(
    ({ from, port }) => from === card.name && port !== ROUTE_PORT,
  );
  if (specOf(kinds, card.front).takes === 'events') {
    const takers = links.filter(({ reversed }) => reversed);
    const shareOf = (to: string): number => {
      const { count = 1, front } = cardOf(scenario, to) ?? {};
      if (kind === 'queue') return 1 / takers.length;
      return front && valuesOf(kinds, front).sharesTopics === true ? 1 : count;
    };
    return takers.map(({ to }) => ({ to, operation: 'write', waits: false, share: shareOf(to) }));
  }
  const routes = namedIn(kinds, card.front, 'routes');
  if (routes.length > 0) return [{ to: routes.find((to) => to === clients.route) ?? routes[0] }];
  const { servers, canary, canaryRatio } = valuesOf(kinds, card.front);
  if (kind === 'balancer' && canary !== '')
    return [
      { to: String(servers), share: 1 - Number(canaryRatio) },
      { to: String(canary), share: Number(canaryRatio) },
    ];
  const share = !isWrite && kind.startsWith('cache') ? missShare(walk, card) : 1;
  return links
    .filter((link) => isCall(link) || ['.replicas', '.shards'].includes(link.port))
    .map(({ to }) => ({ to, share }));
}

function waysOf(walk: Walk, card: DrawnCard, isWrite: boolean, operation: string): readonly Way[] {
  const { operations, kind } = card.front;
  const own = entryOf(operations, operation) ?? entryOf(operations, isWrite ? 'write' : 'read');
  if (own) return own;
  const values: Partial<ParamValues> = valuesOf(walk.kinds, card.members[0]);
  const workMs = Number(
    (isWrite ? values.writeTimeMs : undefined) ??
      values.serviceTimeMs ??
      values.lookupTimeMs ??
      values.storeTimeMs ??
      0,
  );
  const steps =
    kind === 'service'
      ? serviceSteps(walk, card, isWrite)
      : [{ calls: operation === LOOK ? [] : passedOn(walk, card, isWrite) }];
  return routeShares(card.front.routing ?? {}, isWrite, operation).map(({ to, share }) => ({
    share,
    steps: [{ workMs }, ...(to === '' ? steps : [{ calls: [{ to }] }])],
  }));
}

/** There and back. A router, or the server that asks a quorum, makes one more trip inside its card. */
function tripMs({ kinds, scenario }: Walk, from: DrawnCard, to: DrawnCard): number {
  const starts = hasHelpers(to) || to.part?.id === 'key-value' ? [from, to] : [from];
  return starts.reduce(
    (ms, { name }) => ms + 2 * (wireOf(kinds, scenario, name, to.name)?.latencyMs ?? 0),
    0,
  );
}

function visitOf(walk: Walk, card: DrawnCard, writes: boolean, operation: string): Visit {
  const isWrite = operation === 'write' || (writes && operation !== 'read');
  const key = `${card.name} ${String(isWrite)} ${operation}`;
  const known = walk.visits.get(key);
  if (known) return known;
  const visit: Visit = {
    card,
    isWrite,
    workMs: 0,
    timeMs: 0,
    perSec: 0,
    ofOnePerSec: 0,
    next: [],
    feeds: [],
  };
  walk.visits.set(key, visit);
  const waitMs = (call: OperationCall, ofWay: number): number => {
    const [to, share] = [
      cardOf(walk.scenario, call.to),
      call.share ?? card.front.callSettings?.[call.to]?.share ?? 1,
    ];
    if (!to) return 0;
    const next = visitOf(walk, to, isWrite, call.operation ?? operation);
    visit.next.push({ visit: next, share: share * ofWay });
    const travelMs = meanMs(call.travelMs) + tripMs(walk, card, to);
    return call.waits === false ? 0 : share * (next.timeMs + travelMs);
  };
  for (const { share, steps } of weighed(waysOf(walk, card, isWrite, operation))) {
    for (const { workMs, calls = [], atOnce = Infinity } of steps) {
      const waits = calls.map((call) => waitMs(call, share));
      visit.workMs += share * meanMs(workMs);
      visit.timeMs +=
        share * (meanMs(workMs) + Math.max(...waits, waits.reduce((a, b) => a + b, 0) / atOnce));
    }
  }
  walk.order.unshift(visit);
  return visit;
}

function feedOf(walk: Walk, from: DrawnCard, to: DrawnCard, perSec: number): Feed {
  const { partitions = 0 }: Partial<ParamValues> = valuesOf(walk.kinds, from.front);
  const dealt = valuesOf(walk.kinds, to.front).sharesTopics === true ? Number(partitions) : 0;
  const busiestPerSec = perSec * busiestMemberShare(walk.clients, dealt, Math.max(1, to.count));
  return { from, perSec, busiestPerSec, tripMs: tripMs(walk, from, to) };
}

function visitsFrom(kinds: Kinds, scenario: Scenario, source: DrawnCard): Visit[] {
  const clients = valuesOf(kinds, source.front);
  const walk: Walk = { kinds, scenario, clients, visits: new Map(), order: [] };
  for (const isWrite of [false, true]) {
    const visit = visitOf(walk, source, isWrite, String(clients.operation));
    const perSec =
      clients.mode === 'open'
        ? Number(clients.ratePerSec)
        : (Number(clients.users) * 1000) / Math.max(1, Number(clients.thinkTimeMs) + visit.timeMs);
    visit.perSec +=
      source.count * perSec * (isWrite ? Number(clients.writeRatio) : 1 - Number(clients.writeRatio));
    visit.ofOnePerSec = visit.perSec * busiestShare(clients);
  }
  for (const { card, perSec, ofOnePerSec, next } of walk.order) {
    for (const { visit, share } of next) {
      visit.perSec += perSec * share;
      visit.ofOnePerSec += (card.front.kind === 'broker' ? perSec : ofOnePerSec) * share;
      if (specOf(kinds, card.front).takes === 'events')
        visit.feeds.push(feedOf(walk, card, visit.card, perSec * share));
    }
  }
  return walk.order;
}

function limitLoadOf(kinds: Kinds, { name, front, count }: DrawnCard, visits: readonly Visit[]): Load {
  const { limiter, limitPer, limiterLimit, limiterWindowMs, scope, store } = valuesOf(kinds, front);
  const sum = (rate: 'perSec' | 'ofOnePerSec'): number => visits.reduce((all, one) => all + one[rate], 0);
  const counters = scope === 'alone' || store === '' ? count : 1;
  const allowed = limiter ? (counters * Number(limiterLimit) * 1000) / Number(limiterWindowMs) : Infinity;
  const perSec = sum(limitPer === 'everyone' ? 'perSec' : 'ofOnePerSec');
  return { name, perSec, share: perSec / allowed };
}

function loadOf(kinds: Kinds, card: DrawnCard, visits: readonly Visit[]): Load {
  if (card.part?.id === 'limiter') return limitLoadOf(kinds, card, visits);
  const { workers = 0, cores = 0 }: Partial<ParamValues> = valuesOf(kinds, card.members[0]);
  const busy = (time: 'workMs' | 'timeMs', places: number, some = visits): number =>
    places > 0 ? some.reduce((sum, visit) => sum + visit.perSec * visit[time], 0) / 1000 / places : 0;
  const shares = [
    busy('timeMs', (hasStandby(card) ? 1 : card.count) * Number(workers)),
    busy('workMs', card.count * Number(cores)),
  ];
  if (card.part?.id === 'key-value') {
    // Each copy of a write takes the one disk of its server.
    const copies = Math.min(card.count, Number(valuesOf(kinds, card.front).replicas));
    shares.push(busy('workMs', card.count / copies));
  }
  if (card.members[0].kind === 'replica') {
    // The primary takes all writes.
    const { readsFrom } = valuesOf(kinds, card.front);
    const [writes, reads] = [true, false].map((is) =>
      busy(
        'timeMs',
        Number(workers),
        visits.filter(({ isWrite }) => isWrite === is),
      ),
    );
    if (readsFrom === 'replicas' && card.count > 1) shares.push(writes, reads / (card.count - 1));
    else shares.push(writes + reads / (readsFrom === 'any' ? card.count : 1));
  }
  return {
    name: card.name,
    perSec: visits.reduce((sum, { perSec }) => sum + perSec, 0),
    share: Math.max(...shares),
  };
}

/**
 * A topic may load the instances of a consumer unevenly, and sends each only `window` messages at a time. A message
 * counts as in flight also on its way there and back.
 */
function withTopicLimits(kinds: Kinds, card: DrawnCard, visits: readonly Visit[], load: Load): Load {
  const feeds = visits.flatMap(({ feeds: some, timeMs, workMs }) =>
    some.map((feed) => ({ ...feed, timeMs, workMs })),
  );
  const sum = (some: typeof feeds, ms: (feed: (typeof feeds)[number]) => number): number =>
    some.reduce((all, feed) => all + ms(feed), 0) / 1000;
  const { workers, cores } = valuesOf(kinds, card.front);
  const onBusiest = (time: 'timeMs' | 'workMs', places: number): number => {
    const even = visits.reduce((all, visit) => all + (visit.perSec * visit[time]) / card.count / 1000, 0);
    const more = sum(feeds, (one) => (one.busiestPerSec - one.perSec / card.count) * one[time]);
    return places > 0 ? (even + more) / places : 0;
  };
  const topics = [...new Set(feeds.map(({ from }) => from))].filter(({ front }) => front.kind === 'broker');
  return topics.reduce((last: Load, topic): Load => {
    const { window, partitions } = valuesOf(kinds, topic.front);
    const own = feeds.filter(({ from }) => from === topic);
    const inFlight = sum(own, (one) => one.busiestPerSec * (one.timeMs + one.tripMs));
    const uneven = Math.max(onBusiest('timeMs', Number(workers)), onBusiest('workMs', Number(cores)));
    const shares = [
      ['partitions', Number(partitions) > 0 && uneven > UNEVEN * load.share ? uneven : 0],
      ['window', inFlight / Number(window) / (hasStandby(topic) ? 1 : topic.count)],
    ] as const;
    return shares.reduce(
      (now, [by, share]) =>
        share > now.share ? { ...now, share, limit: { topic: topic.name, by, without: now.share } } : now,
      last,
    );
  }, load);
}

/** The parts that get work and can be full, the fullest first. */
export const loadsOf = remembered((kinds, scenario: Scenario): readonly Load[] => {
  const cards = cardsOf(scenario);
  const visits = cards
    .filter(({ front }) => front.kind === 'traffic-source')
    .flatMap((source) => visitsFrom(kinds, scenario, source));
  return cards
    .filter(({ part }) => part)
    .map((card) => {
      const own = visits.filter((visit) => visit.card === card);
      return withTopicLimits(kinds, card, own, loadOf(kinds, card, own));
    })
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share);
});
