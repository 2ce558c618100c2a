/**
 * The entry point of the diagram's layout: places the nodes of a run, with the cards and groups that the lab and the
 * user have expanded or collapsed. The page, exported videos and tests all use it.
 */
import type { RunDescription } from '../../protocol/messages';
import type { Lab, OpenedCard, Opening } from '../../scenario/lab/types';
import { withDrawnRows } from './drawn';
import { placeDiagram, placeDrawn } from './place';
import type { Diagram, DiagramNode, LayoutSpace } from './types';
import { programLayouts } from './program-layouts';

export interface LayoutOptions {
  /** Ids of the nodes and groups to show; null for all. */
  cards: readonly string[] | null;
  /** The lab's initial view, if that is what is being laid out. */
  opening: Opening | null;
  /** The expanded cards. */
  opened: readonly OpenedCard[];
  /** Ids of the nodes that are not part of the system now. */
  absent: readonly string[];
  /** The positions to which the user has dragged cards. */
  moved?: Readonly<Partial<Record<string, { x: number; y: number }>>>;
}

/**
 * The expanded cards, with each group entry resolved to one entry for each member. What a lab chooses for the one card
 * of a whole group is about the group, so its members do not inherit it. A member that starts alone does, because it is
 * drawn in place of the group.
 */
export function openedNodes(
  nodes: Readonly<RunDescription['nodes']>,
  opened: readonly OpenedCard[],
): OpenedCard[] {
  return opened.flatMap((card) => {
    const members = nodes.filter(
      ({ id, group, hasDetail }) => hasDetail && (id === card.id || group === card.id),
    );
    const starting = members.filter(({ present }) => present);
    const alone = starting.length === 1 ? starting[0]?.id : undefined;
    return members
      .map(({ id }): OpenedCard => ({ ...card, id, ...(card.asOne && id !== alone && { shows: undefined }) }))
      .concat(card.asOne ? [card] : []);
  });
}

export function diagramNodes(
  lab: Lab | null,
  nodes: RunDescription['nodes'],
  options: LayoutOptions,
): DiagramNode[] {
  const { cards, absent, moved = {} } = options;
  const opened = openedNodes(nodes, options.opened);
  const placed = nodes.map(({ id, group, isSource }): DiagramNode => {
    const [dragged, card] = [moved[id], opened.find((one) => one.id === id)];
    const at = dragged
      ? ([dragged.x, dragged.y] as const)
      : (lab?.drawing?.[id] ?? lab?.scenario.nodes.find((one) => one.id === id)?.at ?? ([0, 0] as const));
    const present = (!cards || cards.includes(id) || cards.includes(group)) && !absent.includes(id);
    return {
      id,
      group,
      isSource,
      at,
      present,
      ...(card && {
        opened: {
          wide: card.wide ?? 1,
          high: card.high ?? 1,
          isSpare: card.isSpare,
          apart: card.apart,
          below: card.below,
          hasLanes: card.hasLanes,
        },
      }),
    };
  });
  return lab?.drawing ? withDrawnRows(placed) : placed;
}

/** The groups that are collapsed to one card until the user selects a member. */
export function foldedGroups(lab: Lab | null, opening: Opening | null): string[] {
  return [...(lab?.folded ?? []), ...(opening?.folded ?? []), ...openedAsOne(opening)];
}

function openedAsOne(opening: Opening | null): string[] {
  return (opening?.opened ?? []).flatMap(({ id, asOne }) => (asOne ? [id] : []));
}

/** @param expandedGroups the collapsible groups that currently show their members */
export function layOutDiagram(
  lab: Lab | null,
  nodes: readonly DiagramNode[],
  links: RunDescription['links'],
  room: LayoutSpace,
  opening: Opening | null,
  expandedGroups: readonly string[] = [],
): Diagram {
  const facing = opening?.rows && programLayouts.placeFacing?.(opening.rows, nodes, links, room);
  const specialLayout =
    facing ?? (opening?.crowd && programLayouts.placeCrowd?.(opening.crowd, nodes, links, room));
  if (specialLayout) return specialLayout;
  const { cards = [], columns: counts } = opening ?? {};
  const unassigned = [...cards];
  const columns = counts?.map((count) => unassigned.splice(0, count));
  const folded = foldedGroups(lab, opening).filter(
    (group) =>
      openedAsOne(opening).includes(group) || !nodes.some((one) => one.group === group && one.opened),
  );
  if (lab?.drawing) return placeDrawn(nodes, links, room, folded, expandedGroups);
  const isUnused = (from: string, to: string): boolean =>
    opening?.unused?.some((ends) => ends.includes(from) && ends.includes(to)) ?? false;
  // An unused link keeps its index, but gets ends that match no card and so has no path.
  const drawnLinks = links.map((link) =>
    isUnused(link.from, link.to) ? { ...link, from: '', to: '' } : link,
  );
  return placeDiagram(
    nodes,
    drawnLinks,
    { ...room, columns },
    { stacks: lab?.stacks, folded },
    expandedGroups,
  );
}
