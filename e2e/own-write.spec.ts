/** A write of the user's own to a deposed Raft leader. */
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
