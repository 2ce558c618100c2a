/** The three lesson steps on the main button: break, fix and price, and those of a protocol. */
import type { Page } from '@playwright/test';
import {
  chart,
  command,
  expect,
  fact,
  goTo,
  node,
  openLab,
  openReleased,
  press,
  setSpeed,
  test,
  workbench,
} from './support';

const line = (page: Page) => workbench(page).narration;
const button = (page: Page, name: string) => line(page).getByRole('button', { name, exact: true });
const step = (page: Page) => line(page).locator('[aria-current="step"]');

test('a step plays in slow motion, points at its events, and no click skips it', async ({ page }) => {
  await openLab(page, 'raft');
  await goTo(page, 11);
  const main = line(page).locator('[data-main-button]');
  await main.dblclick();
  await expect(main).toHaveText('Playing…');
  await main.click();
  await expect(line(page)).toContainText(/s\d times out, and becomes a candidate/);
  await press(page, 'k');
  const told = await line(page).locator('p').getByRole('button').first().innerText();
  await expect(node(page, told)).toHaveAttribute('data-key-event');
  await expect(step(page)).toHaveText('1New leader');
  await setSpeed(page, '5×');
  await button(page, 'Continue').click();
  await expect(main).toHaveText('Crash three of five');
  await expect(page.locator('[data-key-event]')).toHaveCount(0);
});

test('a protocol holds, stops and loses a rule; another act leaves the lesson steps, and they are taken up again @slow', async ({
  page,
}) => {
  await openLab(page, 'raft');
  await goTo(page, 11);
  await setSpeed(page, '1×');
  await button(page, 'Crash the leader').click();
  await expect(line(page)).toContainText('a new leader was elected');
  await button(page, 'Crash three of five').click();
  await expect(line(page)).toContainText('there is no leader');
  await workbench(page).fault('Heal').click();
  await expect(step(page)).toHaveCount(0);
  await button(page, 'Back to the lesson').click();
  await expect(step(page)).toHaveText('2No quorum');
  await button(page, 'Step 3: Split brain').click();
  await expect(
    page.getByRole('button', { name: /^Invariant violated: Two servers committed/ }),
  ).toBeVisible();
  await press(page, 'ControlOrMeta+z');
  await expect(step(page)).toHaveText('2No quorum');
});

test('a link keeps the lesson step and the request that Why? replays, also in a frame @slow', async ({
  page,
}) => {
  await openLab(page, 'raft');
  await goTo(page, 11);
  await setSpeed(page, '1×');
  await button(page, 'Crash the leader').click();
  await expect(line(page)).toContainText('a new leader was elected');
  const sentence = await line(page).locator('p').innerText();
  await button(page, 'Why?').click();
  const replay = page.getByRole('region', { name: 'Replay' });
  const question = await replay.getByRole('heading').innerText();
  const link = await workbench(page).copyLink();
  for (const address of [link, link.replace('/m/', '/embed/m/')]) {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(replay.getByRole('heading')).toHaveText(question);
    await replay.getByRole('button', { name: /^Back to/ }).click();
    await expect(page.getByText(sentence).first()).toBeVisible();
    await expect(page.getByRole('button', { name: 'Crash three of five' })).toBeVisible();
  }
});

test('an embedded lab plays its lesson steps when its address asks for them @slow', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto('/#/retries/embed/beats/speed-5');
  const words = page.getByRole('heading', { level: 1 });
  await expect(words).toContainText('no retry budget');
  for (const [name, says] of [
    ['Stall the API for 2 s', 'a retry storm keeps it busy'],
    ['Replay with a budget', 'has caught up'],
    ['Show the trade-off', 'Trade-off:'],
    ['From the start', 'a retry storm keeps it busy'],
  ] as const) {
    await page.getByRole('button', { name }).click();
    await expect(words).toContainText(says);
  }
});

test('links, embedded labs, the stage and experiments keep the released knobs @slow', async ({ page }) => {
  await openReleased(page, 'retries');
  await expect(line(page)).toContainText('within a retry budget');
  for (const form of ['embed', 'stage']) {
    await page.goto('about:blank');
    await page.goto(`/#/retries/${form}`);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('within a retry budget');
  }
  const hashes: string[] = [];
  for (const open of [openLab, openReleased]) {
    await page.goto('about:blank');
    await open(page, 'retries');
    await command(page, 'experiment');
    await expect(page.getByRole('status').filter({ hasText: ': running, with a result' })).toBeVisible();
    await goTo(page, 1);
    hashes.push(await fact(page, 'trace hash'));
  }
  expect(hashes[0]).toBe(hashes[1]);
});

test('on a phone the steps, the line, the button and the impact are in sight together', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  await openLab(page, 'retries');
  await command(page, 'Speed 5×');
  await button(page, 'Stall the API for 2 s').click();
  const parts = [
    step(page),
    button(page, 'Replay with a budget'),
    chart(page, 'lesson'),
    page.getByRole('slider', { name: 'Timeline' }),
  ];
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 1 });
  await expect(node(page, 'clients')).toBeInViewport();
});
