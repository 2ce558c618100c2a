/** A write of the user's own to a deposed Raft leader. */
import { partitionLineFlaws } from './random-user/partition-line';
import { expect, openAt, test } from './support';

test('a write to a leader that is cut off from all clients stays marked until it is overwritten', async ({
  page,
}) => {
  await openAt(page, 'raft', 5, [3_000_000, 'isolate', 's5']);
  await page.locator('[data-selects="s5"]').first().click();
  await page.getByRole('button', { name: 'Write here' }).click();
  const narration = page.getByRole('region', { name: 'What happens' });
  const marked = page.locator('[data-log="s5"] [data-user="your write"]');
  await narration.getByRole('button', { name: 'Deliver it' }).click();
  await expect(marked).toBeVisible();
  await narration.getByRole('button', { name: 'Let time pass' }).click();
  await expect(narration.getByRole('figure', { name: 'Critical path' })).toBeVisible();
  await expect(narration).toContainText('in 1 of 5 logs (s5), and not committed');
  await narration.getByRole('button', { name: 'Heal the partition' }).click();
  await expect(narration).toContainText('All faults are healed');
  await narration.getByRole('button', { name: 'Play on' }).click();
  await expect(narration).toContainText(/Your write x=\d+ was overwritten/);
  await expect(marked).toHaveCount(0);
});

test('the line of a partition passes behind the card of a write @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'raft', 5, [3_000_000, 'partition', 's4,s5,c1 | s1,s2,s3,c2']);
  await page.locator('[data-selects="s5"]').first().click();
  await page.getByRole('button', { name: 'Write here' }).click();
  await expect(page.getByRole('button', { name: /^Next message/ })).toBeVisible();
  expect(await page.evaluate(partitionLineFlaws)).toEqual([]);

  // The check does find a line that is drawn in front.
  await page.locator('svg:has([data-partition-line])').evaluate(({ style }) => (style.zIndex = '9'));
  expect(await page.evaluate(partitionLineFlaws)).not.toEqual([]);
});
