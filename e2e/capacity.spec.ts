/** The capacity page, with the paper of the social feed. */
import { expect, openLab, openView, test } from './support';

test('the paper follows a typed number, and text that is no number gets a sentence', async ({ page }) => {
  await openLab(page, 'social-feed');
  const paper = await openView(page, 'Capacity');
  const writes = paper.getByRole('listitem').filter({ has: page.getByLabel('Feed writes/s') });
  await expect(writes.getByRole('textbox')).toHaveValue('86,806');
  await expect(writes).toContainText('× 500');

  const followers = paper.getByLabel('Followers per author');
  await followers.fill('150');
  await expect(writes.getByRole('textbox')).toHaveValue('173,611');
  await expect(writes).toContainText('% less');

  await followers.fill('many');
  await expect(paper.getByRole('alert')).toHaveText('Type a number above 0, such as 2.5, 1,000 or 50M.');
  await paper.getByRole('button', { name: 'Reset numbers' }).click();
  await expect(followers).toHaveValue('75');
});
