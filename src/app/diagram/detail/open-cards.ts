/** Which cards are expanded ("opened"): those that the lab lists, until the user expands or collapses one. */
import { createContext } from 'react';
import { create } from 'zustand';
import type { NodeDescription } from '../../../protocol/messages';
import type { OpenedCard, Opening } from '../../../scenario/types';
import { NONE, useLab } from '../../state/run/store';

/** Expanding one more card collapses the oldest. A group counts as one. */
const MAX_OPENED = 2;

/** The user's choices in this page session, by lab and view. */
const useChosen = create<Partial<Record<string, readonly OpenedCard[]>>>(() => ({}));

/** The view that the canvas shows, for the expand shortcut and for video export. Null without a canvas. */
export const useShownView = create<{ shown: { opening: Opening | null } | null }>(() => ({ shown: null }));

/** Whether the cards of this canvas can be expanded. */
export const CanOpen = createContext(false);

const keyOf = (labId: string, opening: Opening | null): string => `${labId} ${JSON.stringify(opening)}`;

export function useOpenedCards(opening: Opening | null): readonly OpenedCard[] {
  const labId = useLab((state) => state.labId);
  return useChosen((chosen) => chosen[keyOf(labId, opening)]) ?? opening?.opened ?? NONE;
}

export function openedCards(opening: Opening | null): readonly OpenedCard[] {
  return useChosen.getState()[keyOf(useLab.getState().labId, opening)] ?? opening?.opened ?? NONE;
}

/** The expanded cards after the user toggles that of a node. A card that the lab lists keeps the lab's options. */
export function withCardToggled(
  now: readonly OpenedCard[],
  { id, group }: NodeDescription,
  named: readonly OpenedCard[],
): OpenedCard[] {
  const matches = (card: OpenedCard): boolean => card.id === id || card.id === group;
  if (now.some(matches)) return now.filter((card) => !matches(card));
  return [...now, named.find(matches) ?? { id }].slice(-Math.max(MAX_OPENED, named.length));
}

/** Expands or collapses the card of a node, if its kind has a detail view. */
export function toggleCard(id: string): void {
  const { labId, opened } = useLab.getState();
  const { shown } = useShownView.getState();
  const node = opened?.nodes.find((one) => one.id === id && one.hasDetail);
  if (!node || !shown) return;
  const { opening } = shown;
  useChosen.setState({
    [keyOf(labId, opening)]: withCardToggled(openedCards(opening), node, opening?.opened ?? NONE),
  });
}
