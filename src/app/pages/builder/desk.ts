/** What all pieces of the builder share: the drawing, the way to change it, and what the user is doing. */
import { createContext, use } from 'react';
import { create } from 'zustand';
import type { Limits } from '../../../builder/limits';
import type { DrawnLink } from '../../../builder/links';
import type { Edit } from '../../../builder/settle';
import type { Scenario } from '../../../scenario/types';
import type { Layout } from './layout';

export interface Desk {
  scenario: Scenario;
  limits: Limits | undefined;
  isPhone: boolean;
  /** Settings cover something else, so they open only when they are asked for. */
  isTight: boolean;
  /** Why an edit would be refused, or null. */
  refusalOf: (edit: Edit) => string | null;
  /** Makes an edit. @returns why it was refused, or null */
  apply: (edit: Edit) => string | null;
  /** Takes another drawing as one step of undo, whatever the limits. */
  replace: (next: Scenario) => void;
}

export const DeskContext = createContext<Desk | null>(null);

export function useDesk(): Desk {
  const desk = use(DeskContext);
  if (!desk) throw new Error('This piece belongs inside the builder.');
  return desk;
}

interface Doing {
  /** Names of the selected cards. */
  cards: readonly string[];
  link: Pick<DrawnLink, 'from' | 'port' | 'to'> | null;
  /** The link that is being drawn. Without a port it began at its end. */
  linking: { card: string; port: string | null } | null;
  /** What the last edit has to tell. */
  told: { text: string; isRefusal: boolean } | null;
}

const IDLE: Doing = { cards: [], link: null, linking: null, told: null };

export const useDoing = create<Doing>(() => IDLE);

/** Ends what the user was doing. The message of an edit stays until the next edit; that of a rejected edit does not. */
export function turnTo(next: Partial<Doing>): void {
  useDoing.setState(({ told }) => ({ ...IDLE, told: told?.isRefusal ? null : told, ...next }));
}

export function select(...cards: string[]): void {
  turnTo({ cards });
}

export function clearDesk(): void {
  useDoing.setState(IDLE);
}

/** Makes an edit, or lets the narration say why not. */
export function attempt({ apply }: Desk, edit: Edit): boolean {
  const problem = apply(edit);
  if (problem !== null) useDoing.setState({ told: { text: problem, isRefusal: true } });
  return problem === null;
}

/** The picture on screen, for what is dragged over it. */
export const useShown = create<{ picture: { desk: Desk; layout: Layout; element: HTMLElement } | null }>(
  () => ({
    picture: null,
  }),
);

/** Calls `act` with the button of a card, once the card is drawn. */
export function atCard(name: string, act: (button: HTMLElement) => void): void {
  requestAnimationFrame(() => {
    const button = document.querySelector<HTMLElement>(`[data-card="${name}"] > button`);
    if (button) act(button);
  });
}
