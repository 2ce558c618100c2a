/**
 * Replaces internal node names in the narration with those of the user's diagram. A card can expand into nodes and
 * groups that the user never drew, such as a router, a witness or `db-replicas`.
 */
import { cardOf, type DrawnCard } from '../../scenario/cards/cards';
import { isHelper, partOf, unitOf } from '../../scenario/cards/palette';
import { parseSides, type Input } from '../../kernel/shared/input';
import type { Session } from '../session';
import { affectedNodes, type MergedFault } from './group-faults';
import { link, say } from '../shared/narration-parts';
import type { NarrationPart } from './narration';
import type { Visibility } from './visibility';

export interface DrawnInput extends MergedFault {
  /** For a partition with a drawn node on each side: the drawn nodes, servers before clients. The smaller side is first. */
  drawnSides?: readonly (readonly string[])[];
  /** The same sides, where a long one has the names of its whole groups in place of their members. */
  sideNames?: readonly (readonly string[])[];
  /** For a spike: its clients go unnamed. */
  isHidden?: boolean;
}

/** A side of a partition with more nodes is abridged. */
export const MAX_LISTED = 3;

export function asDrawn(
  { spec: { scenario }, model, sim }: Session,
  visibility: Visibility,
  input: MergedFault,
): DrawnInput {
  if (input.action === 'spike') {
    // The group of all clients has no card that bears its name.
    const isAll =
      !model.nodeIndex.has(input.target) &&
      model.nodes.every(({ kind, group }) => !kind.isSource || group === input.target);
    return { ...input, isHidden: isAll || !visibility.isDrawn(input.target) };
  }
  const sides = input.action === 'partition' ? parseSides(input.target) : null;
  if (!sides) return input;
  const isInsideCard = (id: string): boolean =>
    scenario.nodes.some((one) => one.id === id && isHelper(one) && one !== cardOf(scenario, id)?.front);
  const drawn = model.nodes
    .filter(({ id }, index) => sim.world.nodes[index].present && visibility.isDrawn(id) && !isInsideCard(id))
    .sort((a, b) => Number(a.kind.isSource === true) - Number(b.kind.isSource === true));
  const members = sides
    .map((side) => drawn.filter(({ id }) => side.includes(id)))
    .sort((a, b) => a.length - b.length);
  if (members[0].length === 0) return input;
  const sideNames = members.map((side) => {
    const isWhole = (name: string): boolean => {
      const all = drawn.filter(({ group }) => group === name);
      return side.length > MAX_LISTED && all.length > 1 && all.every((one) => side.includes(one));
    };
    return [...new Set(side.map(({ id, group }) => (isWhole(group) ? group : id)))];
  });
  return { ...input, drawnSides: members.map((side) => side.map(({ id }) => id)), sideNames };
}

/** A router has the name of its card and stands for it, unless a fault inside the card has hit the router. */
function isRouterHit({ name, nodes }: DrawnCard, faults: readonly Input[]): boolean {
  return faults
    .map(affectedNodes)
    .some((ends) => ends.includes(name) && ends.every((end) => nodes.some(({ id }) => id === end)));
}

function diagramNameOf(
  { spec: { scenario }, model }: Session,
  faults: readonly Input[],
  name: string,
): NarrationPart[] | null {
  const card = cardOf(scenario, name);
  const node = scenario.nodes.find(({ id }) => id === name);
  if (card && card.nodes.length > card.members.length) {
    if (!node) return say`every ${unitOf(card.part)[0]} of ${link(card.name, { node: card.front.id })}`;
    if (!isHelper(node) || (node === card.front && !isRouterHit(card, faults))) return null;
    return say`the ${partOf(node)?.name ?? ''} of ${link(card.name, { node: name })}`;
  }
  if (node) return null;
  if (scenario.nodes.some(({ zone }) => zone === name)) return say`the zone ${name}`;
  if (!card) return null;
  // The name of a group of clients is a plural already.
  const areClients = model.groups.get(name)?.every((index) => model.nodes[index].kind.isSource === true);
  if (areClients === true) return [link(name, { node: card.front.id })];
  // A plural before a singular verb would read as a mistake.
  return name.endsWith('s') ? say`the ${name} group` : say`the group ${name}`;
}

const nameIn = (part?: NarrationPart): string => (part?.link && 'node' in part.link ? part.link.node : '');

export function withDiagramNames(
  session: Session,
  faults: readonly Input[],
  parts: readonly NarrationPart[],
): NarrationPart[] {
  const drawn: NarrationPart[] = [];
  for (let i = 0; i < parts.length; i++) {
    const name = nameIn(parts[i]);
    const card = cardOf(session.spec.scenario, name);
    // Both ends of a link are the same group, so the pair is named once.
    if (card && nameIn(parts[i + 2]) === name && parts[i + 1].text === ' and ') {
      drawn.push({ text: `the ${unitOf(card.part)[1]} of ${card.name}` });
      i += 2;
    } else drawn.push(...(diagramNameOf(session, faults, name) ?? [parts[i]]));
  }
  return say`${drawn}`;
}
