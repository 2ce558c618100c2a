/** Stepping as a newcomer does it: by the buttons under the picture, in a tour, and on the stage. */
import type { Page } from '@playwright/test';
import {
  command,
  events,
  expect,
  node,
  openAt,
  openLab,
  openTool,
  seconds,
  test,
  workbench,
} from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const lineOf = (page: Page) => workbench(page).narration;
const mainButton = (page: Page) => page.getByRole('button', { name: /^(Deliver it|Let time pass)$/ });

test('a healthy lab is stepped through from its first transaction', async ({ page }) => {
  await openLab(page, 'two-phase-commit');
  await button(page, 'Step through').click();
  await expect(lineOf(page)).toContainText('trip 1');
  await expect(page.locator('[data-letter]')).toContainText('Prepare');
});

test('beside a tool and the actions of a server, the line leaves the picture its room @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openAt(page, 'raft', 2);
  await node(page, 's2').click();
  await openTool(page, 'Settings');
  await expect.poll(async () => (await lineOf(page).boundingBox())?.height).toBeLessThan(130);
  await button(page, 'Crash the leader').click();
  await expect(page.getByTitle('From the latest fault')).toBeVisible();
});

test('a single event is one key away from a step, and a crash leaves the run paused', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await button(page, 'Crash the leader').click();
  await expect(page.getByTitle('From the latest fault')).toBeVisible();
  await expect(button(page, 'Play')).toBeVisible();
  const first = await events(page);
  await page.keyboard.press('.');
  await expect.poll(() => events(page)).toBe(first + 1);
  await page.keyboard.press('n');
  await expect.poll(() => events(page)).toBeGreaterThan(first + 2);
});

for (const id of ['raft', 'paxos', 'two-phase-commit', 'load-balancing']) {
  test(`a paused run of ${id} stays paused, whatever is pressed @slow`, async ({ page }) => {
    await openAt(page, id, 5);
    for (const press of [
      () =>
        lineOf(page)
          .getByRole('button', { name: /^Crash/ })
          .first()
          .click(),
      () => lineOf(page).getByRole('button', { name: /^Heal/ }).click(),
      () =>
        page
          .getByRole('button', { name: /^Spike/ })
          .first()
          .click(),
      () => page.getByRole('button', { name: /^Undo / }).click(),
      () => command(page, 'To the start'),
    ]) {
      await press();
      await page.waitForTimeout(300);
      await expect(button(page, 'Play')).toBeVisible();
    }
    expect(await seconds(page)).toBe(0);
  });
}

test('a tour lets the visitor deliver the messages of an election', async ({ page }) => {
  const card = page.getByRole('region', { name: 'Guide' });
  await page.goto('/#/raft/guide/tour');
  await expect(card).toContainText('1 of');
  for (let i = 0; i < 5; i++) await page.keyboard.press('PageDown');
  await expect(card).toContainText('The same election, step by step');
  await button(page, 'Deliver it').click();
  await expect(card).toContainText('s2 rejects s3: it has voted for itself in term 2.');
  await expect(card).toContainText('4 of');
  await page.locator('[data-letter]').click();
  await button(page, 'Drop').click();
  await expect(lineOf(page)).toContainText('You drop the message');
  await expect(button(page, 'Play')).toBeVisible();
});

test('on the stage a step takes the place of the caption, and the talk goes on', async ({ page }) => {
  const caption = page.getByRole('heading', { level: 1 });
  await page.goto('/#/raft/stage/guide/talk');
  await expect(caption).toContainText('Five servers must agree');
  for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
  await expect(caption).toContainText('Both request votes');
  await page.keyboard.press('n');
  await expect(caption).toContainText('s1 votes for s5 in term 1');
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('s1 has given its vote to s5');
});

