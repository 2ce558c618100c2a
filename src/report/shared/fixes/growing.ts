/** The edits that give a component more instances, replicas, shards or workers. */
import { convert } from '../../../builder/edits';
import { namedIn, valuesOf } from '../../../builder/kinds';
import { partitionsOf, repeatedTopic, topicsWithFewerPartitions } from '../../../builder/growth';
import { loadsOf } from '../../../builder/load';
import { setCount } from '../../../builder/members';
import { isManaged, type DrawnCard } from '../../../scenario/cards/cards';
import { isDatabase, isObjectStore, replicationCatch, replicationSteps } from './durability';
import {
  highestValue,
  set,
  skippingSteps,
  valuesAt,
  type Case,
  type Idea,
  type Step,
  type System,
} from './ideas';

/** A component gets enough instances to be this busy. */
const TARGET_UTILISATION = 0.7;
/** The steps by which a group grows: these shares of its size, and at least one and two instances. */
const STEPS = [0.25, 0.5];

/** The sizes of a larger database instance that are tried against a slow one, as multiples. */
const INSTANCE_SIZES = [2, 4];

/** The fewest replicas of which a majority outlives one. */
const QUORUM_REPLICAS = 3;

const SHARDS_HELP = 'Each shard has only some of the keys, so fewer requests need any one of them.';

export const sized =
  ({ kinds }: System, name: string, count: number): Step =>
  (scenario) =>
    setCount(kinds, scenario, name, count);

/** The number of live instances that carry a card's load at the target utilisation, by arithmetic. */
export function neededInstances({ kinds, scenario }: System, { name, count }: DrawnCard): number {
  const share = loadsOf(kinds, scenario).find((load) => load.name === name)?.share ?? 0;
  return Math.max(1, Math.ceil((count * share) / TARGET_UTILISATION));
}

function countsFor(one: Case): number[] {
  const { card, needs } = one;
  const { count } = card;
  if (needs !== null) return [Math.max(count + 1, Math.ceil((count * needs) / TARGET_UTILISATION))];
  const steps = STEPS.map((share, i) => count + Math.max(i + 1, Math.round(share * count)));
  const withSpare = neededInstances(one, card) + 1;
  return [...new Set([...steps, withSpare])].filter((all) => all > count).sort((a, b) => a - b);
}

/** A consumer reads whole partitions, so a group grows until its busiest instance gets as much less as intended. */
function roundUpToPartitions(one: Case, wanted: number): number {
  const { kinds, scenario, card, isLost } = one;
  if (isLost || valuesAt(one, card.name).sharesTopics !== true) return wanted;
  const counts = namedIn(kinds, card.front, 'takesFrom').map((topic) => {
    const partitions = partitionsOf(scenario, topic);
    const mostEach = Math.floor((Math.ceil(partitions / card.count) * card.count) / wanted);
    return Math.ceil(partitions / Math.max(1, mostEach));
  });
  return Math.max(wanted, ...counts);
}

/** More replicas do not relieve a primary, and more shards do not relieve the one with a hot key. */
export function enlarging(one: Case): Idea[] {
  const { kinds, card, isLost, needs, isRestricted = false } = one;
  if (isLost || isRestricted || isManaged(card) || !(isDatabase(card) || card.part?.id === 'shard'))
    return [];
  const [member] = card.members;
  const workers = Number(valuesOf(kinds, member).workers);
  return (needs === null ? INSTANCE_SIZES : [needs / TARGET_UTILISATION]).map((size) => {
    const more = Math.ceil(workers * size);
    return {
      says: `Run ${card.name} on ${card.count > 1 ? 'larger instances' : 'a larger instance'}, with ${more} workers, not ${workers}`,
      means: 'a larger instance',
      why: 'More queries run at the same time.',
      catch: 'That takes more cores and faster disks, whose price is not counted.',
      isUnpriced: true,
      steps: [set(kinds, member.group ?? member.id, 'workers', more)],
    };
  });
}

function whyMore({ card: { part, count }, isLost }: Case): string {
  if (part?.id === 'shard') return SHARDS_HELP;
  if (!isLost) return 'Each of them gets a smaller share of the requests.';
  return count === 1
    ? 'When one dies, callers fail over to another.'
    : 'Fewer requests reach the dead one, and more are left to carry the load.';
}

function growingDatabase(one: Case, counts: readonly number[]): Idea[] {
  const { kinds, card, isLost } = one;
  const { name, front } = card;
  const replicas = counts.map((all) => ({
    says:
      card.count > 1
        ? `Run ${all} replicas of ${name}, and let each write wait for one`
        : `Give ${name} ${all} replicas, one of them the primary`,
    means: 'replicas',
    why: !isLost
      ? 'Reads go to the replicas, so the primary serves only writes.'
      : card.count > 1
        ? 'When one dies, enough are left to serve the reads and to acknowledge each write.'
        : 'A replica has the data too. It serves reads, and becomes the new primary.',
    catch: `${replicationCatch(all)} A read from a replica can be stale.`,
    steps: [...replicationSteps(one, card, all), ...(card.count > 1 ? skippingSteps(one) : [])],
  }));
  if (isLost || front.kind !== 'database') return replicas;
  const shards = counts.map((all): Idea => ({
    says: `Split ${name} into ${all} shards`,
    means: 'shards',
    why: SHARDS_HELP,
    steps: [(now) => convert(kinds, now, name, 'shard'), sized(one, name, all)],
  }));
  return [...shards, ...replicas];
}

