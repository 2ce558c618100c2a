/** The edits that may help against the loss of a zone. One component alone seldom does, so each edit covers all. */
import { repeatedTopic } from '../../../builder/growth';
import { valuesOf } from '../../../builder/kinds';
import { setManaged, setZones, zonesOf } from '../../../builder/members';
import { cardOf, cardsOf, type DrawnCard } from '../../../scenario/cards/cards';
import { joinWithConjunction } from '../report-words';
import {
  holdsOnlyCopyInMemory,
  isDatabase,
  isObjectStore,
  MANAGED_CATCH,
  replicationSteps,
} from './durability';
import { neededInstances, sized } from './growing';
import { applyIdeas, linksInto, roundMs, set, skippingSteps, valuesAt } from './ideas';
import type { Candidate, Idea, Step, System } from './ideas';

/** A change of one card, and its words. */
interface Change {
  says: string;
  steps: Step[];
}

/** A quorum outlives a zone only when there are this many. */
const QUORUM_ZONES = 3;
/** The utilisation that arithmetic predicts may be too low, so one candidate has this much more. */
const HEADROOM = 1.5;

const countIn = ({ members }: DrawnCard, zone: string): number =>
  members.filter((member) => member.zone === zone && member.present !== false).length;

/** The other zones first, so that they get the larger share of a group. New ones are named after the lost one. */
function zonesFor({ scenario }: System, lost: string, least: number): string[] {
  const others = zonesOf(scenario).filter((zone) => zone !== lost);
  for (let n = 2; others.length + 1 < least; n++)
    if (!others.includes(`${lost}-${n}`)) others.push(`${lost}-${n}`);
  return [...others, lost];
}

/** The smallest group that keeps `live` instances when it loses the last of so many zones. */
const countToSurvive = (live: number, zones: number): number => live + Math.ceil(live / (zones - 1));

/** Replicas are placed without regard to zones, so a key needs more than twice as many as one zone has servers. */
function wideningQuorum(system: System, card: DrawnCard, lost: string): Change | null {
  const replicas = 2 * countIn(card, lost) + 1;
  if (Number(valuesAt(system, card.name).replicas) >= replicas) return null;
  const says = `${replicas} replicas of each key of ${card.name}`;
  return { says, steps: [set(system.kinds, card.name, 'replicas', replicas)] };
}

/** What makes a card outlive the zone; null if it does already. */
function changeFor(system: System, card: DrawnCard, lost: string, headroom: number): Change | null {
  const { kinds, scenario } = system;
  const { name, count, part, members, nodes } = card;
  if (isObjectStore(card))
    return { says: `${name} as a managed service`, steps: [(now) => setManaged(kinds, now, name, true)] };
  const isQuorum = part?.id === 'key-value';
  const zones = zonesFor(system, lost, isQuorum ? QUORUM_ZONES : 2);
  const left = count - countIn(card, lost);
  const hasHelperThere = nodes.some((node) => node.zone === lost && !members.includes(node));
  const isStranded = left === 0 || hasHelperThere || (isQuorum && 2 * left <= count);
  const hasStandby = valuesAt(system, name).standby;
  const keepsData = part?.family === 'Data' || part?.family === 'Messages';
  const live = keepsData ? 1 : Math.ceil(headroom * neededInstances(system, card));
  const isAsync = part?.id === 'replica' && valuesOf(kinds, members[0]).waitsFor === 'none';
  const isVolatile = holdsOnlyCopyInMemory(system, card);
  if (!isStranded && left >= live && !isAsync && !isVolatile)
    return isQuorum ? wideningQuorum(system, card, lost) : null;
  const all = Math.max(count, keepsData ? 2 : countToSurvive(live, zones.length));
  // To deal out the replicas of a spread database again would only move its primary to another zone.
  const staysInPlace = isDatabase(card) && !isStranded;
  const moves: Step[] = staysInPlace ? [] : [(now) => setZones(now, name, zones)];
  const spread = [...moves, ...skippingSteps({ ...system, card })];
  if (isDatabase(card)) {
    const says = count === 1 ? `${all} replicas of ${name}` : `semi-synchronous replicas of ${name}`;
    return { says, steps: [...replicationSteps(system, card, all), ...spread] };
  }
  if (isVolatile || (hasStandby === false && count === 1))
    return { says: `a standby of ${name}`, steps: [set(kinds, name, 'standby', true), ...spread] };
  const competes =
    repeatedTopic(kinds, scenario, card) === undefined ? [] : [set(kinds, name, 'sharesTopics', true)];
  const says = `${all} ${part?.unit?.[1] ?? 'instances'} of ${name}`;
  return { says, steps: [sized(system, name, all), ...competes, ...spread] };
}

function spreading(system: System, cards: readonly DrawnCard[], lost: string, headroom: number): Idea[] {
  const changes = cards.flatMap((card) => changeFor(system, card, lost, headroom) ?? []);
  if (changes.length === 0) return [];
  const names = changes.map(({ says }) => says);
  return [
    {
      says: `Spread over the zones: ${joinWithConjunction(names, 'and')}`,
      means: 'instances in other zones',
      why: `Each component keeps enough instances outside ${lost}.`,
      isDurable: true,
      catch: `Calls between zones take longer.${cards.some(isObjectStore) ? ` ${MANAGED_CATCH}` : ''}`,
      steps: changes.flatMap(({ steps }) => steps),
    },
  ];
}

/** Lets all callers give up on the dead instances sooner. */
function detecting(system: System, cards: readonly DrawnCard[]): Idea {
  const { kinds, scenario, p99Ms } = system;
  const ms = roundMs(p99Ms);
  const callers = new Set(cards.flatMap((card) => linksInto({ ...system, card }).map(({ from }) => from)));
  const shorten = (name: string, param: string): Step[] =>
    (Number(valuesAt(system, name)[param] ?? ms) || Infinity) > ms ? [set(kinds, name, param, ms)] : [];
  const steps = [...callers].flatMap((name) =>
    cardOf(scenario, name)?.front.kind === 'balancer'
      ? [...shorten(name, 'serverTimeoutMs'), set(kinds, name, 'ejection', true)]
      : shorten(name, 'downstreamTimeoutMs'),
  );
  return {
    says: `Time out calls into the zone after ${ms} ms, and skip instances that fail`,
    means: 'shorter timeouts',
    why: 'Callers notice the dead instances sooner, and their workers do not wait for them.',
    steps: [...steps, ...cards.flatMap((card) => skippingSteps({ ...system, card }))],
  };
}

/** The simplest first. */
export function zoneCandidatesFor(system: System, zone: string): Candidate[] {
  const cards = cardsOf(system.scenario).filter(
    ({ nodes, part }) =>
      part && part.rank > 0 && part.id !== 'partner' && nodes.some((node) => node.zone === zone),
  );
  const spreads = [1, HEADROOM].flatMap((headroom) => spreading(system, cards, zone, headroom));
  const detect = detecting(system, cards);
  const both = spreads.slice(-1).map((spread) => ({
    ...spread,
    says: `${spread.says}. ${detect.says}`,
    means: 'both together',
    why: `${spread.why} ${detect.why}`,
    steps: [...detect.steps, ...spread.steps],
  }));
  return applyIdeas(system.scenario, [detect, ...spreads, ...both]);
}
