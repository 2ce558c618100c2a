/** The view of a GraphQL query, and queries that a user types. */
import { barriers, expect, openLab, openView, test } from './support';

test('graphql-n-plus-one runs a typed query, and says why it refuses another', async ({ page }) => {
  await openLab(page, 'graphql-n-plus-one');
  const view = await openView(page, 'Query rounds');
  const editor = view.getByRole('textbox', { name: 'GraphQL query' });
  await expect(view).toContainText('One request of feed: 41 SQL queries');

  await editor.fill('{ me { drafts { title } } }');
  await editor.press('Enter');
  await expect(view).toContainText('Your query: 2 SQL queries');
  await expect(view.getByRole('list', { name: 'Response' })).toContainText('Secret plan of Ada');
  expect(await barriers(page)).toEqual([]);

  await editor.fill('{ users(first: "<b>x</b>") { id } }');
  await view.getByRole('button', { name: 'Run query' }).click();
  await expect(view).toContainText('Int cannot represent non-integer value: "<b>x</b>"');

  await editor.fill('x'.repeat(201));
  await expect(view.getByRole('alert')).toHaveText('A query has at most 200 characters, not 201.');

  await view.getByRole('button', { name: 'Close' }).click();
  await expect(view).toContainText('One request of feed');
});
