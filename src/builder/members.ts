/** The members of a card: their number, their zones, and two cards that become one group. */
import { withoutGuess } from '../scenario/system/guessed';
import { ZONE_LATENCY_MS } from '../scenario/model/zones';
import { COUNT, type Scenario, type ScenarioLink, type ScenarioNode } from '../scenario/system/types';
import { countProblem } from './add';
import {
  cardOf,
  changed,
  groupOf,
  isManaged,
  namesOf,
  toSelfHosted,
  type DrawnCard,
} from '../scenario/cards/cards';
import { defined, namedIn, refsOf, withParams, type Kinds } from './kinds';
import { arranged, lanesOf } from './lanes';
import { memberIds, nameProblem, repointed, takenNames } from './names';
import { missing, refused, saying, settle, andThen, type Edit } from './settle';

const MOST_ZONES = 20;

const withEnd = (link: ScenarioLink, old: string, id: string): ScenarioLink => {
  const [a, b] = link.between.map((end) => (end === old ? id : end));
  return { ...link, between: [a, b] };
};

/** Tells of an edit that gave a managed service a count or a zone. */
const selfHostedNote = (card: DrawnCard): string | undefined =>
  isManaged(card) ? `${card.name} is now self-hosted: a managed service has no count or zone.` : undefined;

/** A node that stood alone becomes the first member of a group with its name. */
function grouped(before: Scenario, { members: [first] }: DrawnCard): Scenario {
  const scenario = changed(before, [first], toSelfHosted);
  if (groupOf(first) !== first.id) return scenario;
  const [id] = memberIds(first.id, 1, takenNames(scenario));
  const links = scenario.links.map((link) => withEnd(link, first.id, id));
  return changed({ ...scenario, links }, [first], (node) => ({ ...node, id, group: node.id }));
}

export const zonesOf = ({ nodes }: Pick<Scenario, 'nodes'>): string[] => [
  ...new Set(nodes.flatMap(({ zone }) => zone ?? [])),
];

/** The zones over which a card is spread, also those for which it has too few members now. */
export const spreadOf = ({ members }: Pick<DrawnCard, 'members'>): string[] => [
  ...new Set([...zonesOf({ nodes: members }), ...members.flatMap(({ spareZones }) => spareZones ?? [])]),
];

/** Remembers the zones that no member is in, so that the card returns to them when it grows. */
function withSpareZones(scenario: Scenario, name: string, zones: readonly string[]): Scenario {
  const members = cardOf(scenario, name)?.members ?? [];
  const spare = zones.filter((zone) => members.every((member) => member.zone !== zone));
  return changed(scenario, members, (node) =>
    defined({ ...node, spareZones: node === members[0] && spare.length > 0 ? spare : undefined }),
  );
}

/** The zones of further members: each goes to the first of those with the fewest. */
function nextZones(members: readonly ScenarioNode[], more: number): (string | undefined)[] {
  const zones = spreadOf({ members });
  const counts = zones.map((zone) => members.filter((member) => member.zone === zone).length);
  return Array.from({ length: more }, () => {
    if (zones.length === 0) return undefined;
    const emptiest = counts.indexOf(Math.min(...counts));
    counts[emptiest]++;
    return zones[emptiest];
  });
}

/** New members are like the last one, and so are their links. */
function grown(scenario: Scenario, name: string, more: number): Scenario {
  const members = cardOf(scenario, name)?.members ?? [];
  const last = members[members.length - 1];
  const stem = /^(.*?)-?\d+$/.exec(last.id)?.[1] ?? groupOf(last);
  const zones = nextZones(members, more);
  const added = memberIds(stem, more, takenNames(scenario)).map((id, i) =>
    defined({ ...last, id, note: undefined, zone: zones[i] }),
  );
  const own = scenario.links.filter(({ between }) => between.includes(last.id));
  const inner = own.find(({ between }) => between.every((end) => members.some(({ id }) => id === end)));
  const links = added.flatMap(({ id }, i) => [
    ...own.map((link) => withEnd(link, last.id, id)),
    ...(inner ? [last, ...added.slice(0, i)] : []).map((mate): ScenarioLink =>
      defined({ ...inner, oneWay: undefined, between: [mate.id, id] as const }),
    ),
  ]);
  const nodes = scenario.nodes.toSpliced(scenario.nodes.indexOf(last) + 1, 0, ...added);
  return { ...scenario, nodes, links: sortByGroups(nodes, [...scenario.links, ...links]) };
}

