/** Collects the layout options of a canvas: which cards it shows, and which of them are expanded. */
import { useEffect } from 'react';
import type { Opening } from '../../../scenario/lab/types';
import type { LayoutOptions } from '../../../drawing/layout/lay-out-diagram';
import { NONE } from '../../state/run/store';
import { useOpenedCards, useShownView } from './open-cards';

/** Also registers the view in `useShownView`. @param opens omitted where cards cannot be expanded */
export function useLayoutOptions(
  cards: LayoutOptions['cards'],
  opens?: { opening: Opening | null },
): Pick<LayoutOptions, 'cards' | 'opening' | 'opened'> {
  // Selecting a node that the lab's initial view lacks switches to the whole topology.
  const opening = opens?.opening && (opens.opening.cards ?? null) === cards ? opens.opening : null;
  const [opened, canOpen] = [useOpenedCards(opening), opens !== undefined];
  useEffect(() => {
    if (!canOpen) return;
    useShownView.setState({ shown: { opening } });
    return () => {
      useShownView.setState({ shown: null });
    };
  }, [canOpen, opening]);
  return { cards, opening, opened: canOpen ? opened : NONE };
}