test('the result of an older tour is judged by that tour', async ({ page }) => {
  await page.goto('/#/raft/guide/tour/r/0y3n0n0y2n0y0n');
  await expect(page.getByText('This is the tour as the student saw it.')).toBeVisible();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.goto('/#/paxos/guide/tour/r/0n.00000000');
  await expect(page.getByText('for an unknown version of this tour')).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('the picture marks the step that the line tells, and a link brings it along @slow', async ({ page }) => {
  await openLab(page, 'raft');
  await button(page, 'Step through').click();
  await expect(mainButton(page)).toBeVisible();
  for (let i = 0; i < 5; i++) await page.keyboard.press('n');
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  const isAtRefusal = async (): Promise<void> => {
    await expect(lineOf(page)).toContainText('s3 rejects s5');
    await expect(lineOf(page)).toContainText('the request for a vote from s5 reaches s2');
    await expect(page.locator('[data-letter]')).toContainText('s5 to s2');
    await expect(page.locator('button[data-told="acts"]')).toHaveAttribute('data-id', 's3');
    await expect(logs.locator('[data-told]')).toHaveAttribute('data-log', 's3');
    await expect(logs.locator('[data-outlined]')).toHaveAttribute('data-log', 's2');
  };
  await isAtRefusal();
  await expect(logs.locator('header')).toContainText('All logs are empty.');
  await expect(logs.locator('[data-log="s1"] b')).toHaveText('for s5');
  const link = await workbench(page).copyLink();
  await page.goto('about:blank');
  await page.goto(link);
  await isAtRefusal();
});

/** The share of the circle around a server on which the canvas has paint. */
async function arcOf(page: Page, id: string): Promise<number> {
  return node(page, id).evaluate((server: HTMLElement) => {
    const canvas = server.parentElement?.querySelector('canvas');
    const context = canvas?.getContext('2d');
    if (!canvas || !context) throw new Error('The ring has no canvas.');
    const [r, scale] = [server.offsetWidth / 2, canvas.width / canvas.offsetWidth];
    const painted = Array.from({ length: 60 }, (_, i) => (i * Math.PI) / 30).filter((angle) => {
      const x = server.offsetLeft + r + (r + 7) * Math.cos(angle);
      const y = server.offsetTop + r + (r + 7) * Math.sin(angle);
      return context.getImageData(x * scale, y * scale, 1, 1).data[3] > 0;
    });
    return painted.length / 60;
  });
}

test('a follower has an arc and the leader has none, also in a step @slow', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await page.keyboard.press('n');
  await expect(mainButton(page)).toBeVisible();
  await expect(node(page, 's5')).toHaveAttribute('data-mode', 'leader');
  await expect.poll(() => arcOf(page, 's1')).toBe(1);
  expect(await arcOf(page, 's5')).toBeLessThan(0.3);
});

test('on the stage both candidates have their seats, and the letter covers no name @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const caption = page.getByRole('heading', { level: 1 });
  await page.goto('/#/raft/stage/guide/talk');
  await expect(caption).toContainText('Five servers must agree');
  for (let i = 0; i < 6; i++) await page.keyboard.press('PageDown');
  await expect(caption).toContainText('Each candidate needs one more vote');
  for (const id of ['s3', 's5']) await expect(page.getByText(`${id} has 2 of 3 votes`)).toBeVisible();
  await expect(page.locator('[data-letter]')).toBeVisible();
  const covered = () =>
    page.locator('[data-letter]').evaluate((letter) => {
      const a = letter.getBoundingClientRect();
      return [...document.querySelectorAll('button[data-mode] > :first-child')].flatMap((name) => {
        const b = name.getBoundingClientRect();
        return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
          ? name.textContent
          : [];
      });
    });
  await expect.poll(covered).toEqual([]);
});

test('beside a panel in a low window, the words of the line keep their width @slow', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 470 });
  await openLab(page, 'raft');
  await expect(button(page, 'Step through')).toBeVisible();
  await button(page, 'Settings').click();
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible();
  expect((await lineOf(page).boundingBox())?.height).toBeLessThan(470 / 3.5);
  // In this window the diagram keeps 346 px, and scrolls alone.
  await node(page, 's1').hover();
  await page.mouse.wheel(0, 600);
  for (const id of ['s3', 's4']) await expect(node(page, id)).toBeInViewport({ ratio: 1 });
});
