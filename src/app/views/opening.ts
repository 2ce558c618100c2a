/** The parts of a lab's first picture. */
import { useEffect } from 'react';
import type { Opening } from '../../scenario/types';
import { useLab } from '../run/store';
import { useShownCards } from './open-views';

/**
 * The nodes that the first picture is limited to; null for all. Without another view beside them, a selected node that
 * the picture lacks brings all of them.
 */
export function useOpeningCards(opening: Opening | null): readonly string[] | null {
  const cards = opening?.cards ?? null;
  const isOutside = useLab(({ selection, opened }) => {
    if (!cards || opening?.view || selection?.kind !== 'node') return false;
    const node = opened?.nodes.find(({ id }) => id === selection.id);
    return node !== undefined && !cards.includes(node.id) && !cards.includes(node.group);
  });
  const shown = isOutside ? null : cards;
  useEffect(() => {
    useShownCards.setState({ cards: shown });
  }, [shown]);
  return shown;
}

/** The part of the width that a view has in the first picture. */
export function shareOf(id: string, opening: Opening | null): number | undefined {
  if (!opening?.view) return undefined;
  return id === opening.view.id ? opening.view.share : 1 - opening.view.share;
}
