/** State that the builder's components share: the scenario, the way to edit it, and the user's selection. */
import { createContext, use } from 'react';
import { create } from 'zustand';
import type { Limits } from '../../../builder/limits';
import type { DrawnLink } from '../../../builder/links';
import type { Edit } from '../../../builder/settle';
import type { Scenario } from '../../../scenario/system/types';
import type { Layout } from './layout';

export interface BuilderApi {
  scenario: Scenario;
  limits: Limits | undefined;
  isPhone: boolean;
  /** There is no free space for the settings panel, so adding a card does not open it. */
  isCramped: boolean;
  /** Why an edit would be rejected, or null. */
  rejectionOf: (edit: Edit) => string | null;
  /**
   * Applies an edit.
   * @returns why it was rejected, or null
   */
  apply: (edit: Edit) => string | null;
  /** Replaces the whole scenario as one undo step, without checking the limits. */
  replace: (next: Scenario) => void;
}

export const BuilderContext = createContext<BuilderApi | null>(null);

export function useBuilder(): BuilderApi {
  const builder = use(BuilderContext);
  if (!builder) throw new Error('useBuilder must be called inside the Builder.');
  return builder;
}

interface Interaction {
  /** Names of the selected cards. */
  cards: readonly string[];
  /** The selected link. */
  link: Pick<DrawnLink, 'from' | 'port' | 'to'> | null;
  /** The link that is being drawn, and the card at which it began. `port` is null if it began at that card's inlet. */
  linking: { card: string; port: string | null } | null;
  /** The message of the last edit, or the reason why it was rejected. */
  message: { text: string; isRejection: boolean } | null;
}

const NO_INTERACTION: Interaction = { cards: [], link: null, linking: null, message: null };

export const useInteraction = create<Interaction>(() => NO_INTERACTION);

/** Resets the selection to `next`. The message of an applied edit stays until the next edit; a rejection is cleared. */
export function resetInteraction(next: Partial<Interaction>): void {
  useInteraction.setState(({ message: lastMessage }) => ({
    ...NO_INTERACTION,
    message: lastMessage?.isRejection ? null : lastMessage,
    ...next,
  }));
}

export function select(...cards: string[]): void {
  resetInteraction({ cards });
}

export function clearInteraction(): void {
  useInteraction.setState(NO_INTERACTION);
}

/**
 * Applies an edit, or shows in the status line why it was rejected.
 * @returns whether it was applied
 */
export function tryEdit({ apply }: BuilderApi, edit: Edit): boolean {
  const rejection = apply(edit);
  if (rejection !== null) useInteraction.setState({ message: { text: rejection, isRejection: true } });
  return rejection === null;
}

/** The mounted canvas, for drag handlers that run outside of React. */
export const useMountedCanvas = create<{
  mounted: { builder: BuilderApi; layout: Layout; element: HTMLElement } | null;
}>(() => ({
  mounted: null,
}));

/** Calls `callback` with the button of a card, once the card is rendered. */
export function withCardButton(name: string, callback: (button: HTMLElement) => void): void {
  requestAnimationFrame(() => {
    const button = document.querySelector<HTMLElement>(`[data-card="${name}"] > button`);
    if (button) callback(button);
  });
}
