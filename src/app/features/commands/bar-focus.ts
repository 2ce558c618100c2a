/** Keyboard navigation: Enter on an element of the diagram moves the focus to its action bar, and Esc moves it back. */

const THING = 'main :is([data-id], [data-node])';
const BAR = '[data-action-bar]';

/** The element on which Enter was last pressed. */
let thing: HTMLElement | SVGElement | null = null;

export function leadFocus({ type, key, target }: KeyboardEvent): void {
  if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
  if (key === 'Escape' && type === 'keydown' && target.closest(BAR)) thing?.focus();
  if (key !== 'Enter' || !target.matches(THING)) return;
  if (type === 'keydown') thing = target;
  // Wait for keyup: a held key would repeat on the bar's first button and crash the node.
  else if (target === thing) document.querySelector<HTMLElement>(`${BAR} button`)?.focus();
}
