import { useEffect } from 'react';
import type { Opening } from '../../../scenario/types';
import type { Wish } from '../layout/first';
import { NONE } from '../../state/run/store';
import { useOpenedCards, useShownPicture } from './open-cards';

/** What a canvas shows. @param opens left out where cards stay closed */
export function useWish(
  cards: Wish['cards'],
  opens?: { opening: Opening | null },
): Pick<Wish, 'cards' | 'opening' | 'opened'> {
  // A selected node that the first picture lacks brings the whole topology.
  const opening = opens?.opening && (opens.opening.cards ?? null) === cards ? opens.opening : null;
  const [opened, canOpen] = [useOpenedCards(opening), opens !== undefined];
  useEffect(() => {
    if (!canOpen) return;
    useShownPicture.setState({ shown: { opening } });
    return () => {
      useShownPicture.setState({ shown: null });
    };
  }, [canOpen, opening]);
  return { cards, opening, opened: canOpen ? opened : NONE };
}
