/** Keyboard navigation: Enter on an element of the diagram moves the focus to its action bar, and Esc moves it back. */

const DIAGRAM_ELEMENT = 'main :is([data-id], [data-node])';
const ACTION_BAR = '[data-action-bar]';

/** The element on which Enter was last pressed. */
let lastElement: HTMLElement | SVGElement | null = null;

export function moveActionBarFocus({ type, key, target }: KeyboardEvent): void {
  if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
  if (key === 'Escape' && type === 'keydown' && target.closest(ACTION_BAR)) lastElement?.focus();
  if (key !== 'Enter' || !target.matches(DIAGRAM_ELEMENT)) return;
  if (type === 'keydown') lastElement = target;
  // Wait for keyup: a held key would repeat on the bar's first button and crash the node.
  else if (target === lastElement) document.querySelector<HTMLElement>(`${ACTION_BAR} button`)?.focus();
}
