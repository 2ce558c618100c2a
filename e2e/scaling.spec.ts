/** The buttons + and − of a group, and their commands. */
import { expect, node, openReleased, press, test } from './support';

test('+ and − change a pool while it runs, keep its fault, and can be undone', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 590 });
  await openReleased(page, 'load-balancing');
  await page.getByRole('button', { name: 'Crash s2' }).click();
  const size = page.getByRole('group', { name: 'Size of servers' });
  await expect(size).toHaveText('4 servers');
  const place = await size.boundingBox();
  await size.getByRole('button', { name: 'Add server' }).click();
  await expect(node(page, 's5')).toBeVisible();
  await expect(size).toHaveText('5 servers');
  await expect(node(page, 's5')).toContainText('workers are busy');
  expect(await size.boundingBox()).toEqual(place);

  await press(page, 'Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('remove server');
  await page.keyboard.press('Enter');
  await expect(node(page, 's5')).toBeHidden();
  await expect(node(page, 's2')).toContainText('crashed');

  await press(page, 'Control+z');
  await expect(node(page, 's5')).toBeVisible();
});
