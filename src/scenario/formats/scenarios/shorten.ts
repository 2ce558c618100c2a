/**
 * Writes a scenario in its short form. Reading that form gives the same nodes and links in the same order, and so the
 * same run.
 */
import {
  DEFAULT_AT_STEP,
  memberId,
  membersByName,
  pairsOf,
  type Members,
  type ShortNode,
  type ShortScenario,
} from './short-form';
import type { Scenario, ScenarioLink, ScenarioNode } from '../../system/types';

/** The most names at the second end of one link. */
export const MOST_NAMES_AT_END = 8;

export function shortenScenario(scenario: Scenario): ShortScenario {
  return { ...scenario, nodes: shortenNodes(scenario.nodes), links: shortenLinks(scenario) };
}

function shortenNodes(nodes: readonly ScenarioNode[]): ShortNode[] {
  const entries: ShortNode[] = [];
  for (let i = 0; i < nodes.length; i += entries.at(-1)?.count ?? 1) entries.push(firstEntry(nodes.slice(i)));
  return entries;
}

const sharedText = (node: ScenarioNode): string =>
  JSON.stringify({ ...node, id: '', at: '', zone: node.zone !== undefined });

/** The entry for the first node, and for as many equal members as follow it. */
function firstEntry(nodes: readonly ScenarioNode[]): ShortNode {
  const [first] = nodes;
  const { id: firstId, kind, group, zone, at, ...rest } = first;
  const [, stem = '', digits] = /^(.*\D)([1-9]\d{0,2})$/.exec(firstId) ?? [];
  const [id, firstNumber] = [stem.replace(/(\d)-$/, '$1'), Number(digits)];
  if (group === undefined || nodes.length < 2 || id === '' || id in {}) return first;
  const atStep = [nodes[1].at[0] - first.at[0], nodes[1].at[1] - first.at[1]] as const;
  const shared = sharedText(first);
  const other = nodes.findIndex(
    (node, i) =>
      node.id !== memberId(id, firstNumber + i) ||
      node.at.some((value, axis) => value !== first.at[axis] + i * atStep[axis]) ||
      sharedText(node) !== shared,
  );
  const count = other < 0 ? nodes.length : other;
  if (count < 2) return first;
  const zones = shortestCycle(nodes.slice(0, count).flatMap((node) => node.zone ?? []));
  return {
    id,
    kind,
    ...(group !== id && { group }),
    count,
    ...(firstNumber !== 1 && { firstNumber }),
    ...(zone !== undefined && { zone: zones.length > 1 ? zones : zone }),
    at,
    ...(atStep.join() !== DEFAULT_AT_STEP.join() && { atStep }),
    ...rest,
  };
}

/** `a b c a b` gives `a b c`. */
function shortestCycle(names: readonly string[]): string[] {
  const last = names.findIndex((_, end) => names.every((name, i) => name === names[i % (end + 1)]));
  return names.slice(0, last + 1);
}

interface Network {
  links: readonly ScenarioLink[];
  /** For each link, a text of all but its ends. */
  properties: readonly string[];
  members: Members;
  groups: ReadonlyMap<string, string>;
}

function shortenLinks({ nodes, links }: Scenario): ScenarioLink[] {
  const members = membersByName(nodes);
  const network: Network = {
    links,
    properties: links.map((link) => JSON.stringify({ ...link, between: undefined })),
    members,
    groups: new Map(
      nodes.map(({ id, group = id }) => [id, (members.get(group)?.length ?? 0) > 1 ? group : id]),
    ),
  };
  const entries: ScenarioLink[] = [];
  for (let start = 0; start < links.length;) {
    const [entry, length] = longestEntry(network, start);
    entries.push(entry);
    start += length;
  }
  return entries;
}

/** The entry that stands for the most links from this index on, and their number. */
function longestEntry(network: Network, start: number): [ScenarioLink, number] {
  const link = network.links[start];
  const [from] = link.between;
  const group = network.groups.get(from) ?? from;
  const names = namesInRow(network, start);
  const ofGroup =
    group === from ? [] : names.map((_, i) => [group, names.slice(0, names.length - i).join(' ')]);
  for (const [a, b] of [...ofGroup, [from, names[0]]]) {
    const entry: ScenarioLink = { ...link, between: [a, b] };
    const length = matchedLength(network, start, entry);
    if (length > 0) return [entry, length];
  }
  return [link, 1];
}

/** The nodes and whole groups that the links from this index on lead to, while they start at the same node. */
function namesInRow(network: Network, start: number): string[] {
  const { links, groups } = network;
  const [from] = links[start].between;
  const names: string[] = [];
  for (let at = start; links.at(at)?.between[0] === from && names.length < MOST_NAMES_AT_END;) {
    const [, to] = links[at].between;
    const group = groups.get(to) ?? to;
    const length = matchedLength(network, at, { ...links[at], between: [from, group] });
    names.push(length > 0 ? group : to);
    at += Math.max(1, length);
  }
  return names;
}

/** The number of links that an entry stands for, if exactly these follow from this index on; else 0. */
function matchedLength({ links, properties, members }: Network, start: number, entry: ScenarioLink): number {
  let at = start;
  for (const [a, b] of pairsOf(entry, members)) {
    const between = links.at(at)?.between;
    if (between?.[0] !== a || between[1] !== b || properties[at] !== properties[start]) return 0;
    at++;
  }
  return at - start;
}
