/** Reset restores a lab as it opens and can be undone. A reload, Back and Forward return to the run of their entry. */
import type { Locator, Page } from '@playwright/test';
import {
  clip,
  clock,
  command,
  expect,
  goTo,
  labOf,
  node,
  openAt,
  openLab,
  seconds,
  setSpeed,
  test,
  testedLabs,
} from './support';
import { workbench } from './workbench';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** What identifies the paused run on screen. */
async function pausedRun(page: Page): Promise<object> {
  await expect(button(page, 'Play')).toBeVisible();
  return {
    run: await page.evaluate(() => window.faultline?.run()),
    speed: await page.getByRole('button', { name: /^Speed:/ }).textContent(),
    timeline: await workbench(page).timeline.textContent(),
  };
}

async function expectRun(page: Page, run: object): Promise<void> {
  await expect.poll(() => pausedRun(page), { intervals: [100] }).toEqual(run);
}

async function reset(page: Page): Promise<void> {
  await workbench(page).reset.click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(page.locator('[data-clip]')).toHaveCount(0);
}

async function expectUndoAndReloadToRestore(page: Page): Promise<void> {
  const run = await pausedRun(page);
  await reset(page);
  await button(page, 'Undo reset').click();
  await expectRun(page, run);
  await page.reload();
  await expectRun(page, run);
  await expect(page.getByRole('status').filter({ hasText: 'Play from here' })).not.toContainText(
    'another version',
  );
}

test('a run survives Reset with Undo, a reload and Back, and a new visit starts afresh @quick', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 2);
  await command(page, 'crash s2');
  await expect(node(page, 's2')).toContainText('crash');
  await expectUndoAndReloadToRestore(page);
  const first = await pausedRun(page);
  await openAt(page, 'load-balancing', 3);
  await command(page, 'crash s3');
  await expect(node(page, 's3')).toContainText('crash');
  const second = await pausedRun(page);
  await page.goBack();
  await expectRun(page, first);
  await page.goForward();
  await expectRun(page, second);
  await openAt(page, 'retries', 1);
  await openLab(page, 'load-balancing');
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(clip(page, 'Crash')).toBeHidden();
  await page.goBack();
  await clock(page).toBe(1);
  await page.goBack();
  await expectRun(page, second);
});

for (const id of testedLabs) {
  test(`${id}: a lesson step is restored, and Reset gives the opening run @slow`, async ({ page }) => {
    const runAt12 = async (): Promise<unknown> => {
      await goTo(page, 12);
      return page.evaluate(() => window.faultline?.run());
    };
    await openLab(page, id);
    const opening = await runAt12();
    await setSpeed(page, '50×');
    await page.getByRole('button', { name: 'Step 2:' }).click();
    const step = page.locator('[aria-current="step"]');
    await expect(step).toHaveAccessibleName(/Step 2:/);
    await clock(page).toBeGreaterThan(12);
    await expectUndoAndReloadToRestore(page);
    await expect(step).toHaveAccessibleName(/Step 2:/);
    await reset(page);
    expect(await runAt12()).toEqual(opening);
  });
}

test('an experiment is restored with the way back from it @slow', async ({ page }) => {
  const [{ id }] = (await labOf('load-balancing')).experiments;
  await openLab(page, `load-balancing/experiment/${id}`);
  await expect(button(page, 'Back to my run').first()).toBeVisible();
  await goTo(page, 3);
  await expectUndoAndReloadToRestore(page);
  await button(page, 'Back to my run').first().click();
  await clock(page).toBeGreaterThan(3);
});

test('a pinned run is restored @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 5);
  await command(page, 'before and after');
  const compared = page.getByRole('region', { name: 'Before and after' });
  await expect(compared).toBeAttached();
  await expectUndoAndReloadToRestore(page);
  await expect(compared).toBeAttached();
  await reset(page);
  await expect(compared).not.toBeAttached();
});

test('the run of an own system is restored, but does not replace a later run @slow', async ({ page }) => {
  await page.goto('/#/build');
  await button(page, 'Shop with payments').click();
  await button(page, 'Run').click();
  await clock(page).toBeGreaterThan(0);
  await command(page, 'spike');
  await goTo(page, 20);
  await expectUndoAndReloadToRestore(page);
  const run = await pausedRun(page);
  await openAt(page, 'retries', 1);
  await page.goBack();
  await expectRun(page, run);
  await button(page, 'Edit').click();
  await button(page, 'Run').click();
  await clock(page).toBeGreaterThan(20.2);
});

test('an outage keeps the user’s own run, and resets to its first slide @slow', async ({ page }) => {
  const card = page.getByRole('region', { name: 'Guide' });
  await page.goto('/#/outages/dynamodb-2015');
  await button(page, 'Leave the guide').click();
  await goTo(page, Math.ceil(await seconds(page)) + 3);
  const run = await pausedRun(page);
  await page.reload();
  await expectRun(page, run);
  await expect(button(page, 'Tell me the cause')).toBeVisible();
  await workbench(page).reset.click();
  await expect(card).toContainText('1 of');
  await button(page, 'Undo').click();
  await expectRun(page, run);
  await expect(card).toBeHidden();
});

test('a stored run that is damaged is reported, and the address opens @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await openAt(page, 'retries', 1);
  await page.evaluate(() => {
    for (const key of Object.keys(sessionStorage)) sessionStorage.setItem(key, '{"moment":1}');
  });
  await page.goBack();
  await expect(page.getByText('Your run was not restored')).toBeVisible();
  await clock(page).toBe(2);
});

test('a playing run comes back paused, also after the user has departed from a guide @slow', async ({
  page,
}) => {
  const card = page.getByRole('region', { name: 'Guide' });
  await page.goto('/#/load-balancing/guide/tour');
  await expect(card).toContainText('1 of');
  await command(page, 'crash s4');
  await expect(button(page, 'Pause')).toBeVisible();
  await clock(page).toBeGreaterThan((await seconds(page)) + 1);
  const reached = await seconds(page);
  await page.reload();
  await expect(button(page, 'Play from here')).toBeVisible();
  await expect(clip(page, 'Crash s4')).toBeVisible();
  // The clock of a playing run is rounded to a tenth of a second.
  await clock(page).toBeGreaterThanOrEqual(reached - 0.05);
  await expectUndoAndReloadToRestore(page);
  await expect(card).toBeVisible();
});
