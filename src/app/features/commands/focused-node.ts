/** The node on which a key acts: the focused one, unless the user has selected another since. */
import { nodeOfCard } from '../../state/run/nodes';
import { useLab, type LabState } from '../../state/run/store';

const NODE = '.react-flow__node, [data-selects]';

/** The node element that last had the focus. A dialog that gives the focus back to it changes nothing. */
let lastFocused: Element | null = null;
let isSelectionNewer = false;

function onFocusIn({ target }: FocusEvent): void {
  const element = target instanceof Element ? target.closest(NODE) : null;
  if (!element || element === lastFocused) return;
  lastFocused = element;
  isSelectionNewer = false;
}

/** @returns a function that ends it */
export function trackFocusedNode(): () => void {
  window.addEventListener('focusin', onFocusIn);
  const unsubscribe = useLab.subscribe(({ selection }, before) => {
    if (selection !== before.selection) isSelectionNewer = true;
  });
  return () => {
    unsubscribe();
    window.removeEventListener('focusin', onFocusIn);
    lastFocused = null;
  };
}

/** The state as if the focused node were selected. */
export function withFocusedNode(state: LabState): LabState {
  if (isSelectionNewer && state.selection?.kind === 'node') return state;
  const element = document.activeElement?.closest(NODE);
  const ids =
    element?.getAttribute('data-selects') ??
    element?.querySelector('[data-draws]')?.getAttribute('data-draws');
  const id = nodeOfCard(state, ids?.split(' ') ?? []);
  return id === undefined ? state : { ...state, selection: { kind: 'node', id } };
}
