/** The parts of a drawing at which one more server makes more work for others. */
import type { Scenario } from '../scenario/system/types';
import { cardOf, cardsOf, type DrawnCard } from '../scenario/cards/cards';
import { namedIn, valuesOf, type Kinds } from './kinds';
import { drawnLinks, isCall } from './links';

/** The topic of which each server of a card gets all messages. */
export function repeatedTopic(
  kinds: Kinds,
  scenario: Scenario,
  { name, front }: DrawnCard,
): string | undefined {
  if (valuesOf(kinds, front).sharesTopics !== false) return undefined;
  return drawnLinks(kinds, scenario).find(
    ({ from, to }) => to === name && cardOf(scenario, from)?.front.kind === 'broker',
  )?.from;
}

/** The topics that have too few partitions to give one to each of so many instances of a consumer group. */
export function topicsWithFewerPartitions(
  kinds: Kinds,
  scenario: Scenario,
  { front }: DrawnCard,
  instances: number,
): string[] {
  if (valuesOf(kinds, front).sharesTopics !== true) return [];
  return namedIn(kinds, front, 'takesFrom').filter((topic) => {
    const partitions = partitionsOf(scenario, topic);
    return partitions > 0 && partitions < instances;
  });
}

export const partitionsOf = (scenario: Scenario, topic: string): number =>
  Number(cardOf(scenario, topic)?.front.params?.partitions ?? 0);

/** A balancer gives a request to one server. Other callers ask a second one after a timeout. */
function asksAgain(kinds: Kinds, { front }: DrawnCard): boolean {
  return front.kind !== 'balancer' && valuesOf(kinds, front).triesOthers !== false;
}

export function growthWords(kinds: Kinds, scenario: Scenario): string[] {
  const links = drawnLinks(kinds, scenario).filter(({ type }) => type !== 'own');
  return cardsOf(scenario).flatMap((card) => {
    const { name, count, front } = card;
    const behind = links.flatMap(({ from, to, reversed }) => (from === name && !reversed ? to : []));
    if (count === 1 || behind.length === 0) return [];
    const work = `more load for ${behind.join(' and ')}`;
    const topic = repeatedTopic(kinds, scenario, card);
    const callers = links.flatMap((link) =>
      link.to === name && isCall(link) ? (cardOf(scenario, link.from) ?? []) : [],
    );
    return [
      topic !== undefined &&
        `Each server of ${name} gets every message of ${topic}, so more of them make ${work}.`,
      front.kind === 'cache-level' &&
        `Each server of ${name} fills its own cache, so more of them make ${work}.`,
      callers.some((one) => asksAgain(kinds, one)) &&
        `A request that times out is retried on another server of ${name}, which makes ${work}.`,
    ].filter((words) => words !== false);
  });
}
