/** All work goes into one file, and from there into an empty browser. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { driverOf } from './engines/driver';
import { STORAGE_JOURNEYS } from './engines/storage';
import { Tab } from './engines/tab';
import { drop, expect, test } from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const title = (page: Page) => page.getByRole('heading', { level: 1 }).getByRole('button');
const editor = (page: Page) => page.locator('.cm-content');

/** A browser that promises to keep the data as soon as the page asks. */
const PROMISING = `{
  let isAsked = false;
  navigator.storage.persisted = async () => isAsked;
  navigator.storage.persist = async () => (isAsked = true);
}`;
/** Chromium decides by how much a site was used, so the test decides in its place. */
const REFUSING = 'navigator.storage.persisted = navigator.storage.persist = async () => false;';

test('saved work comes back in an empty browser, also into an open editor', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL });
  await page.addInitScript(REFUSING);
  await page.goto('/#/build');
  await button(page, 'Shop with payments').click();
  await title(page).click();
  await page.getByRole('menuitem', { name: 'Add to your systems' }).click();
  await page.goto('/#/code/echo');
  await editor(page).fill('// my own code');
  await page.goto('/#/challenges');
  await expect(page.getByText('This browser may delete your work')).toBeVisible();
  const saving = page.waitForEvent('download');
  await button(page, 'Save all work').click();
  const saved = readFileSync(await (await saving).path(), 'utf8');
  await page.close();

  const empty = await browser.newPage({ baseURL });
  await empty.addInitScript(PROMISING);
  await empty.goto('/#/code/echo');
  await expect(editor(empty)).toBeVisible();
  await drop(empty, saved.slice(0, -9));
  await expect(empty.getByRole('alert')).toContainText('mine.json was not opened: it is not JSON');
  expect(await empty.evaluate('navigator.storage.persisted()')).toBe(false);
  await drop(empty, saved);
  await expect(empty.getByText('Restored 1 system and 1 exercise.')).toBeVisible();
  await expect(editor(empty)).toHaveText('// my own code');
  await empty.goto('/#/code');
  await expect(empty.getByText('Your work stays in this browser.')).toBeVisible();
  await empty.goto('/#/build');
  await expect(title(empty)).toHaveText('Shop with payments');
  await empty.close();
});

for (const [name, journey] of Object.entries(STORAGE_JOURNEYS))
  test(name, ({ page, baseURL }) => journey(new Tab(driverOf(page), baseURL ?? '')));
