/** Which cards are expanded ("opened"): those that the lab lists, until the user expands or collapses one. */
import { createContext } from 'react';
import { create } from 'zustand';
import type { NodeDescription } from '../../../protocol/messages';
import type { OpenedCard, Opening } from '../../../scenario/lab/types';
import { NONE, useLab } from '../../state/run/store';

/** Expanding one more card collapses the oldest. A group counts as one. */
const MAX_EXPANDED = 2;

/** The user's choices in this page session, by lab and view. */
export const useExpandedByUser = create<Partial<Record<string, readonly OpenedCard[]>>>(() => ({}));

/** The view that the canvas shows, for the expand shortcut and for video export. Null without a canvas. */
export const useShownView = create<{ shown: { opening: Opening | null } | null }>(() => ({ shown: null }));

/** Whether the cards of this canvas can be expanded. */
export const CanExpand = createContext(false);

const keyOf = (labId: string, opening: Opening | null): string => `${labId} ${JSON.stringify(opening)}`;

export function useOpenedCards(opening: Opening | null): readonly OpenedCard[] {
  const labId = useLab((state) => state.labId);
  return useExpandedByUser((chosen) => chosen[keyOf(labId, opening)]) ?? opening?.opened ?? NONE;
}

/** The group of a node, if its members are expanded and collapsed together. */
export function useExpandedGroupOf(id: string): string | undefined {
  const expanded = useOpenedCards(useShownView(({ shown }) => shown?.opening ?? null));
  const group = useLab(({ opened }) => opened?.nodes.find((node) => node.id === id)?.group);
  return group !== id && expanded.some((card) => card.id === group) ? group : undefined;
}

export function openedCards(opening: Opening | null): readonly OpenedCard[] {
  return useExpandedByUser.getState()[keyOf(useLab.getState().labId, opening)] ?? opening?.opened ?? NONE;
}

/**
 * Replaces all choices of the user by the opened cards of a slide, whose picture names its own.
 * @param cards those of the topology among chosen views
 */
export function showOpenedCards(labId: string, cards: readonly OpenedCard[] | undefined): void {
  useExpandedByUser.setState({ [keyOf(labId, null)]: cards }, true);
}

/** The expanded cards after the user toggles that of a node. A card that the lab lists keeps the lab's options. */
export function withCardToggled(
  expanded: readonly OpenedCard[],
  { id, group }: NodeDescription,
  labDefaults: readonly OpenedCard[],
): OpenedCard[] {
  const matches = (card: OpenedCard): boolean => card.id === id || card.id === group;
  if (expanded.some(matches)) return expanded.filter((card) => !matches(card));
  return [...expanded, labDefaults.find(matches) ?? { id }].slice(
    -Math.max(MAX_EXPANDED, labDefaults.length),
  );
}

/** Expands or collapses the card of a node, if its kind has a detail view. */
export function toggleCard(id: string): void {
  const { labId, opened } = useLab.getState();
  const { shown } = useShownView.getState();
  const node = opened?.nodes.find((one) => one.id === id && one.hasDetail);
  if (!node || !shown) return;
  const { opening } = shown;
  useExpandedByUser.setState({
    [keyOf(labId, opening)]: withCardToggled(openedCards(opening), node, opening?.opened ?? NONE),
  });
}

export function restoreExpandedCards(cards: Partial<Record<string, readonly OpenedCard[]>>): void {
  useExpandedByUser.setState(cards, true);
}
