/** The plane of follows in the social feed. */
import { expect, openLab, openView, test } from './support';

test('the follow plane shows that push takes the costlier way for some follows', async ({ page }) => {
  await openLab(page, 'social-feed');
  const plane = await openView(page, 'Push or pull');
  await expect(plane).toContainText(/In use: push\. [1-9]\d* of \d+ sample follows/);
  await expect(plane.locator('circle').first()).toBeVisible();
});
