/** The view of a vote. */
import { expect, openReleased, openView, test } from './support';

test('live-voting: a tally is crashed from its row, and the display names its partition', async ({
  page,
}) => {
  await openReleased(page, 'live-voting');
  const view = await openView(page, 'Tally');
  await expect(view).toContainText('still counting');
  await view.getByRole('button', { name: 'tally1' }).click();
  await page.getByRole('button', { name: 'Crash' }).first().click();
  await expect(view.getByRole('row', { name: 'p1' })).toContainText('tally1 crashed');
  await expect(view).toContainText('no news of p1');
});
