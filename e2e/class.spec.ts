import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { seal } from '../src/scenario/formats/seal';
import { barriers, choose, command, drop, expect, test } from './support';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function copied(page: Page, name: string): Promise<string> {
  await button(page, name).click();
  await expect(button(page, name)).toBeHidden();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function saved(page: Page, name: string): Promise<[name: string, content: string]> {
  const saving = page.waitForEvent('download');
  await button(page, name).click();
  const file = await saving;
  return [file.suggestedFilename(), readFileSync(await file.path(), 'utf8')];
}

test('a teacher sets a goal, a student meets it, and the table has the result', async ({ page }) => {
  test.slow();
  const card = page.getByRole('region', { name: 'Guide' });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/#/');
  await page.getByRole('link', { name: /Teach a class/ }).click();
  await button(page, 'Set a task in this lab').click();
  await button(page, 'Goal').click();
  await expect(page.getByRole('region', { name: 'Your assignment' })).toContainText('the goal can be met.');
  await page.getByLabel('Title').fill('Homework 3');
  await button(page, /^1\. At /).click();
  await page.getByLabel('Prediction at slide 1').selectOption({ label: 'What will lb think of s3?' });
  expect(await barriers(page, '[aria-label="Your assignment"]')).toEqual([]);

  // A reload would return to the run itself. A new visit has only the draft.
  await page.goto('about:blank');
  await page.goto('/#/load-balancing');
  await expect(page.locator('[data-id="s3"]').first()).toBeVisible();
  await command(page, 'Make an assignment');
  await button(page, 'Go on with your draft “Homework 3”').click();
  const [name, guide] = await saved(page, 'Save as a file');
  expect(name).toBe('homework-3.guide.json');

  await page.goto('/#/');
  // Files are taken once the running system is there.
  await expect(page.locator('.react-flow__node').first()).toBeVisible();
  await drop(page, guide);
  await card.getByRole('button', { name: 'Healthy', exact: true }).click();
  await button(page, 'Skip ahead').click();
  await expect(card).toContainText('2 of 2');
  await page.reload();
  await expect(card).toContainText('You were right: “Healthy”.');
  await expect(card).toContainText(
    /Goal: No request may fail[^]*half of the successful requests must remain/,
  );
  await button(page, 'Change settings…').click();
  await expect(page.locator('[data-knob="clients.ratePerSec"]')).toHaveCount(0);
  await choose(page, 'Load-balancing policy', 'random');
  await button(page, 'Try it').click();
  await expect(card).toContainText('Goal missed');
  await page.getByRole('button', { name: /^Policy/ }).click();
  await page.getByRole('menuitemradio', { name: /^Least connections/ }).click();
  await expect(card).toContainText('Goal met: 0 requests failed.');
  await button(page, 'Your result').click();
  await expect(page.getByRole('dialog')).toContainText(
    /Settings: Load-balancing policy \(lb\): “least connections”/i,
  );
  await page.getByLabel('Your name').fill('=Zoë');
  const result = await copied(page, 'Copy as text');

  await page.goto('/#/class');
  await page.getByLabel('Results', { exact: true }).fill(result);
  await page.reload();
  await expect(page.getByRole('row', { name: /=Zoë/ })).toContainText(/2 of 2.*\(lb\): “least connections”/i);
  await expect(page.getByRole('region', { name: 'Not read' })).toBeHidden();
  expect(await barriers(page)).toEqual([]);
  expect((await saved(page, 'Save as CSV'))[1]).toContain(`"'=Zoë"`);
  await page.goto(`/${(await page.getByRole('link', { name: '=Zoë' }).getAttribute('href')) ?? ''}`);
  await expect(page.getByRole('dialog')).toContainText('1 of 1 prediction right, 1 of 1 goal met');
});

test('a result with other questions than the tour is judged by them, and says so', async ({ page }) => {
  const answers = [true, false].map((up) => ({ text: up ? 'Yes' : 'No', when: [{ node: 's2', up }] }));
  const stops = [{ atSec: 1, question: { asks: 'Is s2 up?', answers } }, { atSec: 2 }];
  const q = { lab: 'load-balancing', id: 'tour', engine: 4, revision: '00000000', title: 'Tour', stops };
  const code = await seal(3, { g: '', n: 'Eve', t: 1e9, a: '2n0n', k: [], v: [[0, true]], q });
  const link = `/#/load-balancing/guide/tour/r/${code}`;
  await page.goto(link);
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('0 of 1 prediction right');
  await expect(dialog).toContainText('another version of this guide: “Is s2 up?” is added');
  await expect(dialog).toContainText('The result claims another verdict.');

  await page.goto('/#/class');
  await page.getByLabel('Results', { exact: true }).fill(link);
  await expect(page.getByRole('region', { name: /other version/ })).toContainText('“Is s2 up?” is added');
  await expect(page.getByRole('row', { name: /Eve/ })).toContainText('No (the result claims a point)');
});
