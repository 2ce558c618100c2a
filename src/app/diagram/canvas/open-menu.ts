/** The state of the context menu. It is apart from `action-menu.tsx`, so that any view can open the menu. */
import { create } from 'zustand';
import { controller } from '../../state/run/controller';
import { select, type Selection } from '../../state/run/store';

interface MenuState {
  /** The element for which the menu is open; null while it is closed. */
  about: Selection | null;
  x: number;
  y: number;
}

export const useActionMenu = create<MenuState>(() => ({ about: null, x: 0, y: 0 }));

/** Opens the menu of an element at a screen position. For a message it also pauses the run. */
export function openActionMenu(about: Selection, x: number, y: number): void {
  if (about.kind === 'message') controller.pause();
  select(about);
  useActionMenu.setState({ about, x, y });
}
