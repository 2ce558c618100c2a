/** Which cards are opened: those that the lab names, until the user opens or closes one. */
import { createContext } from 'react';
import { create } from 'zustand';
import type { NodeDescription } from '../../../protocol/messages';
import type { OpenedCard, Opening } from '../../../scenario/types';
import { NONE, useLab } from '../../state/run/store';

/** Opening one more closes the oldest. A group counts as one. */
const MOST = 2;

/** The choices of this visit, by lab and picture. */
const useChosen = create<Partial<Record<string, readonly OpenedCard[]>>>(() => ({}));

/** The picture of the canvas on screen, for the key that opens a card, and for a film. Null without a canvas. */
export const useShownPicture = create<{ shown: { opening: Opening | null } | null }>(() => ({ shown: null }));

/** The cards of this canvas can be opened. */
export const CanOpen = createContext(false);

const nameOf = (labId: string, opening: Opening | null): string => `${labId} ${JSON.stringify(opening)}`;

export function useOpenedCards(opening: Opening | null): readonly OpenedCard[] {
  const labId = useLab((state) => state.labId);
  return useChosen((chosen) => chosen[nameOf(labId, opening)]) ?? opening?.opened ?? NONE;
}

export function openedCards(opening: Opening | null): readonly OpenedCard[] {
  return useChosen.getState()[nameOf(useLab.getState().labId, opening)] ?? opening?.opened ?? NONE;
}

/** The opened cards after the user has opened or closed that of a node. A card that the lab names opens as it says. */
export function toggled(
  now: readonly OpenedCard[],
  { id, group }: NodeDescription,
  named: readonly OpenedCard[],
): OpenedCard[] {
  const isIt = (card: OpenedCard): boolean => card.id === id || card.id === group;
  if (now.some(isIt)) return now.filter((card) => !isIt(card));
  return [...now, named.find(isIt) ?? { id }].slice(-Math.max(MOST, named.length));
}

/** Opens or closes the card of a node, if its kind has a detail. */
export function toggleCard(id: string): void {
  const { labId, opened } = useLab.getState();
  const { shown } = useShownPicture.getState();
  const node = opened?.nodes.find((one) => one.id === id && one.hasDetail);
  if (!node || !shown) return;
  const { opening } = shown;
  useChosen.setState({
    [nameOf(labId, opening)]: toggled(openedCards(opening), node, opening?.opened ?? NONE),
  });
}
