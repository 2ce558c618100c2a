/** Loads the menu component on demand, and holds it in a store that all menu buttons share. */
import type { ComponentType } from 'react';
import { create } from 'zustand';
import type { MenuProps } from '../../../ui/menu';
import { loadAndRun } from './on-demand';

export const useMenuCode = create<{ Menu: ComponentType<MenuProps> | null }>(() => ({ Menu: null }));

export const importMenu = () => import('../../../ui/menu');

/** Loads the code of menus. */
export function loadMenus(): void {
  const store = ({ Menu }: Awaited<ReturnType<typeof importMenu>>): void => {
    useMenuCode.setState({ Menu });
  };
  void loadAndRun('The menu', importMenu, store, 'The menu could not be shown.');
}
