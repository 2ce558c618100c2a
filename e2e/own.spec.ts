/** An own system is a lab of its own: it is kept, and it travels as a link. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { command, drop, expect, goTo, menu, node, openAt, test, workbench } from './support';

const manual = readFileSync(new URL('../docs/reference/system-files.md', import.meta.url), 'utf8');
const shop = /```json\n(.*?)```/s.exec(manual)?.[1] ?? '';

const title = (page: Page) => page.getByRole('heading', { level: 1 }).getByRole('button');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const hashOf = (page: Page) => page.evaluate<string | undefined>('faultline.run().then((run) => run?.hash)');

async function choose(page: Page, name: string): Promise<void> {
  await title(page).click();
  await page.getByRole('menuitem', { name: new RegExp(`^${name}`) }).click();
}

async function rename(page: Page, name: string): Promise<void> {
  await choose(page, 'Rename');
  await page.getByRole('textbox', { name: 'Title' }).fill(name);
  await button(page, 'Rename').click();
}

test('a dropped file gets its own page, says why requests fail, and travels as a link', async ({ page }) => {
  await openAt(page, 'raft', 1);
  await drop(page, shop.replace('workers', 'threads').replace('"kind": "cache"', '"kind": "redis"'));
  await expect(page.getByRole('alert')).toContainText(/mean workers\?.*mean cache\?/s);
  await drop(page, shop.replace('"failover-witness", "params": { "replicas": "pg" }', '"failover-witness"'));
  await expect(page).toHaveTitle('My shop · Faultline');
  await expect(workbench(page).narration).toContainText('pg has no primary');
  await button(page, 'Pause').click();
  const link = await workbench(page).copyLink();
  const hash = await hashOf(page);
  expect((await workbench(page).save('Save data', 'Recording')).suggestedFilename()).toMatch(/^my-shop-/);
  await page.goto('about:blank');
  await page.goto(link);
  await expect.poll(() => hashOf(page)).toBe(hash);
  await expect(page.getByRole('figure', { name: 'Hit ratio' })).toContainText(/\d+ %/);
  await page.goto('about:blank');
  await page.goto(link.replace('#/build', '#/build/embed'));
  await expect(node(page, 'lb')).toBeVisible();
});

test('looking at an example or an old run saves no system, and typed text outlasts Esc and a reload', async ({
  page,
}) => {
  const systems = () =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('.system.')));
  const openMaker = async (): Promise<void> => {
    await workbench(page).share('Make an assignment');
    await button(page, 'Challenge').click();
  };
  await page.goto('/#/build');
  await button(page, 'Shop with payments').click();
  await page.reload();
  await expect(title(page)).toHaveText('Shop with payments');
  expect(await systems()).toEqual([]);

  await button(page, 'Run').click();
  await menu(page, page.locator('.react-flow__node').nth(1), 'Crash');
  await openMaker();
  await page.getByRole('textbox', { name: 'Task' }).fill('Survive the crash.');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(button(page, 'Edit')).toBeVisible();
  await expect(page.locator('.react-flow__node').first()).toBeVisible();
  await openMaker();
  await expect(page.getByRole('textbox', { name: 'Task' })).toHaveValue('Survive the crash.');
  await page.keyboard.press('Escape');

  await button(page, 'Edit').click();
  await rename(page, 'Newer shop');
  await page.goto('/#/');
  await page.getByRole('link', { name: /^Run Shop with payments/ }).click();
  await expect(title(page)).toHaveText('Shop with payments');
  expect(await systems()).toHaveLength(1);
  await page.goto('/#/');
  await page
    .getByRole('link', { name: /Build a system/ })
    .first()
    .click();
  await expect(title(page)).toHaveText('Newer shop');
});

test('two tabs that change one system keep both versions, and a deleted one comes back @slow', async ({
  page,
}) => {
  await page.goto('/#/build');
  await button(page, 'Shop with payments').click();
  await choose(page, 'Add to your systems');
  const other = await page.context().newPage();
  await other.goto('/#/build');
  await rename(other, 'Theirs');
  await other.close();
  await rename(page, 'Mine');
  await choose(page, 'Delete');
  await expect(title(page)).toHaveText('Theirs');
  await button(page, 'Bring it back').click();
  await page.reload();
  await title(page).click();
  await expect(page.getByRole('menuitemradio')).toHaveText([/^Mine/, /^Theirs/]);
});

test('the link to a copy of a lab gives the run of that lab @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 3);
  const hash = await hashOf(page);
  await command(page, 'edit a copy');
  await expect(title(page)).toHaveText('Copy of Load balancing');
  await button(page, 'Share').click();
  await page.goto(await page.getByRole('textbox', { name: 'Link to this system' }).inputValue());
  await button(page, 'Pause').click();
  await goTo(page, 3);
  await expect.poll(() => hashOf(page)).toBe(hash);
});
