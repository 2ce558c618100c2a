/** Keys act where the focus is. */
import { expect, node, openAt, press, test } from './support';

test('X and O act on the focused node, unless another was selected since', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await node(page, 's2').focus();
  await press(page, 'x');
  await expect(node(page, 's2')).toContainText('crashed');
  await press(page, '3');
  await press(page, 'x');
  await expect(node(page, 's3')).toContainText('crashed');
  await node(page, 's1').focus();
  await press(page, 'x');
  for (const id of ['s1', 's2', 's3']) await expect(node(page, id)).toContainText('crashed');

  const toggle = node(page, 'lb').getByRole('button', { name: /internals/, includeHidden: true });
  const before = await toggle.getAttribute('aria-label');
  await node(page, 'lb').focus();
  await press(page, 'o');
  await expect(toggle).not.toHaveAttribute('aria-label', before ?? '');

  await openAt(page, 'raft', 2);
  await page.locator('[data-selects="s4"]').first().focus();
  await press(page, 'x');
  await expect(page.getByText('Crash s4').first()).toBeAttached();
});

test('a long dialog scrolls by key as soon as it opens', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'load-balancing', 2);
  await press(page, '?');
  const dialog = page.getByRole('dialog');
  const first = dialog.getByText('Single-key shortcuts');
  await expect(dialog.getByRole('button', { name: 'Close' })).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(first).not.toBeInViewport();
  await page.keyboard.press('End');
  await expect(dialog.getByText(/^Tab moves through/)).toBeInViewport();
  await page.keyboard.press('Home');
  await expect(first).toBeInViewport();
  await page.keyboard.press('Escape');

  await press(page, 'ControlOrMeta+k');
  await dialog.getByRole('combobox').fill('glossary');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('searchbox')).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(dialog.getByRole('term').first()).not.toBeInViewport();
});
