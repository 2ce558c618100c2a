/** Menus: their code is loaded when the first of them is opened. */
import { cloneElement, useEffect, useState, type ButtonHTMLAttributes, type ReactElement } from 'react';
import type { MenuProps } from '../../../ui/menu';
import { importMenu, loadMenus, useMenuCode } from './menu-code';

/** A button with a menu. */
export function MenuButton({
  button,
  onClose,
  ...menu
}: Omit<MenuProps, 'trigger' | 'open' | 'onOpen'> & {
  button: ReactElement<ButtonHTMLAttributes<HTMLButtonElement>>;
  onClose?: () => void;
}) {
  const { Menu } = useMenuCode();
  const [open, setOpen] = useState(false);
  const toggle = (isOpen: boolean): void => {
    setOpen(isOpen);
    if (!isOpen) onClose?.();
  };
  if (Menu) return <Menu {...menu} trigger={button} open={open} onOpen={toggle} />;
  return cloneElement(button, {
    'aria-haspopup': 'menu',
    'aria-expanded': false,
    onPointerEnter: () => {
      importMenu().catch(() => undefined);
    },
    onClick: () => {
      setOpen(true);
      loadMenus();
    },
  });
}

/** A menu at a position of the screen. Another component opens it. */
export function MenuAt({ x, y, ...menu }: Omit<MenuProps, 'trigger'> & { x: number; y: number }) {
  const { Menu } = useMenuCode();
  const { open } = menu;
  useEffect(() => {
    if (open) loadMenus();
  }, [open]);
  const anchor = <span style={{ position: 'fixed', left: x, top: y }} aria-hidden="true" />;
  return Menu && <Menu {...menu} trigger={anchor} />;
}
