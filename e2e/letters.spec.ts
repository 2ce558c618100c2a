/** The letter of a step, the bar of a message, the state of a server, and the words of a statechart. */
import type { Locator, Page } from '@playwright/test';
import { slowTagOf } from './slow-tag';
import {
  barriers,
  expect,
  node,
  openAt,
  openLab,
  openTool,
  openView,
  placeOf,
  press,
  test,
  workbench,
} from './support';

const letter = (page: Page): Locator => page.locator('[data-letter]');
const bar = (page: Page): Locator => page.getByRole('group', { name: /^Message .+ from / });
const line = (page: Page): Locator => workbench(page).narration;

/** Steps until a letter comes next. @returns its ends */
async function stepToLetter(page: Page): Promise<string[]> {
  await expect(async () => {
    if (!(await letter(page).isVisible())) await press(page, 'n');
    await expect(letter(page)).toBeVisible({ timeout: 1_500 });
  }).toPass({ intervals: [0] });
  return /(\S+) to (\S+)/.exec(await letter(page).innerText())?.slice(1) ?? [];
}

async function touches(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [await placeOf(one), await placeOf(other)];
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

for (const lab of ['raft', 'load-balancing']) {
  test(`the letter leaves its ends free, and is dropped from its bar: ${lab}${slowTagOf(lab)}`, async ({
    page,
  }) => {
    await openAt(page, lab, 2);
    const [from, to] = await stepToLetter(page);
    for (const id of [from, to]) expect(await touches(letter(page), node(page, id).first())).toBe(false);
    await letter(page).click();
    await bar(page).getByRole('button', { name: 'All fields' }).click();
    await expect(bar(page).getByText('bytes', { exact: true })).toBeVisible();
    expect(await barriers(page, '[data-opened-letter]')).toEqual([]);
    await bar(page).getByRole('button', { name: 'Drop' }).click();
    await expect(line(page)).toContainText(new RegExp(`You drop the message .+ from ${from} to ${to}\\.`));
    await expect(bar(page)).toBeHidden();
    await expect(page.getByRole('button', { name: 'Play on' })).toBeVisible();
  });
}

test('a message’s fields are code, and its facts stay within a narrow inspector', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 590 });
  await openAt(page, 'raft', 2);
  await stepToLetter(page);
  await expect(letter(page).locator('code').first()).toContainText('term');
  await letter(page).click();
  await openTool(page, 'Inspect');
  const row = page.locator('p', { hasText: /^arrives/ });
  const { width } = await placeOf(row);
  // As wide as a long value in the payload.
  await row.evaluate((one) => {
    one.insertAdjacentHTML('afterend', '<div style="width: 900px">wide</div>');
  });
  expect((await placeOf(row)).width).toBe(width);
});

test('the keyboard opens a message, acts on it, and gets its focus back', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await stepToLetter(page);
  await letter(page).focus();
  await page.keyboard.press('Enter');
  await expect(bar(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(letter(page)).toBeFocused();
  await page.keyboard.press('m');
  await expect(bar(page)).toBeFocused();
  for (let i = 0; i < 4; i++) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(line(page)).toContainText(/You delay the message .+ by 200 ms\./);
});

test('a click on a moving message pauses the run and opens its bar @slow', async ({ page }) => {
  await openLab(page, 'load-balancing');
  for (let i = 0; i < 3; i++) await press(page, '-');
  const [a, b] = [await placeOf(node(page, 'clients')), await placeOf(node(page, 'lb'))];
  await expect(async () => {
    if (!(await bar(page).isVisible()))
      await page.mouse.click((a.x + a.width + b.x) / 2, a.y + a.height / 2 + 4);
    await expect(bar(page)).toBeVisible({ timeout: 300 });
  }).toPass({ intervals: [0] });
  await expect(page.getByRole('button', { name: /^Play\b/ }).first()).toBeVisible();
  await bar(page).getByRole('button', { name: 'Duplicate' }).click();
  await expect(page.locator('[data-clip][title^="Duplicate a message"]')).toBeAttached();
});

test('a click on a server shows its state, and Crash stays one click away @slow', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await node(page, 's2').first().click();
  const values = page.locator('[data-main-values]');
  await expect(values.locator('dt')).toHaveText(['role', 'term', 'voted for', 'commit index', 'last entry']);
  const crash = page.getByRole('toolbar', { name: 's2' }).getByRole('button', { name: 'Crash' });
  await expect.poll(() => touches(values, crash)).toBe(false);
  expect(await touches(values, node(page, 's2').first())).toBe(false);
  const panel = await openTool(page, 'Inspect');
  await expect(panel).toContainText(/follower.+voted for.+The full state of s2.+Faults/s);
  await expect(values).toBeHidden();
  await crash.click();
  await expect(crash).toBeHidden();
});

test('the statechart of Raft has three states, in plain words', async ({ page }) => {
  await openAt(page, 'raft', 2);
  const view = await openView(page, 'State machine');
  await expect(view.getByRole('list', { name: 'States' }).getByRole('listitem')).toHaveText([
    /^Follower/,
    /^Candidate/,
    /^Leader/,
  ]);
  await expect(view.locator('svg text', { hasText: 'times out' }).first()).toBeVisible();
});
