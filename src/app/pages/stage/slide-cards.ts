/**
 * Pure functions that choose the cards of the diagram for a guide's slide, so that it shows the nodes that the slide
 * mentions.
 */
import type { NodeDescription } from '../../../protocol/messages';
import type { Stop } from '../../../scenario/formats/guides/guide';
import type { Opening } from '../../../scenario/lab/types';

type Nodes = readonly Pick<NodeDescription, 'id' | 'group' | 'isSource'>[];

/** The maximum number of cards in a row. */
const MAX_CARDS_IN_ROW = 4;

/** Ids of the nodes and groups that a slide names in its caption or points at, in the order of the scenario. */
export function nodesMentionedBy({ caption, look }: Stop, nodes: Nodes): string[] {
  const words = new Set([...(caption.toLowerCase().match(/[\w-]+/g) ?? []), ...(look?.nodes ?? [])]);
  const groups = nodes.filter(({ id }) => words.has(id)).map(({ group }) => group);
  const named = nodes.flatMap(({ id, group }) => {
    if (words.has(id)) return id;
    return words.has(group) && !groups.includes(group) ? group : [];
  });
  return [...new Set(named)];
}

/**
 * A layout with the cards in one row, and each group as one card. Only neighbours are linked, so that no link runs
 * behind a card.
 */
export function rowLayout(ids: readonly string[], nodes: Nodes): Opening {
  const cards = ids.slice(0, MAX_CARDS_IN_ROW);
  const placed = nodes.flatMap(({ id, group }) => {
    const at = cards.findIndex((card) => card === id || card === group);
    return at < 0 ? [] : { id, at };
  });
  const hiddenLinks = placed.flatMap((a) =>
    placed.flatMap((b) => (b.at > a.at + 1 ? [[a.id, b.id] as const] : [])),
  );
  return { cards, columns: cards.map(() => 1), folded: cards, unused: hiddenLinks };
}

/** Adds missing cards to a layout, in new columns: traffic sources on the left, and others on the right. */
export function withCards(opening: Opening, ids: readonly string[], nodes: Nodes): Opening {
  const { cards, columns } = opening;
  if (!cards) return opening;
  const missingNodes = nodes.filter(
    ({ id, group }) => ids.includes(id) && !cards.includes(id) && !cards.includes(group),
  );
  if (missingNodes.length === 0) return opening;
  const [left, right] = [true, false].map((is) =>
    missingNodes.filter(({ isSource }) => isSource === is).map(({ id }) => id),
  );
  const all = [...(left ?? []), ...cards, ...(right ?? [])];
  const counts = columns && [left?.length ?? 0, ...columns, right?.length ?? 0].filter((count) => count > 0);
  return { ...opening, cards: all, columns: counts };
}

/** A layout with only these cards. Those that are expanded in the lab's overview are expanded here too. */
export function onlyCards(opening: Opening | null, cards: readonly string[]): Opening {
  const opened = opening?.opened?.filter(({ id }) => cards.includes(id));
  return { cards, opened, folded: opening?.folded };
}
