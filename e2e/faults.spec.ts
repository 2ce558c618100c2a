/** Crash, Partition, Spike and Heal keep their place, and work in every view by mouse, touch and keyboard. */
import type { Page } from '@playwright/test';
import { armFault, cutOffButton, drawBetween, target, TARGETS, toolHint } from './fault-tools';
import { settle, targetsOf } from './random-user/screen';
import { slowTagOf } from './slow-tag';
import { barriers, clip, expect, node, openAt, openView, test, testedLabs, workbench } from './support';

test.beforeEach(({ page }) => page.setViewportSize({ width: 1366, height: 650 }));

function placesOfFaults(page: Page): Promise<string> {
  return page
    .locator('[aria-label="Faults"] button, [data-fit]')
    .evaluateAll((all) => JSON.stringify(all.map((one) => one.getBoundingClientRect())));
}

async function heal(page: Page): Promise<void> {
  await workbench(page).fault('Heal').click();
  await expect(workbench(page).fault('Heal')).toBeDisabled();
}

/** Crashes the last node on screen, and draws a partition between the last two. */
async function crashAndPartition(page: Page): Promise<void> {
  await page.evaluate(settle);
  await armFault(page, 'Crash');
  const targets = await page.evaluate(targetsOf, TARGETS);
  expect(targets.length).toBeGreaterThan(1);
  const [a, b] = targets.slice(-2);
  await page.mouse.click(b.x, b.y);
  await expect(clip(page, b.name)).toBeAttached();
  await expect(toolHint(page)).toBeHidden();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(workbench(page).fault('Heal')).toBeDisabled();
  await page.evaluate(settle);
  await armFault(page, 'Partition');
  await drawBetween(page, a, b);
  await expect(clip(page, 'Partition')).toBeAttached();
  await heal(page);
}

for (const id of testedLabs) {
  test(`Crash, Partition and Heal work in ${id}${slowTagOf(id, ['two-phase-commit'])}`, async ({ page }) => {
    await openAt(page, id, 2);
    await crashAndPartition(page);
  });
}

test('they work on the lifelines of the sequence diagram @slow', async ({ page }) => {
  await openAt(page, 'circuit-breaker', 2);
  await openView(page, 'Sequence diagram');
  await expect(page.getByRole('application', { name: /^Sequence/ }).locator('[data-draws]')).toHaveCount(3);
  await crashAndPartition(page);
});

test('by keyboard, Raft is partitioned, a node killed and restarted, and nothing moves', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await page.evaluate(settle);
  const places = await placesOfFaults(page);
  await armFault(page, 'Partition', 'keyboard');
  await expect(page.locator(TARGETS).first()).toBeFocused();
  await target(page, 's1').press('Enter');
  for (const key of ['ArrowRight', 'Space']) await page.keyboard.press(key);
  expect(await placesOfFaults(page)).toBe(places);
  expect(await barriers(page, '[data-armed]')).toEqual([]);
  await cutOffButton(page).press('Enter');
  await expect(page.getByRole('button', { name: /^Heal the partition s1,s2 \| .*s3,s4,s5/ })).toBeAttached();
  await expect(workbench(page).fault('Partition')).toBeFocused();

  await armFault(page, 'Crash', 'keyboard');
  await toolHint(page).getByRole('button', { name: /^kill/ }).press('Enter');
  await target(page, 'Kill s3').press('Enter');
  await expect(node(page, 's3')).toContainText('killed');
  await armFault(page, 'Crash', 'keyboard');
  await target(page, 'Restart s3').press('Enter');
  await expect(node(page, 's3')).not.toContainText('killed');
  await armFault(page, 'Crash', 'keyboard');
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-armed]')).toHaveCount(0);
  await heal(page);
  expect(await placesOfFaults(page)).toBe(places);
});

test('Heal ends a hang that is a setting, and the list has every node @slow', async ({ page }) => {
  await openAt(page, 'circuit-breaker', 3, [1_000_000, 'set', 'dependency.hangRatio', 0, [1]]);
  await heal(page);
  await armFault(page, 'Crash');
  await toolHint(page).getByRole('button', { name: 'Choose from a list' }).click();
  await expect(page.getByRole('menuitem')).toHaveText(['Crash clients', 'Crash caller', 'Crash dependency']);
  await page.getByRole('menuitem').last().click();
  await expect(clip(page, 'Crash dependency')).toBeAttached();
  await heal(page);
});

test('on a small phone, arming scrolls to the nodes, and taps choose a side @slow', async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({ baseURL, viewport: { width: 320, height: 664 }, hasTouch: true });
  await openAt(page, 'raft', 2);
  await expect(workbench(page).fault('Heal')).toBeInViewport({ ratio: 1 });
  await workbench(page).fault('Heal').tap({ force: true });
  await expect(page.getByText('There is nothing to heal.').first()).toBeVisible();
  await page
    .locator('[data-fit] > [data-panel]')
    .last()
    .evaluate((view) => {
      view.scrollIntoView();
    });
  await armFault(page, 'Partition', 'tap');
  const inReach = await page.evaluate(targetsOf, TARGETS);
  expect(inReach.map(({ name }) => name)).toEqual(expect.arrayContaining(['s1', 's2', 's3', 's4', 's5']));
  await target(page, 's1').tap();
  await cutOffButton(page).tap();
  await expect(page.getByRole('button', { name: /^Heal the partition s1 \|/ })).toBeAttached();
  await armFault(page, 'Crash', 'tap');
  await toolHint(page).getByRole('button', { name: 'Cancel' }).tap();
  await expect(page.locator('[data-armed]')).toHaveCount(0);
  await page.close();
});
