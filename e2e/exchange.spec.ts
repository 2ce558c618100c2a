/** The view of HTTP messages: what a user edits is sent, and stays text. */
import { barriers, expect, openLab, openView, test } from './support';

test('a changed token is refused, and a typed request stays text', async ({ page }) => {
  await openLab(page, 'zero-trust');
  const view = await openView(page, 'HTTP console');
  const response = view.getByRole('status', { name: 'Response' });
  const send = view.getByRole('button', { name: 'Send', exact: true });
  await send.click();
  await expect(response).toContainText('HTTP/1.1 200 OK');

  const claims = view.getByRole('textbox', { name: 'Token claims' });
  await claims.fill((await claims.inputValue()).replace('ann', 'cleo'));
  await send.click();
  await expect(response).toContainText('The signature does not fit the token.');
  expect(await barriers(page)).toEqual([]);

  const request = view.getByRole('textbox', { name: 'Your request' });
  await request.fill('POST /posts\n\n<img src=x>');
  await send.click();
  await expect(response).toContainText('The request has no token.');
  await expect(view.locator('pre').last()).toContainText('<img src=x>');
  await expect(view.locator('img')).toHaveCount(0);

  await request.fill('hello');
  await send.click();
  await expect(page.getByText(/A request begins with one of GET/).first()).toBeVisible();
  await request.fill(`GET /${'a'.repeat(200)}`);
  await expect(send).toBeDisabled();
});
