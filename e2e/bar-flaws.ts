/** Measures the action bar of the selected node or link. */

/** Each way in which a node or a link is drawn. */
export const DRAWN = ['.react-flow__node', '[data-member]', '[data-link]', '[data-selects]'];

/**
 * Runs in the page. The browser calls a button visible even when something lies over it, or an edge cuts it off.
 * @param clicked what the bar must be beside; without it the bar may be anywhere, or closed
 */
export function flawsBeside(clicked: Element | null): string[] {
  const whole = document.querySelector('[data-selection-bar], [data-action-bar]');
  if (!whole) return clicked ? ['there is no bar'] : [];
  // The bar gives way to its own menu, which has the same actions.
  if (getComputedStyle(whole).opacity === '0' && document.querySelector('[role="menu"]')) return [];
  const flaws = [...whole.querySelectorAll<HTMLElement>('button, b')].flatMap((part) => {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    // A menu that the user has opened is meant to lie over the page.
    const isHit = (x: number): boolean =>
      part.contains(
        document
          .elementsFromPoint(x, (top + bottom) / 2)
          .find(
            (one) => !one.closest('[role="menu"], [data-radix-popper-content-wrapper]:has(> [role="menu"])'),
          ) ?? null,
      );
    const isWhole = [left + 3, right - 3].every(isHit) && part.scrollWidth <= part.clientWidth + 1;
    return isWhole ? [] : `${part.ariaLabel ?? part.innerText} is covered or clipped`;
  });
  // A click on a link can hit a message, whose bar is in a popover with a line to it.
  if (!clicked || !whole.matches('[data-selection-bar]')) return flaws;
  // A small group gives way to the cards of its members.
  const drawn = clicked.isConnected ? clicked : document.querySelector('.react-flow__node.selected');
  if (!drawn) return [...flaws, 'it is no longer drawn'];
  const [a, b] = [whole.getBoundingClientRect(), drawn.getBoundingClientRect()];
  const gap = Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
  return gap > 24 ? [...flaws, `the bar is ${gap} px away`] : flaws;
}
