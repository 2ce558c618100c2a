/** A hook for buttons that represent a node outside the main diagram. */
import { useStyledNodeButton } from '../../diagram/canvas/node-button';
import { usePreviewedTarget } from '../../diagram/canvas/previewed-target';
import { useIsHighlighted } from '../../state/hovered-link';
import { useWhy } from '../../state/why/store';

/** The props that make a button select the node, and highlight it whenever the node is highlighted. */
export function useNodeButton(id: string) {
  const isPointed = useIsHighlighted(id);
  const isInCausalChain = useWhy(({ lit }) => lit?.nodes.has(id) === true);
  const isPreviewedTarget = usePreviewedTarget(({ target }) => target === id);
  return {
    'data-aimed': isPreviewedTarget || undefined,
    'data-id': id,
    'data-node': id,
    'data-lit': isPointed || isInCausalChain || undefined,
    ...useStyledNodeButton(id),
  };
}
