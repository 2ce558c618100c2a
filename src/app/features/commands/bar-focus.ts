/** Enter on a thing in the picture takes the focus to its action bar, and Esc brings it back. */

const THING = 'main :is([data-id], [data-node])';
const BAR = '[data-action-bar]';

/** The thing on which Enter was pressed last. */
let thing: HTMLElement | SVGElement | null = null;

export function leadFocus({ type, key, target }: KeyboardEvent): void {
  if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
  if (key === 'Escape' && type === 'keydown' && target.closest(BAR)) thing?.focus();
  if (key !== 'Enter' || !target.matches(THING)) return;
  if (type === 'keydown') thing = target;
  // Not before the key is released: held down, it would go on to crash the node.
  else if (target === thing) document.querySelector<HTMLElement>(`${BAR} button`)?.focus();
}
