/** The Code panel: lit code for a step, counts while the run plays, and the way from a line to an event. */
import type { Locator, Page } from '@playwright/test';
import { barriers, clock, expect, openAt, openTool, press, seconds, test, workbench } from './support';

const heading = (code: Locator) => code.getByRole('heading', { level: 3 });
const line = (code: Locator, text: string) => code.getByRole('option').filter({ hasText: text }).first();
const decided = (code: Locator) => code.locator('[data-tone="decided"]').first();
const narration = (page: Page) => workbench(page).narration;

/** All that is lit, with its values, once the answer for this position has come. */
async function litCode(code: Locator): Promise<(string | null)[]> {
  await expect(code.locator('[aria-busy="false"]')).toBeVisible();
  const lit = code.locator('[data-tone="lit"], [data-tone="decided"]');
  return lit.evaluateAll((lines) => lines.map(({ ariaLabel }) => ariaLabel));
}

/** The leader has just crashed. */
async function openElection(page: Page): Promise<void> {
  await openAt(page, 'raft', 1.1, [1e6, 'crash', 's5']);
}

test('an election lights the line that decides a vote, also after a step back and in a link @quick', async ({
  page,
}) => {
  await openElection(page);
  const code = await openTool(page, 'Code');
  await expect(workbench(page).charts).toBeHidden();
  await line(code, 'function startElection').click();
  await expect(heading(code)).toHaveText(/^s\d starts an election for term 2$/);
  await expect(line(code, 'me.currentTerm += 1')).toContainText('1 → 2');

  await line(code, "return 'granted'").click();
  await expect(heading(code)).toHaveText(/^s\d handles RequestVote from s\d$/);
  await expect(narration(page)).toContainText('Next');
  await expect(decided(code)).toContainText("return 'granted'");
  await expect(decided(code)).toContainText('decided');
  await expect(decided(code)).toBeInViewport({ ratio: 1 });
  await expect(line(code, 'rpc.term > me.currentTerm')).toHaveAccessibleName(
    /rpc.term is 2\. me.currentTerm is 1\. Result: true\./,
  );
  expect(await barriers(page, '[aria-label="Code"]')).toEqual([]);

  const [lit, title, text] = [await litCode(code), await heading(code).innerText(), await code.innerText()];
  const second = await seconds(page);
  await press(page, '.');
  await clock(page).toBeGreaterThan(second);
  await expect.poll(() => code.innerText()).not.toBe(text);
  await press(page, ',');
  await clock(page).toBe(second);
  await expect.poll(() => code.innerText()).toBe(text);
  expect(await litCode(code)).toEqual(lit);

  const link = await workbench(page).copyLink();
  await page.getByRole('button', { name: 'Close Code' }).click();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(heading(code)).toHaveText(title);
  await expect.poll(() => litCode(code)).toEqual(lit);
});

test('it counts while the run plays, and says when a line does not run or an event is earlier', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'light' });
  await openAt(page, 'raft', 2);
  const code = await openTool(page, 'Code');
  await expect(code).toContainText(/Last call: [\d.]+ .?s earlier, at 1\.\d{3} s\./);
  expect(await barriers(page, '[aria-label="Code"]')).toEqual([]);
  await page.emulateMedia({ colorScheme: null });
  await code.getByRole('button', { name: 'Go there' }).click();
  await expect(code).not.toContainText('Last call');
  await clock(page).toBeLessThan(2);

  const second = await seconds(page);
  const vote = code.getByRole('listbox', { name: 'Lines of requestVote' });
  await vote.press('Enter');
  await expect(code.getByRole('status')).toHaveText(/^Line \d+ does not run in the next 60 s\.$/);
  await clock(page).toBe(second);

  await line(code, 'function appendEntries').getByText('appendEntries').dblclick();
  await page.waitForTimeout(400);
  await clock(page).toBe(second);

  await narration(page).getByRole('button', { name: 'Play on' }).click();
  await expect(heading(code)).toHaveText(/^Counts over all nodes since [12]\.\d s$/);
  await expect(code.getByRole('listbox', { name: 'Lines of appendEntries' })).toContainText(
    /true \d+ of [1-9]/,
  );
  await expect(vote.getByRole('option').first()).toHaveAttribute('data-tone', 'dim');
  await expect(code.locator('[data-function$="#requestVote"]')).toContainText('not called yet');
  await expect(code.locator('[data-function]:not([data-idle]) [data-name]').first()).toBeInViewport();

  await code.getByRole('button', { name: 'All files' }).click();
  await expect(code.getByRole('region', { name: /^Source of patterns\/raft/ })).toBeVisible();
  await code.getByRole('button', { name: 'Back to the running code' }).click();
  await expect(vote).toBeVisible();
});

