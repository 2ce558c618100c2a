import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  barriers,
  command,
  expect,
  goTo,
  node,
  openFile,
  openLab,
  openReleased,
  press,
  test,
} from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const cardOf = (page: Page) => page.getByRole('region', { name: 'Guide' });

async function copied(page: Page, name: string): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, name).click();
  await expect(button(page, name)).toBeHidden();
  return page.evaluate(() => navigator.clipboard.readText());
}

test('a newcomer is shown a lab, goes astray and comes back', async ({ page }) => {
  const card = cardOf(page);
  await openLab(page, 'load-balancing');
  await button(page, 'Tour').click();
  await expect(card).toContainText('1 of');
  await expect(page).toHaveURL(/guide\/tour$/);
  await press(page, 's');
  await button(page, 'Back to the guide').click();
  await expect(card).toContainText('1 of');
  await node(page, 's2').click();
  await page.keyboard.press('x');
  await expect(card).toContainText('Done: Crash s2');
  await page.keyboard.press('PageDown');
  await expect(card).toContainText('2 of');
  expect(await barriers(page, '[aria-label="Guide"]')).toEqual([]);
  await command(page, 'Start over');
  await expect(card).toContainText('1 of');
  await button(page, 'Leave the guide').click();
  await expect(page).toHaveURL(/load-balancing$/);
});

test('a teacher sends a task, and gets the result back @slow', async ({ page }) => {
  const card = cardOf(page);
  await openReleased(page, 'load-balancing');
  await button(page, 'Crash s2').click();
  await goTo(page, 30);
  await command(page, 'Make an assignment');
  await button(page, 'Guide').click();
  await page.getByLabel('Make “Crash s2” a task').check();
  await page.getByLabel('Caption').fill('<b>Four</b> servers.');
  await page.getByLabel('Prediction at slide 1').selectOption({ label: 'Will any request fail?' });
  await expect(page.getByRole('region', { name: 'Your assignment' })).toContainText('by the next slide: Yes');
  expect(await barriers(page, '[aria-label="Your assignment"]')).toEqual([]);
  const saving = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  const file = readFileSync(await (await saving).path());
  const link = await copied(page, 'Copy link');

  await openLab(page, 'retries');
  await openFile(page, 'mine.guide.json', file);
  await expect(card).toContainText('<b>Four</b> servers.');
  await expect(page).toHaveURL(link);
  await page.reload();
  await button(page, 'No').click();
  await button(page, 'After your guess: Crash s2').click();
  await button(page, 'Skip ahead').click();
  await expect(card).toContainText('You guessed “No”. The run shows “Yes”.');
  await button(page, 'Your result').click();
  await page.getByLabel('Your name').fill('Ann');
  await expect(button(page, 'Copy as link')).toBeEnabled();
  const result = await copied(page, 'Copy as link');
  await page.goto('about:blank');
  await page.goto(result);
  await expect(page.getByRole('dialog')).toContainText('0 of 1 prediction right, 1 of 1 task done');
  expect(await copied(page, 'Copy as text')).toContain('You guessed “No”. The run shows “Yes”.');
});
