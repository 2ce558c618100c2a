/** From the list of challenges to the table of a class. */
import type { Page } from '@playwright/test';
import { barriers, drop, expect, menu, node, test, workbench } from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name }).first();
const panel = (page: Page) => page.getByRole('complementary', { name: 'Challenge' });
const line = (page: Page) => page.getByRole('region', { name: 'What the drawing needs' });

async function copied(page: Page, name: string): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, name).click();
  await expect(button(page, 'Copied')).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test('a design fails, is watched, fixed, passed and handed in', async ({ page }) => {
  await page.goto('/#/challenges');
  await page.getByRole('link', { name: 'A hundred a second' }).click();
  await page.locator('[data-part="service"]').click();
  for (let link = 0; link < 2; link++) await button(page, 'Do it for me').click();
  await button(page, 'Check my design').click();
  await expect(panel(page)).toContainText('it failed in 2 of the first 2 rounds');
  await expect(line(page)).toContainText('api is saturated');
  await button(page, 'Hint').click();
  await expect(panel(page).getByText(/^Hint \d/)).toHaveCount(1);
  expect(await barriers(page)).toEqual([]);

  await button(page, 'Watch it go wrong').click();
  await expect(node(page, 'api')).toBeVisible();
  await page.reload();
  await expect(button(page, 'Back to the challenge')).toBeVisible();
  await menu(page, node(page, 'api'), 'Crash');
  await page.getByRole('link', { name: 'Faultline' }).first().click();
  const work = page.getByRole('region', { name: 'Your work' });
  await expect(work.getByRole('link')).toHaveText([/^Run A hundred/, /^Design A hundred/]);
  await work.getByRole('link', { name: /^Run/ }).click();
  await button(page, 'Back to the challenge').click();
  for (let more = 0; more < 2; more++) await button(page, 'One more of api').click();
  await button(page, 'Check my design').click();
  await expect(panel(page)).toContainText('The reference costs 310 €');
  await expect(line(page)).toContainText('Passed');

  await button(page, 'Hand in').click();
  await page.getByLabel('Your name').fill('Ada');
  const result = await copied(page, 'Copy as link');
  await page.goto('/#/challenges');
  await expect(page.getByText('Passed for 285 €')).toBeVisible();
  await page.getByRole('link', { name: 'table of a class' }).click();
  await page.getByRole('textbox', { name: 'Results' }).fill(result);
  await expect(page.getByRole('row', { name: 'Ada' })).toContainText('passed for 285 €');
});

test('a run becomes a challenge, as a file and as a link @slow', async ({ page }) => {
  await page.goto('/#/load-balancing');
  await expect(node(page, 'lb')).toBeVisible();
  await workbench(page).share('Make an assignment');
  await page.getByRole('button', { name: 'Challenge', exact: true }).click();
  await page.getByLabel('Title', { exact: true }).fill('Homework <b>');
  await expect(page.getByText('Your own system was checked. Passed')).toBeVisible();
  // All parts of this lab have values of their own, so all are given.
  await expect(page.getByText('they have nothing to do')).toBeVisible();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);
  await page.goto(await copied(page, 'Copy link'));
  await expect(panel(page)).toContainText('Homework <b>');
  await page.getByRole('link', { name: 'Design challenges' }).first().click();
  await expect(page.getByText('0 of 20 passed')).toBeVisible();
  await page.locator('input[type=file]').setInputFiles(await file.path());
  await expect(panel(page)).toContainText('Homework <b>');
});

test('a dropped scenario becomes the design, until it is undone @slow', async ({ page }) => {
  await page.goto('/#/challenges/hundred');
  await expect(panel(page)).toBeVisible();
  const nodes = [
    { id: 'clients', kind: 'traffic-source', params: { to: 'mine' } },
    { id: 'mine', kind: 'service' },
  ];
  await drop(page, JSON.stringify({ version: 1, title: 'Mine', nodes }));
  await expect(button(page, 'Link from clients to mine')).toBeVisible();
  await expect(panel(page)).toContainText('A hundred a second');
  await button(page, 'Undo').click();
  await expect(page.locator('[data-card="db"]')).toBeVisible();
  for (const [text, cause] of [
    ['graph LR\n a[API --> b', 'both its brackets, at line 2'],
    ['{ "faultline": "challenge", "title": "" }', 'must not be empty'],
  ]) {
    await drop(page, text);
    await expect(page.getByText(cause)).toBeVisible();
    await expect(page.locator('[data-card="db"]')).toBeVisible();
  }
});
