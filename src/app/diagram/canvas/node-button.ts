/** Makes an element of any view stand for a node, so that it can be broken like a card. */
import type { MouseEvent } from 'react';
import { selectElement } from './anchor';
import { menuPosition } from './hit';
import { openActionMenu } from './open-menu';

/** A click selects the node and shows its action bar at the element. A right-click also opens its menu. */
export function nodeButtonProps(id: string) {
  const onClick = (event: MouseEvent): void => {
    event.stopPropagation();
    selectElement(id, event.currentTarget, event);
  };
  return {
    'data-selects': id,
    onClick,
    onContextMenu: (event: MouseEvent): void => {
      const { x, y } = menuPosition(event);
      event.preventDefault();
      onClick(event);
      openActionMenu({ kind: 'node', id }, x, y);
    },
  };
}
