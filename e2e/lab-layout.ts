/** Rules of layout for a lab that is open and paused. */
import type { Locator, Page } from '@playwright/test';
import { spoiltWords } from './spoilt-words';
import { barriers, expect, openTool, workbench } from './support';

/** The smallest window in which nothing scrolls. */
export const LAPTOP = { width: 1280, height: 590 };
/** A Full HD screen at 200 % zoom, and a small laptop. */
export const SMALL_WINDOWS = [{ width: 960, height: 470 }, LAPTOP];
export const LEAST_PICTURE = 346;

/**
 * What is wrong with the picture: too low, beyond the window, a card that is cut off, or words under 12 px.
 * @param isCrowded panels and views take its space, so it may be low, and may have scroll bars that lead to its cards
 */
export function pictureFlaws(page: Page, isCrowded = false): Promise<string[]> {
  return page.getByRole('main').evaluate(
    (main, [least, mayScroll]) => {
      const room = main.getBoundingClientRect();
      const found = room.height < least ? [`the picture has ${room.height} px`] : [];
      if (room.right > innerWidth + 1) found.push('the picture is wider than the window');
      const cards = [...main.querySelectorAll<HTMLElement>('.react-flow__node, [data-node]')];
      const scrollerOf = ({ parentElement: parent }: Element): Element | null =>
        !parent || parent === main
          ? null
          : getComputedStyle(parent).overflowY === 'auto'
            ? parent
            : scrollerOf(parent);
      for (const card of cards) {
        const { left, top, right, bottom } = card.getBoundingClientRect();
        const scroller = mayScroll ? scrollerOf(card) : null;
        const frame = (scroller ?? card.closest('[data-panel]'))?.getBoundingClientRect() ?? room;
        const edge = scroller
          ? new DOMRect(
              frame.x - scroller.scrollLeft,
              frame.y - scroller.scrollTop,
              scroller.scrollWidth,
              scroller.scrollHeight,
            )
          : frame;
        if (Math.max(edge.left - left, edge.top - top, right - edge.right, bottom - edge.bottom) > 1)
          found.push(`${card.dataset.id ?? ''} is cut off`);
      }
      for (const one of main.querySelectorAll(':not(.visually-hidden, .visually-hidden *)')) {
        const hasWords = [...one.childNodes].some(
          (child) => child instanceof Text && child.data.trim() !== '',
        );
        if (hasWords && one.checkVisibility() && parseFloat(getComputedStyle(one).fontSize) < 12)
          found.push(`"${one.textContent}" is under 12 px`);
      }
      return found;
    },
    [isCrowded ? 0 : LEAST_PICTURE, isCrowded] as const,
  );
}

/** The names of the elements that are not wholly in sight, or that a click near one of their edges would miss. */
export function outOfReach(elements: Locator): Promise<string[]> {
  return elements.evaluateAll((all) =>
    all.flatMap((one) => {
      const { left, top, right, bottom } = one.getBoundingClientRect();
      const [x, y] = [(left + right) / 2, (top + bottom) / 2];
      const points = [
        [x, y],
        [left + 2, y],
        [right - 2, y],
        [x, top + 2],
        [x, bottom - 2],
      ] as const;
      return points.every((point) => one.contains(document.elementFromPoint(point[0], point[1])))
        ? []
        : (one.ariaLabel ?? one.textContent);
    }),
  );
}

/** The faults, the transport, the default charts and the given controls are wholly in sight, and can be hit. */
export async function expectFitOnLaptop(page: Page, ...controls: Locator[]): Promise<void> {
  const shell = workbench(page);
  const charts = shell.charts.getByRole('figure');
  await page.setViewportSize(LAPTOP);
  for (const one of [shell.fault('Crash'), shell.play, shell.timeline, charts, ...controls])
    await expect(one.first()).toBeVisible();
  await expect
    .poll(() => outOfReach([charts, ...controls].reduce((all, one) => all.or(one), shell.fixedControls)))
    .toEqual([]);
  // Without its plot a chart is only numbers.
  await expect(charts.filter({ hasNot: page.getByRole('slider') })).toHaveCount(0);
  await expect(page.getByRole('main')).toBeInViewport({ ratio: 0.99 });
}

export async function expectFitInSmallWindows(page: Page): Promise<void> {
  for (const size of SMALL_WINDOWS) {
    await page.setViewportSize(size);
    await expect(async () => {
      expect([...(await pictureFlaws(page)), ...(await spoiltWords(page))]).toEqual([]);
    }, `${size.width} × ${size.height}`).toPass({ timeout: 30_000 });
    await expect(workbench(page).narration).toBeInViewport({ ratio: 0.99 });
    await expect(workbench(page).mainButton).toBeInViewport({ ratio: 0.99 });
  }
}

async function setTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  await page.evaluate((name) => (document.documentElement.dataset.theme = name), theme);
}

export async function expectAccessible(page: Page): Promise<void> {
  await openTool(page, 'Settings');
  await setTheme(page, 'dark');
  expect(await barriers(page)).toEqual([]);
  // Of a second theme only the colours are new.
  await setTheme(page, 'light');
  expect(await barriers(page, undefined, ['color-contrast'])).toEqual([]);
}

export async function expectFitOnPhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 375, height: 812 });
  const picture = page.locator('.react-flow__node, [data-node]').first();
  await expect(picture).toBeVisible();
  // Until the page has taken up its new width it may be wider for a moment.
  const overhang = (): Promise<number> =>
    page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  await expect.poll(overhang).toBe(0);
  await expect.poll(() => spoiltWords(page)).toEqual([]);
  await workbench(page).choose('Story');
  await expect(page.getByRole('dialog')).toContainText('The problem');
  await page.keyboard.press('Escape');
  await expect(picture).toBeVisible();
}
