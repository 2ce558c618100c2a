/** *Compare all*: the table of a lab's variants. */
import { barriers, clock, command, expect, test } from './support';

test('the table of variants fits a low window, and a row opens its run as one undo step', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 590 });
  await page.goto('/#/rate-limiting');
  const menu = page.getByRole('group', { name: 'Main settings' }).getByRole('button').first();
  await menu.click();
  await page.getByRole('menuitem', { name: 'Compare all' }).click();
  const dialog = page.getByRole('dialog', { name: 'Compare all' });
  await expect(dialog.getByRole('status')).toContainText('Mean and range of 5 seeds', { timeout: 30_000 });
  await expect(dialog).toContainText(/The lesson’s fault: .*Measured from 11 s to 19 s/);
  await expect(dialog.getByRole('button', { name: 'Copy as Markdown' })).toBeInViewport({ ratio: 1 });
  expect(await barriers(page, '[role="dialog"]')).toEqual([]);
  await dialog.getByRole('button', { name: 'Leaky bucket' }).press('Enter');
  await expect(menu).toHaveText('Leaky bucket');
  await clock(page).toBeCloseTo(19, 1);
  const workers = page.workers().length;
  await command(page, 'compare all');
  await expect(dialog).toContainText(/Your faults: Spike.* at 11 s/);
  await page.keyboard.press('Escape');
  await expect.poll(() => page.workers().length).toBeLessThanOrEqual(workers);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(menu).toHaveText('No limit');
});
