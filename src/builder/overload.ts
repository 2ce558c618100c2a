/** What the narration says of the load of a drawing: who would be full first, and what would leave room. */
import { withoutGuess } from '../scenario/system/guessed';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { counted } from '../scenario/text/wording';
import { cardOf, cardsOf, changed, type DrawnCard } from '../scenario/cards/cards';
import { setParam } from './edits';
import { forMe, type Finding, type Rule } from './finding';
import { repeatedTopic } from './growth';
import { valuesOf, withParams, type Kinds } from './kinds';
import { drawnLinks, reached } from './links';
import { loadsOf, type Load } from './load';
import { setCount } from './members';
import { andThen, settle, type Edit } from './settle';

/** From this load on, queues grow long. More servers are meant to bring it down to `BASELINE`. */
export const BUSY = 0.85;
const BASELINE = 0.7;
const COLD_MS = 3000;
/** A limiter has no queue, so it refuses bursts well below its limit. */
const NEAR_LIMIT = 0.6;

const rounded = (perSec: number): string => Number(perSec.toPrecision(2)).toLocaleString('en');

const numbersOf = ({ perSec, share }: Load): string =>
  `it gets ${rounded(perSec)} req/s, and its capacity is about ${rounded(perSec / share)}`;

const isLimiter = (scenario: Scenario, { name }: Load): boolean =>
  cardOf(scenario, name)?.part?.id === 'limiter';

/** It comes first, since the parts behind it get only what it lets through. */
const tightLimit: Rule = (kinds, scenario) => {
  const load = loadsOf(kinds, scenario).find((one) => isLimiter(scenario, one) && one.share >= NEAR_LIMIT);
  const card = load && cardOf(scenario, load.name);
  if (!card) return undefined;
  const { name, perSec, share } = load;
  const { limitPer, limiterLimit, limiterBurst } = valuesOf(kinds, card.front);
  const links = drawnLinks(kinds, scenario);
  const topic = cardsOf(scenario).find(
    (one) => one.front.kind === 'broker' && reached(links, [one.name]).has(name),
  );
  const who = limitPer === 'everyone' ? 'it gets' : 'one client sends';
  const says = `{${name}} ${share < 1 ? 'may' : 'would'} reject requests: ${who} ${rounded(perSec)} req/s, and the limit allows ${rounded(perSec / share)}.`;
  // To refuse one greedy client is the job of a limiter.
  const about = limitPer === 'everyone' ? 'overload' : 'ready';
  if (!topic) return { about, says, hint: 'Raise its limit, unless you want that.', fixes: [] };
  const limit = Math.ceil(2 * share * Number(limiterLimit));
  const raised = { limiterLimit: limit, limiterBurst: Math.max(limit, Number(limiterBurst)) };
  const edit = Object.entries(raised).reduce<Edit>(
    (last, [param, value]) => andThen(last, (now) => setParam(kinds, now, name, param, value)),
    { ok: true, value: scenario },
  );
  return {
    about: 'overload',
    says,
    hint: `All messages of {${topic.name}} count as one client. A limit of ${limit.toLocaleString('en')} would leave headroom.`,
    fixes: forMe(edit),
  };
};

/** A topic keeps only so many workers of an instance busy as it has messages in flight, and its keys pick the instance. */
function topicLimitOf(kinds: Kinds, scenario: Scenario, load: Load): Finding | undefined {
  const { name, share, limit } = load;
  const [card, topic] = [name, limit?.topic ?? ''].map((one) => cardOf(scenario, one));
  if (!limit || !card || !topic || share < BUSY) return undefined;
  const says = `{${name}} ${share < 1 ? 'may' : 'would'} fall behind: ${numbersOf(load)}.`;
  const workers = Number(valuesOf(kinds, card.front).workers);
  const { window, partitions } = valuesOf(kinds, topic.front);
  if (limit.by === 'partitions') {
    const more = Math.ceil((workers * share) / BASELINE);
    const edit = setParam(kinds, scenario, name, 'workers', more);
    const helps =
      edit.ok &&
      loadsOf(kinds, edit.value).some(
        (one) => one.name === name && (one.limit?.by === 'window' || one.share < share),
      );
    const percent = Math.round((100 * share) / limit.without / card.count);
    const cause = `With ${counted(Number(partitions), 'partition')} in {${topic.name}}, the busiest of its ${card.count} instances gets ${percent} % of the work.`;
    const advice = helps ? `${more.toLocaleString('en')} workers` : 'More cores';
    return {
      about: 'overload',
      says,
      hint: `${cause} ${advice} each would leave headroom.`,
      fixes: forMe(helps ? edit : undefined),
    };
  }
  const size = Number(window);
  if (size >= workers && limit.without >= BUSY) return undefined;
  // A window larger than this only adds messages that wait for a worker.
  const filling = Math.ceil((size * share) / limit.without);
  const wider = Math.min(filling, Math.max(workers, Math.ceil((size * share) / BASELINE)));
  return {
    about: 'overload',
    says,
    hint: `{${topic.name}} sends an instance only ${counted(size, 'message')} at a time. With ${wider.toLocaleString('en')}, its workers would not wait for them.`,
    fixes: forMe(setParam(kinds, scenario, topic.name, 'window', wider)),
  };
}

