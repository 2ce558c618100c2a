/** One tab lasts through a lecture: it plays, breaks and changes labs 200 times, and what it holds levels off. */
import type { Page } from '@playwright/test';
import { SAMPLE } from '../src/labs/testing/sample';
import { armFault, TARGETS } from './fault-tools';
import { memoryUse, type MemoryUse } from './memory-use';
import { clock, expect, openAt, test, testedLabs, workbench } from './support';

/** These twenty labs have every view. */
const LABS = SAMPLE.filter((id) => testedLabs.includes(id));
const ROUNDS = 10;
const PANELS = ['Settings', 'Code', 'Story', 'Inspect'];
const PLAY_MS = 700;

/**
 * The growth allowed after the first round, which loads all code. Each measurement is of the same paused screen, so one
 * node or listener left per visit is too much. The heaps also grow by optimised code, but less and less: the limit of
 * the second half is 30 kB a visit.
 */
const MAX_GROWTH: MemoryUse = { pageMb: 10, workerMb: 10, nodes: 100, listeners: 20, workers: 0 };
const MAX_GROWTH_OF_SECOND_HALF: MemoryUse = { ...MAX_GROWTH, pageMb: 3, workerMb: 3 };

/** Lets the run play for a moment. A guided step may have paused it. */
async function play(page: Page): Promise<void> {
  const { transport } = workbench(page);
  const button = transport.getByRole('button', { name: 'Play', exact: true });
  if (await button.isVisible()) await button.click();
  await page.waitForTimeout(PLAY_MS);
}

/** The first round opens every view, and so loads all code. Later rounds open one each, in turn. */
async function openViews(page: Page, round: number): Promise<void> {
  const shell = workbench(page);
  const tabs = await shell.topBar.getByRole('button', { name: /^(State machine|Sequence)$/ }).all();
  const items = page.locator('[role^="menuitem"][aria-checked]');
  await shell.openMenu('More');
  await page.getByRole('menu').waitFor();
  const views = [...tabs, ...(await items.all())];
  await page.keyboard.press('Escape');
  for (const view of round === 1 ? views : [views[round % views.length]]) {
    if (!tabs.includes(view)) await shell.openMenu('More');
    await view.click();
    await expect(page.getByText('Loading…')).toHaveCount(0);
    await page.waitForTimeout(PLAY_MS);
  }
}

/** The first round waits for the whole result. Later rounds leave it while its workers still run. */
async function openCompare(page: Page, round: number): Promise<void> {
  const tab = workbench(page).topBar.getByRole('button', { name: 'Compare', exact: true });
  if (!(await tab.isVisible())) return;
  await tab.click();
  // A lab without variants shows a curve.
  const curve = page.locator('[aria-busy]:has(> [role="status"])');
  const result = page.getByRole('table', { name: 'Variants' }).or(curve).first();
  await expect(result).toBeVisible();
  if (round === 1) await expect(result).toHaveAttribute('aria-busy', 'false');
  await page.waitForTimeout(PLAY_MS);
}

async function visit(page: Page, id: string, index: number, round: number): Promise<void> {
  const shell = workbench(page);
  if (index % 4 === 0) {
    await page.getByRole('link', { name: 'Faultline: all labs' }).click();
    await expect(page.locator('.react-flow__node').first()).toBeVisible();
    await page.waitForTimeout(PLAY_MS);
  }
  const title = await page.title();
  await page.goto(`/#/${id}`);
  await expect(page).not.toHaveTitle(title);
  await clock(page).toBeGreaterThan(0);
  await shell.mainButton.click();
  await play(page);
  await armFault(page, 'Crash');
  await page.locator(TARGETS).last().click();
  await play(page);
  const panel = PANELS[index % PANELS.length];
  await shell.openTool(panel);
  await openViews(page, round);
  await shell.choose('Diagram');
  await page.getByRole('button', { name: `Close ${panel}` }).click();
  await openCompare(page, round);
}

function excess(from: MemoryUse, to: MemoryUse, allowed: MemoryUse): string[] {
  return (Object.keys(allowed) as (keyof MemoryUse)[])
    .filter((key) => to[key] - from[key] > allowed[key])
    .map((key) => `${key} grew from ${from[key]} to ${to[key]}`);
}

if (LABS.length > 0)
  test('heap, DOM nodes, listeners and workers level off during a lecture @long', async ({ page }) => {
    test.setTimeout(2 * 3_600_000);
    page.setDefaultTimeout(60_000);
    await page.setViewportSize({ width: 1440, height: 790 });
    await openAt(page, 'circuit-breaker', 2);
    const openedAt = await page.evaluate(() => performance.timeOrigin);
    const series: MemoryUse[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      for (const [index, id] of LABS.entries())
        await test.step(`round ${round}: ${id}`, () => visit(page, id, index, round));
      await openAt(page, 'circuit-breaker', 2);
      await expect(workbench(page).machine.getByRole('img')).toBeVisible();
      await page.mouse.move(0, 0);
      // Notifications leave after a few seconds.
      await page.waitForTimeout(10_000);
      series.push(await memoryUse(page));
      console.log(`round ${round}: ${JSON.stringify(series.at(-1))}`);
    }
    expect(await page.evaluate(() => performance.timeOrigin), 'the tab was never reloaded').toBe(openedAt);
    const [first, middle, last] = [series[0], series[ROUNDS / 2 - 1], series[ROUNDS - 1]];
    expect(first.workerMb).toBeGreaterThan(0);
    expect([...excess(first, last, MAX_GROWTH), ...excess(middle, last, MAX_GROWTH_OF_SECOND_HALF)]).toEqual(
      [],
    );
  });