test('an earlier call is muted beside another step, and Next call walks from call to call @slow', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 6);
  const code = await openTool(page, 'Code');
  const tint = () => decided(code).evaluate((one) => getComputedStyle(one).backgroundColor);
  await expect(code).toContainText('Last call');
  await expect(heading(code)).toHaveText(/^lb /);
  const amber = await tint();
  for (let left = 3; left > 0; left--) {
    const second = await seconds(page);
    await code.getByRole('button', { name: 'Next call', exact: true }).click();
    await clock(page).toBeGreaterThan(second);
    await expect(code).toContainText('Click a line');
    await expect(heading(code)).toHaveText(/^lb /);
  }
  await press(page, '.');
  await expect(heading(code)).toHaveText(/^Earlier: lb /);
  expect(await tint()).not.toBe(amber);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await barriers(page, '[aria-label="Code"]')).toEqual([]);
  }
});

test('on a phone it is a sheet in which one steps, below the narration', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  await openElection(page);
  await page.getByRole('button', { name: 'Code', exact: true }).click();
  const code = page.getByRole('dialog', { name: 'Code' });
  await line(code, "return 'granted'").click();
  await expect(decided(code)).toContainText("return 'granted'");
  await expect(decided(code)).toBeInViewport({ ratio: 1 });
  await expect(code.locator('[data-name]', { hasText: 'requestVote' })).toBeInViewport();
  await expect(narration(page).locator('p').first()).toBeInViewport();
  const sizes = await code
    .locator('[data-function]')
    .first()
    .evaluate((one) => [one.scrollWidth, one.clientWidth]);
  expect(sizes[0]).toBe(sizes[1]);
  const second = await seconds(page);
  await code.getByRole('button', { name: 'Next step' }).click();
  await clock(page).toBeGreaterThan(second);
});

test('it says when the protection that it shows is off, and turns it on', async ({ page }) => {
  await page.goto('/#/circuit-breaker/code');
  const code = page.getByRole('region', { name: 'Code', exact: true });
  await expect(code).toContainText('The setting Circuit breaker is off, so its code does not run.');
  await code.getByRole('button', { name: 'Turn it on' }).click();
  await expect(code.getByRole('listbox', { name: 'Lines of tryAcquirePermission' })).toContainText(
    /true \d+ of [1-9]/,
  );
  await expect(code).not.toContainText('so its code does not run');
});

test('it does not take the width that an earlier release stored for it @slow', async ({ page }) => {
  await page.goto('/#/');
  await page.evaluate(() => {
    localStorage.setItem('react-resizable-panels:faultline.tools:middle:code', '{"middle":75,"code":25}');
  });
  await openElection(page);
  expect((await (await openTool(page, 'Code')).boundingBox())?.width).toBeGreaterThan(560);
});

test('it pages through the calls of one event @slow', async ({ page }) => {
  await openAt(page, 'pub-sub', 2);
  const code = await openTool(page, 'Code');
  const pager = code.getByRole('group', { name: 'Calls of offer' });
  await expect(pager).toHaveText(/^Call 1 of \d in this event$/);
  const first = await litCode(code);
  await pager.getByRole('button', { name: 'Previous call' }).click();
  await expect(pager).toHaveText(/^Call (\d) of \1 in/);
  expect(await litCode(code)).not.toEqual(first);
  await pager.getByRole('button', { name: 'Next call' }).click();
  expect(await litCode(code)).toEqual(first);
});

test('in a replay of Why?, a line is searched from the moment on screen @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 5, [1_500_000, 'crash', 's1']);
  const code = await openTool(page, 'Code');
  await press(page, 'w');
  const replay = page.getByRole('region', { name: 'Replay' });
  await expect(replay.getByRole('listitem').first()).toBeAttached();
  await code.getByRole('option').first().click();
  await expect(replay).toBeHidden();
  await expect(narration(page)).toContainText('Next');
  await clock(page).toBeLessThan(5);
});
