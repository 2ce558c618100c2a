/**
 * The cards that the builder shows for a scenario. A group of nodes is one card, and so is a component that consists of
 * three node kinds.
 */
import type { Scenario, ScenarioNode } from '../system/types';
import { partOf, type Part } from './palette';

export interface DrawnCard {
  /** What callers name. */
  name: string;
  part: Part | undefined;
  /** The first node that gets its requests. */
  front: ScenarioNode;
  /** The nodes that are counted, also those that join later. */
  members: readonly ScenarioNode[];
  /** The members, and a router and helper. */
  nodes: readonly ScenarioNode[];
  /** The members that are there at the start. */
  count: number;
}

export const groupOf = ({ id, group = id }: ScenarioNode): string => group;

type Nodes = Pick<Scenario, 'nodes'>;
const known = new WeakMap<object, { cards: DrawnCard[]; byName: Map<string, DrawnCard> }>();

function plainCards({ nodes }: Nodes): DrawnCard[] {
  const groups = new Map<string, ScenarioNode[]>();
  for (const node of nodes) groups.set(groupOf(node), [...(groups.get(groupOf(node)) ?? []), node]);
  return [...groups].map(([name, members]) => ({
    name,
    part: partOf(members[0]),
    front: members[0],
    members,
    nodes: members,
    count: members.filter(({ present }) => present !== false).length,
  }));
}

function withTrios(plain: DrawnCard[]): DrawnCard[] {
  return plain.reduce((cards, card) => {
    const trio = card.part?.trio;
    if (!trio) return cards;
    const [router, helper] = [trio.router, trio.helper].map((id) =>
      cards.find(({ front }) => front.part === id && front.params?.[trio.members] === card.name),
    );
    if (!router) return cards;
    const nodes = [...router.nodes, ...card.nodes, ...(helper?.nodes ?? [])];
    return cards
      .filter((one) => one !== card && one !== helper)
      .map((one) => (one === router ? { ...card, name: router.name, front: router.front, nodes } : one));
  }, plain);
}

function indexOf(scenario: Nodes) {
  let index = known.get(scenario.nodes);
  if (!index) {
    const cards = withTrios(plainCards(scenario));
    const names = cards.flatMap((card) => namesOf(card).map((name) => [name, card] as const));
    known.set(scenario.nodes, (index = { cards, byName: new Map(names) }));
  }
  return index;
}

export const cardsOf = (scenario: Nodes): readonly DrawnCard[] => indexOf(scenario).cards;

/** The card of a node or a group. */
export const cardOf = (scenario: Nodes, name: string): DrawnCard | undefined =>
  indexOf(scenario).byName.get(name);

/** All ids and groups. */
export function namesOf({ nodes }: Nodes): string[] {
  return [...new Set(nodes.flatMap((node) => [node.id, groupOf(node)]))];
}

/** The nodes that an id or a group stands for. */
export function nodesCalled(scenario: Nodes, name: string): ScenarioNode[] {
  return cardOf(scenario, name)?.nodes.filter(({ id, group }) => id === name || group === name) ?? [];
}

/** Replaces some nodes where they stand. */
export function changed(
  scenario: Scenario,
  some: readonly ScenarioNode[],
  change: (node: ScenarioNode) => ScenarioNode,
): Scenario {
  const ids = new Set(some.map(({ id }) => id));
  return { ...scenario, nodes: scenario.nodes.map((node) => (ids.has(node.id) ? change(node) : node)) };
}

/** A database with replicas or shards: a run shows its router, and its witness or planner, too. */
export const hasHelpers = ({ nodes, members }: DrawnCard): boolean => nodes.length > members.length;

/** A provider runs it redundantly, so one node stands for all its machines. A count or a zone contradicts that. */
export const isManaged = ({ front, part, members }: DrawnCard): boolean =>
  front.managed === true && part?.hosting !== undefined && members.length === 1 && front.zone === undefined;

/** The same node as an instance that the user runs. */
export function toSelfHosted(node: ScenarioNode): ScenarioNode {
  const { managed, ...plain } = node;
  return managed === undefined ? node : plain;
}

/** Its servers are a primary and copies that wait, so it holds and does as much as one. */
export const hasStandby = ({ front, count }: DrawnCard): boolean =>
  front.params?.standby === true && count > 1;
