/** A hook for buttons that represent a node outside the main diagram. */
import type { MouseEvent } from 'react';
import { usePreviewedTarget } from '../../diagram/canvas/previewed-target';
import { useIsPointed } from '../../state/pointed';
import { select, useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';

/** The props that make a button select the node, and highlight it whenever the node is highlighted. */
export function useNodeButton(id: string) {
  const isSelected = useLab(({ selection }) => selection?.kind === 'node' && selection.id === id);
  const isPointed = useIsPointed(id);
  const isLit = useWhy(({ lit }) => lit?.nodes.has(id) === true);
  const isAimed = usePreviewedTarget(({ target }) => target === id);
  return {
    'data-aimed': isAimed || undefined,
    'data-id': id,
    'data-node': id,
    'data-lit': isPointed || isLit || undefined,
    'aria-pressed': isSelected,
    onClick: (event: MouseEvent) => {
      event.stopPropagation();
      select({ kind: 'node', id });
    },
  };
}