/** In this order, the links between two groups are one entry of a file or an address. */
function sortByGroups(nodes: readonly ScenarioNode[], links: readonly ScenarioLink[]): ScenarioLink[] {
  const groups = nodes.map(groupOf);
  const places = new Map(nodes.map(({ id }, i) => [id, { group: groups.indexOf(groups[i]), node: i }]));
  const ranked = links.map((link) => {
    const [a, b] = link.between.map((id) => places.get(id) ?? { group: 0, node: 0 });
    return { link, rank: [a.group, b.group, a.node, b.node].reduce((sum, one) => sum * nodes.length + one) };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ link }) => link);
}

/** Who named a member that goes names the first one. Those that stay are spread evenly again. */
function shrunk(kinds: Kinds, scenario: Scenario, { members }: DrawnCard, left: number): Scenario {
  const gone = members.slice(left).map(({ id }) => id);
  const nodes = scenario.nodes
    .filter(({ id }) => !gone.includes(id))
    .map((node) => repointed(kinds, node, (name) => [gone.includes(name) ? members[0].id : name]));
  const zones = spreadOf({ members });
  const moved = gone.length > 0 && members.every(({ zone }) => zone) ? members.slice(0, left) : [];
  return changed({ ...scenario, nodes }, moved, (node) => ({
    ...node,
    zone: zones[moved.findIndex(({ id }) => id === node.id) % zones.length],
  }));
}

/** @param spare members that can join later. Without it an autoscaler keeps as many, and others are used first */
export function setCount(
  kinds: Kinds,
  scenario: Scenario,
  name: string,
  count: number,
  spare?: number,
): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  const isScaler = ({ kind, params }: ScenarioNode): boolean =>
    kind === 'autoscaler' && params?.group === card.name;
  const absent = card.members.length - card.count;
  const left =
    absent === 0 || scenario.nodes.some(isScaler) ? absent : Math.max(0, card.members.length - count);
  const all = count + (spare ?? left);
  const more = all - card.members.length;
  const problem = countProblem(count, scenario.nodes.length + more - count);
  if (problem) return problem;
  const resized =
    more > 0 ? grown(grouped(scenario, card), card.name, more) : shrunk(kinds, scenario, card, all);
  const sized = withSpareZones(resized, card.name, spreadOf(card));
  const members = cardOf(sized, card.name)?.members ?? [];
  const counted = changed(sized, members, (node) =>
    defined({ ...node, present: members.indexOf(node) < count ? undefined : false }),
  );
  const scalers = counted.nodes.filter(isScaler);
  const scaled = changed(counted, scalers, (node) => withParams(node, { min: count }));
  const chosen = count === card.count ? [] : (cardOf(scaled, card.name)?.nodes ?? []);
  const known = changed(scaled, chosen, (node) => withoutGuess(node, COUNT));
  const edit = settle(kinds, scenario, arranged(known, lanesOf(scenario)));
  return saying(edit, more > 0 ? selfHostedNote(card) : undefined);
}

/** Makes a card a managed service, which is one node without a zone, or else one self-hosted instance. */
export function setManaged(kinds: Kinds, scenario: Scenario, name: string, managed: boolean): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  if (!managed) return { ok: true, value: changed(scenario, card.nodes, toSelfHosted) };
  if (!card.part?.hosting) return refused(`${name} cannot be a managed service.`);
  const scaler = scenario.nodes.find(({ kind, params }) => kind === 'autoscaler' && params?.group === name);
  if (scaler) return refused(`${scaler.id} scales the instances of ${name}. Remove that link first.`);
  return andThen(setCount(kinds, scenario, name, 1, 0), (single) => ({
    ok: true,
    value: changed(single, cardOf(single, name)?.nodes ?? [], (node) => {
      const alone = node.params?.standby === true ? withParams(node, { standby: false }) : node;
      return defined({ ...withoutGuess(alone, COUNT), zone: undefined, spareZones: undefined, managed });
    }),
  }));
}

