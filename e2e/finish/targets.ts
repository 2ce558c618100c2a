/** Targets are 24 px, and 44 px on touch screens. */
import type { Page } from '@playwright/test';

/**
 * Measures where each control in sight reacts, along both axes through its centre. As in WCAG 2.5.8, links within a
 * sentence are exempt. So are the marks on the timeline, whose size is a time, and which the speed menu lists.
 */
export function smallTargets(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const least = matchMedia('(pointer: coarse)').matches ? 44 : 24;
    const controls = 'button, a[href], input, select, summary, [role="slider"], [role="button"]';
    const exempt = 'p *, [aria-label="Run over time"] > button';
    const all = document.querySelectorAll<HTMLElement>(`:is(${controls}):not(${exempt})`);
    const isAtScrollEdge = (element: Element | null, y: number): boolean => {
      if (!element) return false;
      const { position, overflowY, scrollPaddingBottom } = getComputedStyle(element);
      if (position === 'sticky') return false;
      if (overflowY !== 'auto' || element.scrollHeight <= element.clientHeight + 1)
        return isAtScrollEdge(element.parentElement, y);
      const { top, bottom } = element.getBoundingClientRect();
      return y - least < top || y + least > bottom - (parseFloat(scrollPaddingBottom) || 0);
    };
    return [...all].flatMap((control) => {
      const { left, top, width, height } = control.getBoundingClientRect();
      if (Math.min(width, height) >= least - 0.5) return [];
      const [x, y] = [left + width / 2, top + height / 2];
      const isHit = (dx: number, dy: number): boolean =>
        control.contains(document.elementFromPoint(x + dx, y + dy));
      if (!isHit(0, 0) || isAtScrollEdge(control, y)) return [];
      const reach = (dx: number, dy: number): number => {
        let steps = 0;
        while (steps < least && isHit(dx * (steps + 1), dy * (steps + 1))) steps++;
        return steps;
      };
      const wide = width >= least ? width : reach(-1, 0) + 1 + reach(1, 0);
      const high = height >= least ? height : reach(0, -1) + 1 + reach(0, 1);
      const name = control.ariaLabel ?? control.textContent.trim();
      return Math.min(wide, high) >= least ? [] : `"${name}" is ${Math.round(wide)} × ${Math.round(high)} px`;
    });
  });
}
