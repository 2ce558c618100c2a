/** The manual, on a site in a folder below the root of its host. */
import { test } from './site-in-folder';
import { barriers, command, expect, isAlive } from './support';

test('the manual opens a variant, takes the theme of the playground, and fits a phone', async ({
  page,
  site,
}) => {
  const errors: string[] = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(error.message));
  const navigation = page.getByRole('navigation', { name: 'Manual' });
  await page.goto(`${site}docs/reference/library/`);
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
  expect(await barriers(page)).toEqual([]);
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('patterns from a to z\n');
  await page.getByRole('link', { name: 'Leaky bucket', exact: true }).click();
  await expect(page).toHaveURL(`${site}#/rate-limiting/variant/leaky-bucket`);
  await isAlive(page);
  await command(page, 'dark theme');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');

  await page.goto(`${site}docs/reference/library/`);
  await page.setViewportSize({ width: 320, height: 664 });
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  const current = navigation.getByRole('link', { name: 'Library', exact: true });
  await expect(current).toBeHidden();
  await navigation.getByText('Contents', { exact: true }).click();
  await expect(current).toHaveAttribute('aria-current', 'page');
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('link', { name: 'Next Node API' }).click();
  await expect(page).toHaveURL(`${site}docs/reference/node-api/`);
  for (const path of ['reference/library', 'reference/raft', 'tutorials/raft-election']) {
    await page.goto(`${site}docs/${path}/`);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), path).toBe(320);
  }
  expect(errors).toEqual([]);
});
