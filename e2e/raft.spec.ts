/** Raft by hand: an election stepped through, a split vote and why, and a leader that is cut off. */
import type { Page } from '@playwright/test';
import { armFault } from './fault-tools';
import {
  command,
  events,
  expect,
  fact,
  goTo,
  node,
  openAt,
  openEvents,
  openLab,
  openLabs,
  openTool,
  openView,
  test,
  workbench,
} from './support';

/** The leaders and their terms, as the ring has them. */
async function leaders(page: Page): Promise<{ id: string; term: string }[]> {
  const buttons = page.getByRole('region', { name: 'Cluster' }).locator('button[data-mode="leader"]');
  return buttons.evaluateAll((all) =>
    all.map((one) => ({
      id: one.getAttribute('data-id') ?? '',
      term: /term (\d+)/.exec(one.getAttribute('aria-label') ?? '')?.[1] ?? '',
    })),
  );
}

// `state/run/steps.test.ts` goes further.
test('an election, event by event, forwards and back to equal states @quick', async ({ page }) => {
  await openAt(page, 'raft', 0.3);
  const first = await events(page);
  const hashes = [await fact(page, 'trace hash')];
  for (let i = 1; i <= 2; i++) {
    await page.keyboard.press('.');
    await expect.poll(() => events(page)).toBe(first + i);
    hashes.push(await fact(page, 'trace hash'));
  }
  expect(new Set(hashes).size).toBe(3);
  for (let i = 1; i >= 0; i--) {
    await page.keyboard.press(',');
    await expect.poll(() => events(page)).toBe(first + i);
    expect(await fact(page, 'trace hash')).toBe(hashes[i]);
  }
});

test('a split vote by the button of the story, to a verdict that stands there, and why @slow', async ({
  page,
}) => {
  await openLab(page, 'raft');
  await openTool(page, 'Story');
  const experiment = page.locator('[data-experiment="split-vote"]').first();
  await experiment.getByRole('button', { name: /^Run:/ }).click();
  await page.getByRole('button', { name: 'Skip to the result' }).first().click();
  await expect(experiment.getByText(/^Held:/)).toBeVisible();
  await openEvents(page);
  await page.getByRole('searchbox', { name: 'Search the events' }).fill('candidate');
  const row = page
    .getByRole('list', { name: /What happened/ })
    .getByRole('listitem')
    .first();
  await row.hover();
  await row.getByRole('button', { name: /^Why\?/ }).click();
  const causes = page.getByRole('region', { name: /^Why/ }).getByRole('listitem');
  await expect.poll(() => causes.count()).toBeGreaterThan(1);
});

test('a leader that is cut off: two leaders of different terms, and no lost write', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await expect.poll(() => leaders(page)).toHaveLength(1);
  const [first] = await leaders(page);
  await command(page, `isolate ${first.id}`);
  await goTo(page, 4);
  await expect(node(page, first.id)).toContainText('isolated');
  await expect.poll(() => leaders(page)).toHaveLength(2);
  const terms = (await leaders(page)).map(({ term }) => term);
  expect(new Set(terms).size).toBe(2);
  await command(page, 'heal everything');
  await goTo(page, 6);
  await expect.poll(() => leaders(page)).toHaveLength(1);
  expect(await leaders(page)).not.toContainEqual(first);
  const labs = await openLabs(page);
  await expect(labs.getByText('Committed entries survive')).toBeVisible();
  await expect(labs.getByText(/^violated at/)).toHaveCount(0);
});

test('on the ring a partition is drawn, the leader is crashed, and other views are remembered @slow', async ({
  page,
}) => {
  await openAt(page, 'raft', 2);
  const top = await node(page, 's1').boundingBox();
  if (!top) throw new Error('s1 is not on the ring.');
  await armFault(page, 'Partition');
  await page.mouse.move(top.x - 100, top.y + top.height / 2 + 10);
  await page.mouse.down();
  await page.mouse.move(top.x + 200, top.y + top.height / 2 + 10);
  await page.mouse.up();
  await expect(
    page.getByRole('button', { name: /^Heal the partition .*s2,s3,s4,s5 \| s1,c1,c2$/ }),
  ).toBeAttached();
  await page.keyboard.press('Control+z');
  const [leader] = await leaders(page);
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(node(page, leader.id)).toContainText('crashed');
  await node(page, leader.id).click();
  await expect(
    page.getByRole('toolbar', { name: leader.id }).getByRole('button', { name: /^Restart/ }),
  ).toBeVisible();
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  await expect(logs).toBeVisible();
  await openView(page, 'State machine');
  // A link brings its own views, so the next visit is to the lab itself.
  await page.goto('about:blank');
  await page.goto('/#/raft');
  await expect(page.getByRole('region', { name: 'State machine', exact: true })).toBeVisible();
  await expect(logs).toBeHidden();
  await workbench(page).choose('Diagram');
  await expect(logs).toBeVisible();
});

test('the logs tell who refused a short log and why, show its end, and go back to older entries @slow', async ({
  page,
}) => {
  await openAt(
    page,
    'raft',
    8.25,
    [1_000_000, 'crash', 's3', 7_050_000],
    [8_000_000, 'crash', 's5'],
    [8_100_000, 'do', 's3', 0, ['forceTimeout']],
  );
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  await expect(logs.getByRole('img', { name: 's1 rejects s3 (its log is longer)' })).toBeVisible();
  await expect(logs.locator('[data-log="s5"]')).toContainText('led term 1');
  await expect(logs).toContainText('s3 has 1 of 3 votes that it needs');
  await expect(page.locator('[data-answer="s1 s3"]')).toHaveText('no');
  await expect(logs.locator('[data-log="s3"] [data-state]').last()).toBeVisible();
  const heads = logs.getByRole('columnheader');
  await expect(heads.last()).toHaveText(/^\d+$/);
  await logs.press('ArrowLeft');
  await logs.press('ArrowLeft');
  await expect(heads.last()).toHaveText(/^\d+ to \d+$/);
  await logs.press('End');
  await expect(heads.last()).toHaveText(/^\d+$/);
  await page.getByRole('button', { name: /^clients/ }).click();
  await node(page, 'c2').click();
  await expect(node(page, 'c2')).toHaveAttribute('aria-pressed', 'true');
});
