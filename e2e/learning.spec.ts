/** The map, its search, the progress that the browser keeps, and the interview. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { barriers, drop, expect, labs, openLab, openLabs, test } from './support';

const map = (page: Page) => page.getByRole('navigation', { name: 'All labs' });
const lab = (page: Page, id: string) => map(page).locator(`li a[href="#/${id}"]`);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const told = (page: Page, words: string) => page.getByRole('status').filter({ hasText: words });

test('a search dims the map, opens a folded route, and Enter opens the best lab @quick', async ({ page }) => {
  await page.goto('/#/');
  const field = page.getByRole('searchbox');
  await expect(lab(page, 'zab')).toBeHidden();
  await field.fill('zookeper');
  await expect(told(page, 'Results for')).toContainText('Enter opens Zab');
  await expect(lab(page, 'zab')).toContainText('matches the search');
  await expect(lab(page, 'retries').locator('svg')).toHaveCSS('opacity', '0.2');
  expect(await barriers(page)).toEqual([]);
  await field.fill('no such thing');
  await expect(told(page, 'Nothing matches')).toBeVisible();
  await page.setViewportSize({ width: 375, height: 812 });
  await field.fill('my customers were charged twice');
  await expect(page.getByRole('list', { name: 'Best matches' }).getByRole('link').first()).toBeInViewport({
    ratio: 1,
  });
  await field.press('Enter');
  await expect(page).toHaveTitle(/^Idempotency/);
  await page.setViewportSize({ width: 1280, height: 720 });
  const menu = (await openLabs(page)).getByRole('searchbox');
  await menu.fill('429');
  await menu.press('Enter');
  await expect(page).toHaveTitle(/^Rate limiting/);
});

test('the third step ticks a lab in every tab, and a file brings it back after a reset', async ({ page }) => {
  const other = await page.context().newPage();
  await other.goto('/#/');
  await other.getByRole('searchbox').fill('retries');
  await expect(other.getByRole('link', { name: 'Start: Load balancing' })).toBeVisible();
  await openLab(page, 'retries');
  await expect(other.getByRole('link', { name: 'Go on: Retries' })).toBeVisible();
  await page.getByRole('button', { name: /^Step 3/ }).click();
  await expect(lab(other, 'retries')).toContainText('done');
  await other.close();

  await page.goto('/#/');
  await page.getByRole('searchbox').fill('retries');
  await expect(page.getByRole('link', { name: 'Go on: Load balancing' })).toBeVisible();
  const saving = page.waitForEvent('download');
  await button(page, 'Save all work').click();
  const saved = readFileSync(await (await saving).path(), 'utf8');
  await button(page, 'Reset progress…').click();
  await button(page, 'Keep it').click();
  await expect(told(page, `1 of ${labs.length} labs done`)).toBeVisible();
  await button(page, 'Reset progress…').click();
  await button(page, 'Yes, delete it').click();
  await expect(lab(page, 'retries')).not.toContainText('done');
  const choosing = page.waitForEvent('filechooser');
  await button(page, 'Load saved work').click();
  await (
    await choosing
  ).setFiles({ name: 'mine.json', mimeType: 'application/json', buffer: Buffer.from(saved) });
  await expect(lab(page, 'retries')).toContainText('done');
  await drop(page, saved.slice(0, -9));
  await expect(page.getByRole('alert')).toContainText('mine.json was not opened: it is not JSON');
  await expect(page.getByRole('alert')).toBeInViewport();
  await drop(page, JSON.stringify({ faultline: 'progress', version: 1, done: ['cap'] }));
  await expect(told(page, `2 of ${labs.length} labs done`)).toBeVisible();
});

test('a round of the interview survives a reload and a visit to the lab, and asks again @slow', async ({
  page,
}) => {
  await page.goto('/#/interview');
  await page.getByRole('radio', { name: /^5 questions/ }).check();
  expect(await barriers(page)).toEqual([]);
  await button(page, 'Start the round').click();
  const question = page.getByRole('heading', { level: 1 });
  await expect(page.getByText('Question 1 of 5')).toBeVisible();
  await expect(question).toBeFocused();
  const first = await question.innerText();
  const answer = async (mark: string): Promise<void> => {
    await button(page, 'Compare with a good answer').click();
    await button(page, mark).click();
  };
  await page.getByRole('textbox').fill('A wrong answer');
  await answer('Ask again');
  await answer('I knew it');
  await page.getByRole('textbox').fill('<b>All miss</b>');
  await button(page, 'Compare with a good answer').click();
  await page.reload();
  await expect(page.getByText('Question 3 of 5')).toBeVisible();
  await expect(page.getByRole('textbox')).toHaveValue('<b>All miss</b>');
  await expect(page.getByRole('region', { name: 'A good answer' })).toBeVisible();
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('link', { name: 'See it run' }).first().click();
  const tool = page.getByRole('region', { name: 'Interview' });
  await expect(tool.getByRole('button', { name: 'Back to my run' })).toBeVisible();
  await button(page, 'I knew it').click();
  await expect(page).toHaveTitle(/^Interview/);
  await answer('I knew it');
  await button(page, 'Next question').click();
  await expect(question).toHaveText(first);
  await expect(page.getByRole('textbox')).toHaveValue('');
  await answer('Ask again');
  await expect(question).toHaveText('Start here: you knew 3 of 5');
  await button(page, 'Ask the 2 open questions').click();
  await expect(question).toHaveText(first);
});

test('an address chooses the topic of an interview, whose contrasts run in several labs @slow', async ({
  page,
}) => {
  await page.goto('/#/interview/x-or-y');
  await button(page, 'Start the round').click();
  await expect(page.getByRole('heading', { name: /^Circuit breaker, rate/ })).toBeFocused();
  await page.getByRole('textbox').fill('My draft');
  await button(page, 'Compare with a good answer').click();
  for (const [name, id] of Object.entries({
    'a dependency that hangs': 'hanging',
    'twice the load': 'shedding',
  })) {
    await page.getByRole('link', { name }).click();
    await expect(page.locator(`[data-experiment="${id}"]`)).toContainText('Back to my run');
  }
  await button(page, 'Back to the interview').click();
  await page.goto('/#/interview/nothing');
  await expect(page.getByText('There is no topic called “nothing”')).toBeVisible();
  await page.goto('/#/interview/load');
  await expect(page.getByRole('radio', { name: /^Stay up/ })).toBeChecked();
  await page.getByRole('link', { name: 'Continue that round' }).click();
  await expect(page.getByRole('textbox')).toHaveValue('My draft');
});

test('the interview of a lab has an answer that was stored under former words, and says when it cannot store @slow', async ({
  page,
}) => {
  await page.goto('/#/');
  await page.evaluate(() => {
    localStorage.setItem(
      'faultline.answers.raft',
      '{"Can there be two leaders?":"<b>Never</b>","$version":1}',
    );
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await page.goto('/#/raft/interview');
  const tool = page.getByRole('region', { name: 'Interview' });
  const question = tool.getByRole('heading', { level: 3 });
  for (let at = 1; at < 5 && !/two leaders/.test(await question.innerText()); at++) {
    await expect(tool.getByRole('textbox')).toHaveValue('');
    await button(page, 'Next question').click();
    await expect(tool).toContainText(`Question ${at + 1} of`);
  }
  await expect(tool.getByRole('textbox')).toHaveValue('');
  await expect(tool).not.toContainText('<b>Never</b>');
  await expect(tool).not.toContainText('different terms');
  await button(page, 'Compare with a good answer').click();
  await expect(tool.getByRole('blockquote')).toHaveText('<b>Never</b>');
  await expect(tool.locator('[data-experiment="leader-isolated"]')).toBeVisible();
  await tool.getByRole('textbox').fill('Lost');
  await expect(tool).toContainText('This browser cannot store it');
});