/** Each subscriber of a topic gets all its messages, so another one only repeats the work unless they compete. */
function growingSubscriber(one: Case, counts: readonly number[]): Idea[] {
  const { kinds, card, needs } = one;
  const { name, count } = card;
  const all = count === 1 ? counts[0] : count;
  const topic = repeatedTopic(kinds, one.scenario, card) ?? '';
  const partitions = partitionsOf(one.scenario, topic);
  const hasTooFew = partitions > 0 && partitions < all;
  const group = {
    says: `Run ${all} instances of ${name} as competing consumers${hasTooFew ? `, and give ${topic} as many partitions` : ''}`,
    means: 'competing consumers',
    why: 'Each message goes to only one of them, so they divide the work.',
    steps: [
      sized(one, name, all),
      set(kinds, name, 'sharesTopics', true),
      ...(hasTooFew ? [set(kinds, topic, 'partitions', all)] : []),
    ],
  };
  if (needs === null) return [group];
  const workers = Math.ceil((Number(valuesAt(one, name).workers) * needs) / TARGET_UTILISATION);
  const isNarrow = Number(valuesAt(one, topic).window) < workers;
  const more = {
    says: `Let ${name} process ${workers} messages at a time${isNarrow ? `, and ${topic} send it as many` : ''}`,
    why: 'More messages are processed in the same time.',
    means: 'more workers',
    steps: [
      set(kinds, name, 'workers', workers),
      ...(isNarrow ? [set(kinds, topic, 'window', workers)] : []),
    ],
  };
  return count === 1 ? [group, more] : [more];
}

/** Instances beyond the partitions of their topic are idle, so they get partitions before any are added. */
export function partitioning({ kinds, scenario, card }: Case): Idea[] {
  return topicsWithFewerPartitions(kinds, scenario, card, card.count).map((topic) => ({
    says: `Give ${topic} ${card.count} partitions, not ${partitionsOf(scenario, topic)}`,
    means: 'more partitions',
    why: `The idle instances of ${card.name} get messages too.`,
    steps: [set(kinds, topic, 'partitions', card.count)],
  }));
}

/** A managed service or an object store has no instances to add, but may have a limit on concurrent requests. */
function raisingConcurrency(one: Case): Idea[] {
  const { kinds, card, needs } = one;
  const { workers } = valuesAt(one, card.name);
  if (needs === null || typeof workers !== 'number') return [];
  const wanted = Math.ceil((workers * needs) / TARGET_UTILISATION);
  const limit = Math.min(wanted, highestValue(one, card.name, 'workers'));
  return [
    {
      says: `Let ${card.name} serve ${limit} requests at a time, not ${workers}`,
      means: 'a higher limit',
      why: 'More requests are served in the same time.',
      steps: [set(kinds, card.name, 'workers', limit)],
    },
  ];
}

/** With one replica of each key, more servers would only split the keys. */
function replicatingKeys(one: Case): Idea {
  const { name, count } = one.card;
  const all = Math.max(count, QUORUM_REPLICAS);
  return {
    says: `Run ${all} servers of ${name}, with ${QUORUM_REPLICAS} replicas of each key`,
    means: 'replicas',
    why: 'When one dies, a majority of the replicas is left.',
    steps: [sized(one, name, all), set(one.kinds, name, 'replicas', QUORUM_REPLICAS), ...skippingSteps(one)],
  };
}

export function growing(one: Case): Idea[] {
  const { kinds, scenario, card } = one;
  const { name, part } = card;
  if (!part || part.id === 'partner') return [];
  if (isManaged(card) || isObjectStore(card)) return raisingConcurrency(one);
  if (part.id === 'key-value' && valuesAt(one, name).replicas === 1 && one.isLost)
    return [replicatingKeys(one)];
  const counts = countsFor(one);
  if (isDatabase(card)) return growingDatabase(one, counts);
  if (repeatedTopic(kinds, scenario, card) !== undefined) return growingSubscriber(one, counts);
  const [unit, skips] = [part.unit?.[1] ?? 'instances', skippingSteps(one)];
  // An instance without a partition would get no messages.
  const topicsBelow = (all: number): string[] => topicsWithFewerPartitions(kinds, scenario, card, all);
  const partitionsNote = (all: number): string =>
    topicsBelow(all).length > 0 ? `, and give ${topicsBelow(all).join(' and ')} as many partitions` : '';
  const useful = counts.map((all) => roundUpToPartitions(one, all));
  return useful.map((all) => ({
    says: `Run ${all} ${unit} of ${name}${skips.length > 0 ? ', with health checks' : ''}${partitionsNote(all)}`,
    means: `more ${unit}`,
    why: whyMore(one),
    ...(part.family === 'Messages' && { catch: 'The messages of a dead server wait until it is back.' }),
    steps: [
      sized(one, name, all),
      ...skips,
      ...topicsBelow(all).map((topic) => set(kinds, topic, 'partitions', all)),
    ],
  }));
}
