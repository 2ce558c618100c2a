/** Cards that open and show their inside. */
import type { Page } from '@playwright/test';
import { barriers, clock, expect, goTo, node, openLab, press, test } from './support';

const detail = (page: Page, id: string) => page.locator(`[data-inside="${id}"]`);

test('a card opens by its mark, a double click and a key, and shows the same after rewinding', async ({
  page,
}) => {
  await openLab(page, 'retries');
  await goTo(page, 12);
  await expect(detail(page, 'clients')).toContainText('no retry');
  await expect(node(page, 'api')).toContainText(/In the queue: \d+/);
  const seen = await detail(page, 'clients').innerHTML();
  await goTo(page, 40);
  await expect.poll(() => detail(page, 'clients').innerHTML()).not.toBe(seen);
  await goTo(page, 12);
  await expect.poll(() => detail(page, 'clients').innerHTML()).toBe(seen);
  expect(await barriers(page)).toEqual([]);

  await node(page, 'api').getByRole('button', { name: 'Hide internals' }).click();
  await expect(detail(page, 'api')).toHaveCount(0);
  await expect(page.getByRole('toolbar', { name: 'api' })).toBeHidden();
  await node(page, 'api').dblclick();
  await expect(detail(page, 'api')).toContainText('1 worker');
  await press(page, 'o');
  await expect(detail(page, 'api')).toHaveCount(0);
});

test('a second click on the row of a request replays it, and Escape leads back @slow', async ({ page }) => {
  await openLab(page, 'retries');
  await goTo(page, 12);
  const row = detail(page, 'clients').locator('[data-request] path').first();
  await row.click({ position: { x: 3, y: 8 } });
  await expect(page.getByRole('toolbar', { name: 'clients' })).toBeVisible();
  await row.click({ position: { x: 3, y: 8 } });
  await expect(page.getByText('How was this request served?').first()).toBeVisible();
  await press(page, 'Escape');
  await clock(page).toBe(12);
});

test('a moving card is painted on a canvas, and a screen reader still gets its words @slow', async ({
  page,
}) => {
  await openLab(page, 'retries');
  await goTo(page, 12);
  await press(page, 'k');
  const pixels = () =>
    node(page, 'clients')
      .locator('canvas')
      .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  const first = await pixels();
  await expect.poll(pixels).not.toBe(first);
  await expect(node(page, 'api')).toContainText(/In the queue: \d+/);
  await press(page, 'k');
  await expect(node(page, 'clients').locator('canvas')).toHaveCount(0);
  await expect(detail(page, 'clients')).toContainText('no retry');
});
