/**
 * A test oracle: the back-of-the-envelope capacity of a system drawn in the builder. It shares no code with the
 * resilience report or the narration, so it can check them.
 */
import { cardOf, cardsOf, type DrawnCard } from '../../scenario/cards/cards';
import { valuesOf } from '../../builder/kinds';
import { drawnLinks } from '../../builder/links';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';

/** The round-trip time of a link inside the system. */
const ROUND_TRIP_MS = 2;

const firstParamOf = ({ members }: DrawnCard, ...names: string[]): number =>
  Number(names.map((name) => valuesOf(kinds, members[0])[name]).find(Boolean) ?? 0);

/**
 * For each component, the total client load in req/s at which all its workers are busy or its rate limit is reached.
 * The bottleneck comes first.
 * @param missesAt a cache's miss ratio for reads
 */
export function capacitiesOf(
  scenario: Scenario,
  missesAt: (cache: DrawnCard) => number,
): Map<string, number> {
  const busyWorkers = new Map<string, { reads: number; writes: number }>();
  const ratePerClient = new Map<string, number>();
  const downstreamOf = ({ name }: DrawnCard): DrawnCard[] =>
    drawnLinks(kinds, scenario).flatMap(({ from, to }) =>
      from === name ? (cardOf(scenario, to) ?? []) : [],
    );
  const isCache = ({ front }: DrawnCard): boolean => front.kind.startsWith('cache');
  const isMessaging = ({ part }: DrawnCard): boolean => part?.family === 'Messages';
  const isStore = (card: DrawnCard): boolean => card.part?.family === 'Data' && !isCache(card);
  /** @returns the milliseconds for which the caller waits */
  const visit = (card: DrawnCard, sort: 'reads' | 'writes', perSec: number, senders: number): number => {
    const next = downstreamOf(card);
    ratePerClient.set(card.name, (ratePerClient.get(card.name) ?? 0) + perSec / senders);
    const call = (to: DrawnCard, share = 1): number =>
      share * (ROUND_TRIP_MS + visit(to, sort, share * perSec, senders));
    if (isMessaging(card)) {
      for (const to of next)
        visit(
          to,
          'writes',
          perSec *
            (card.front.kind === 'queue' ? 1 / next.length : firstParamOf(to, 'sharesTopics') || to.count),
          card.front.kind === 'queue' ? senders : 1,
        );
      return 0;
    }
    const misses = (cache: DrawnCard): number => (sort === 'reads' ? missesAt(cache) : 1);
    const missesAll = next.filter(isCache).reduce((share, cache) => share * misses(cache), 1);
    const shareOf = (to: DrawnCard): number => {
      if (isCache(card)) return misses(card);
      if (card.front.kind !== 'service') return 1;
      return isMessaging(to) ? Number(sort === 'writes') : isStore(to) ? missesAll : 1;
    };
    const ownMs = firstParamOf(card, sort === 'writes' ? 'writeTimeMs' : '', 'serviceTimeMs', 'lookupTimeMs');
    // A router, or the coordinator of a quorum, adds one round trip.
    const isIndirect = card.nodes.length > card.members.length || card.part?.id === 'key-value';
    const routerMs = isIndirect ? ROUND_TRIP_MS : 0;
    const ms = next.reduce((sum, to) => sum + (shareOf(to) > 0 ? call(to, shareOf(to)) : 0), ownMs);
    const sums = busyWorkers.get(card.name) ?? { reads: 0, writes: 0 };
    busyWorkers.set(card.name, { ...sums, [sort]: sums[sort] + (perSec * ms) / 1000 });
    return ms + routerMs;
  };
  let all = 0;
  for (const source of cardsOf(scenario).filter(({ front }) => front.kind === 'traffic-source')) {
    const [perSec, writes] = [firstParamOf(source, 'ratePerSec'), firstParamOf(source, 'writeRatio')];
    visit(source, 'reads', perSec * (1 - writes), firstParamOf(source, 'clients'));
    visit(source, 'writes', perSec * writes, firstParamOf(source, 'clients'));
    all += perSec;
  }
  const capacities = cardsOf(scenario).map((card) => {
    if (card.part?.id === 'limiter') {
      const allowed =
        (card.count * firstParamOf(card, 'limiterLimit') * 1000) / firstParamOf(card, 'limiterWindowMs');
      return [card.name, (all * allowed) / (ratePerClient.get(card.name) ?? 0)] as const;
    }
    const { reads = 0, writes = 0 } = busyWorkers.get(card.name) ?? {};
    // Each replica of a write occupies the single disk of its server.
    if (card.part?.id === 'key-value')
      return [card.name, (all * card.count) / (writes * firstParamOf(card, 'replicas'))] as const;
    const hasReplicas = card.part?.id === 'replica' && card.count > 1;
    const each = hasReplicas ? Math.max(writes, reads / (card.count - 1)) : (reads + writes) / card.count;
    return [card.name, (all * (firstParamOf(card, 'workers') || Infinity)) / each] as const;
  });
  return new Map(capacities.sort((a, b) => (a[1] < b[1] ? -1 : 1)));
}
