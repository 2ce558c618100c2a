/** What users do with an armed Crash or Partition tool. */
import type { Locator, Page } from '@playwright/test';
import { workbench } from './workbench';

export const TARGETS = '[data-armed="targets"] button';

type Point = Record<'x' | 'y', number>;

export function toolHint(page: Page): Locator {
  return page.getByRole('group', { name: 'Armed fault' });
}

export function cutOffButton(page: Page): Locator {
  return toolHint(page).getByRole('button', { name: /^Cut off/ });
}

/** A node's target in the first view that draws it. */
export function target(page: Page, name: string): Locator {
  return page
    .getByRole('group', { name: 'Nodes to choose' })
    .getByRole('button', { name, exact: true })
    .first();
}

export async function armFault(
  page: Page,
  tool: 'Crash' | 'Partition',
  by: 'click' | 'tap' | 'keyboard' = 'click',
): Promise<void> {
  const button = workbench(page).fault(tool);
  await (by === 'keyboard' ? button.press('Enter') : button[by]());
  await toolHint(page).waitFor();
}

/** Draws a short line that has one point on each side. */
export async function drawBetween(page: Page, a: Point, b: Point): Promise<void> {
  const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
  const factor = 60 / Math.hypot(b.x - a.x, b.y - a.y);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - (b.y - a.y) * factor, y + (b.x - a.x) * factor, { steps: 2 });
  await page.mouse.up();
  await page.mouse.move(0, 0);
}