/** The names in a text such as `a, b, c`. */
export const parseZones = (text: string): string[] => text.split(/[\s,;]+/).filter((zone) => zone !== '');

function zonesProblem(scenario: Scenario, zones: readonly string[]): string | null {
  if (zones.length > MOST_ZONES) return `A component can be spread over ${MOST_ZONES} zones. Name fewer.`;
  for (const [i, zone] of zones.entries()) {
    const problem = nameProblem(zone, namesOf(scenario));
    if (problem !== null) return `“${zone.slice(0, 30)}” cannot be a zone. ${problem}`;
    if (zones.indexOf(zone) < i) return `The zone ${zone} is named twice. Name each zone once.`;
  }
  return null;
}

/**
 * Spreads the members over the zones round-robin; no zones take the card out of all. With several zones, its router and
 * witness are in none, so that they outlive each. Zones for which it has too few members are filled when it grows.
 */
export function setZones(scenario: Scenario, name: string, zones: readonly string[]): Edit {
  const card = cardOf(scenario, name);
  if (!card) return missing(name);
  const problem = zonesProblem(scenario, zones);
  if (problem !== null) return refused(problem);
  const spread = changed(scenario, card.nodes, (node) => {
    const place = card.members.indexOf(node);
    return defined({
      ...(zones.length > 0 ? toSelfHosted(node) : node),
      zone: place < 0 && zones.length > 1 ? undefined : zones.at(place % zones.length),
    });
  });
  const next = withSpareZones(spread, card.name, zones);
  const isFirstZone = zones.length > 0 && zonesOf(scenario).length === 0;
  const value = isFirstZone ? { zoneLatencyMs: ZONE_LATENCY_MS, ...next } : next;
  return saying({ ok: true, value }, zones.length > 0 ? selfHostedNote(card) : undefined);
}

/** A node with the links of another one as well. */
function withLinksOf(kinds: Kinds, node: ScenarioNode, other: ScenarioNode): ScenarioNode {
  const params = refsOf(kinds, node).flatMap(([param, { many }]) => {
    const names = [...new Set([node, other].flatMap((one) => namedIn(kinds, one, param)))];
    return names.length === 0 ? [] : [[param, many ? names.join(' ') : names[0]] as const];
  });
  const callSettings = other.callSettings
    ? { ...other.callSettings, ...node.callSettings }
    : node.callSettings;
  return defined({ ...withParams(node, Object.fromEntries(params)), callSettings });
}

/** The members of `guest` join `host`. Each keeps its settings and its note, and all have the links of both. */
export function merge(kinds: Kinds, scenario: Scenario, host: DrawnCard, guest: DrawnCard): Edit {
  return andThen(settle(kinds, scenario, grouped(scenario, host)), (before) => {
    const ids = memberIds(host.name, guest.members.length, takenNames(before));
    const old = guest.members.map(({ id }) => id);
    const to = (name: string): string =>
      name === guest.name ? host.name : old.includes(name) ? ids[old.indexOf(name)] : name;
    const nodes = before.nodes
      .map((node) => {
        if (old.includes(node.id))
          return {
            ...withLinksOf(kinds, toSelfHosted(node), host.front),
            id: ids[old.indexOf(node.id)],
            group: host.name,
          };
        return node.group === host.name ? withLinksOf(kinds, node, guest.front) : node;
      })
      .map((node) => repointed(kinds, node, (name) => [to(name)]));
    const links = before.links.map((link) => old.reduce((one, id, i) => withEnd(one, id, ids[i]), link));
    const lanes = lanesOf(before).map((names) => names.filter((name) => name !== guest.name));
    return settle(kinds, before, arranged({ ...before, nodes, links }, lanes));
  });
}
