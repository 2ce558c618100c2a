/** Loads the menu component on demand, and holds it in a store that all menu buttons share. */
import type { ComponentType } from 'react';
import { create } from 'zustand';
import type { MenuProps } from '../../../ui/menu';
import { withCode } from './on-demand';

export const useCode = create<{ Menu: ComponentType<MenuProps> | null }>(() => ({ Menu: null }));

export const load = () => import('../../../ui/menu');

/** Loads the code of menus. */
export function loadMenus(): void {
  const take = ({ Menu }: Awaited<ReturnType<typeof load>>): void => {
    useCode.setState({ Menu });
  };
  void withCode('The menu', load, take, 'The menu could not be shown.');
}