const fullestOf = (kinds: Kinds, scenario: Scenario): Load | undefined =>
  loadsOf(kinds, scenario).find((one) => !isLimiter(scenario, one));

/** In its first seconds a cache has as few hits as one that keeps its entries only for so long. */
function coldStart(kinds: Kinds, scenario: Scenario): Finding | undefined {
  const cold = scenario.nodes.filter((node) => valuesOf(kinds, node).startsWarm === false);
  if (cold.length === 0) return undefined;
  const ttlOf = (node: ScenarioNode): number =>
    Math.min(Number(valuesOf(kinds, node).ttlMs) || COLD_MS, COLD_MS);
  const load = fullestOf(
    kinds,
    changed(scenario, cold, (node) => withParams(node, { ttlMs: ttlOf(node) })),
  );
  if (!load || load.share < BUSY) return undefined;
  return {
    about: 'overload',
    says: `While the caches are still empty, {${load.name}} would be ${load.share < 1 ? 'nearly saturated' : 'overloaded'}: ${numbersOf(load)}.`,
    hint: 'Give it more servers, or let the caches start warm.',
    fixes: forMe(
      settle(
        kinds,
        scenario,
        changed(scenario, cold, (node) => withParams(withoutGuess(node, 'startsWarm'), { startsWarm: true })),
      ),
    ),
  };
}

function fullest(kinds: Kinds, scenario: Scenario): Finding {
  const load = fullestOf(kinds, scenario);
  const card = load && cardOf(scenario, load.name);
  const hint = 'Run it, and see what a failure does.';
  if (!card) return { about: 'ready', says: 'It is ready.', hint, fixes: [] };
  const [{ name, share }, numbers] = [load, numbersOf(load)];
  const unknown = cardsOf(scenario).find((one) => !one.part);
  if (unknown)
    return {
      about: 'ready',
      says: `{${name}} may be the bottleneck: ${numbers}.`,
      hint: `That leaves out what {${unknown.name}} does. A run will tell.`,
      fixes: [],
    };
  if (share < BUSY)
    return (
      coldStart(kinds, scenario) ?? {
        about: 'ready',
        says: `{${name}} would be the bottleneck: ${numbers}.`,
        hint,
        fixes: [],
      }
    );
  return saturationOf(kinds, scenario, card, load);
}

function saturationOf(kinds: Kinds, scenario: Scenario, card: DrawnCard, load: Load): Finding {
  const { name, share } = load;
  const says = `{${name}} would be ${share < 1 ? 'nearly saturated' : 'overloaded'}: ${numbersOf(load)}.`;
  if (!['service', 'shard', 'quorum-node'].includes(card.members[0].kind))
    return {
      about: 'overload',
      says,
      hint: 'A cache offloads its reads. Shards split its writes.',
      fixes: [],
    };
  const topic = repeatedTopic(kinds, scenario, card);
  if (topic !== undefined && card.count > 1)
    return {
      about: 'overload',
      says,
      hint: `Each of its servers gets every message of {${topic}}. Let them share the topic.`,
      fixes: forMe(setParam(kinds, scenario, name, 'sharesTopics', true)),
    };
  const count = Math.ceil((card.count * share) / BASELINE);
  const { writeTimeMs } = valuesOf(kinds, card.front);
  const cause =
    card.front.kind === 'quorum-node'
      ? `Each replica writes one value at a time, in ${Number(writeTimeMs)} ms (writeTimeMs). `
      : '';
  return {
    about: 'overload',
    says,
    hint: `${cause}A count of ${count.toLocaleString('en')} would leave headroom.`,
    fixes: forMe(setCount(kinds, scenario, name, count)),
  };
}

const topicLimits = (kinds: Kinds, scenario: Scenario): Finding[] =>
  loadsOf(kinds, scenario).flatMap((load) => topicLimitOf(kinds, scenario, load) ?? []);

export const loadFinding = (kinds: Kinds, scenario: Scenario): Finding =>
  tightLimit(kinds, scenario) ?? topicLimits(kinds, scenario).at(0) ?? fullest(kinds, scenario);

/** What `loadFinding` would say one by one: each limit of a limiter or a topic, and the fullest other component. */
export function overloadFindings(kinds: Kinds, scenario: Scenario): Finding[] {
  const load = fullestOf(kinds, scenario);
  const isTold = load && topicLimitOf(kinds, scenario, load);
  return [
    tightLimit(kinds, scenario) ?? [],
    topicLimits(kinds, scenario),
    isTold ? [] : fullest(kinds, scenario),
  ]
    .flat()
    .filter(({ about }) => about === 'overload');
}
