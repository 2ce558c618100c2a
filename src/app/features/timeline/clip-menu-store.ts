/** UI state of the context menu for clips (inputs on the timeline). */
import { create } from 'zustand';

interface ClipMenuState {
  open: boolean;
  /** The clip for which the menu is open, or was open last. */
  id: string;
  x: number;
  y: number;
}

export const useClipMenu = create<ClipMenuState>(() => ({ open: false, id: '', x: 0, y: 0 }));

/** Opens the menu of a clip at a position of the screen. */
export function openClipMenu(id: string, x: number, y: number): void {
  useClipMenu.setState({ open: true, id, x, y });
}
