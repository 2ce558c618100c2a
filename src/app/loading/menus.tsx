/** Menus: their code is loaded when the first of them is opened. */
import {
  cloneElement,
  useEffect,
  useState,
  type ButtonHTMLAttributes,
  type ComponentType,
  type ReactElement,
} from 'react';
import { create } from 'zustand';
import type { MenuProps } from '../../ui/menu';
import { withCode } from './on-demand';

const useCode = create<{ Menu: ComponentType<MenuProps> | null }>(() => ({ Menu: null }));

const load = () => import('../../ui/menu');

/** Loads the code of menus. */
export function loadMenus(): void {
  const take = ({ Menu }: Awaited<ReturnType<typeof load>>): void => {
    useCode.setState({ Menu });
  };
  void withCode('The menu', load, take, 'The menu could not be shown.');
}

/** A button with a menu. */
export function MenuButton({
  button,
  ...menu
}: Omit<MenuProps, 'trigger' | 'open' | 'onOpen'> & {
  button: ReactElement<ButtonHTMLAttributes<HTMLButtonElement>>;
}) {
  const { Menu } = useCode();
  const [open, setOpen] = useState(false);
  if (Menu) return <Menu {...menu} trigger={button} open={open} onOpen={setOpen} />;
  return cloneElement(button, {
    'aria-haspopup': 'menu',
    'aria-expanded': false,
    onPointerEnter: () => {
      load().catch(() => undefined);
    },
    onClick: () => {
      setOpen(true);
      loadMenus();
    },
  });
}

/** A menu at a position of the screen. Another component opens it. */
export function MenuAt({ x, y, ...menu }: Omit<MenuProps, 'trigger'> & { x: number; y: number }) {
  const { Menu } = useCode();
  const { open } = menu;
  useEffect(() => {
    if (open) loadMenus();
  }, [open]);
  const place = <span style={{ position: 'fixed', left: x, top: y }} aria-hidden="true" />;
  return Menu && <Menu {...menu} trigger={place} />;
}
