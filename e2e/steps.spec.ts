/** Stepping as a newcomer does it: by the buttons under the picture, in a tour, and on the stage. */
import type { Page } from '@playwright/test';
import { barriers, command, events, expect, MAIN, node, openAt, openLab, seconds, test } from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const lineOf = (page: Page) => page.getByRole('region', { name: 'What happens' });
const mainButton = (page: Page) => page.getByRole('button', { name: /^(Deliver it|Let time pass)$/ });

test(
  'from the crash of the leader to the next one, with the votes and their reasons',
  MAIN,
  async ({ page }) => {
    await openAt(page, 'raft', 2);
    await button(page, 'Crash the leader').click();
    await expect(button(page, 'Play')).toBeVisible();
    await button(page, 'Step through it').click();
    const says = lineOf(page).getByRole('paragraph').first();
    await expect(says).toContainText('s3 hears from no leader and times out');
    const said: string[] = [];
    while (said.length < 25 && !said.at(-1)?.includes('It leads term 2')) {
      const before = await says.innerText();
      await mainButton(page).click();
      await expect(says).not.toHaveText(before);
      said.push(await says.innerText());
    }
    expect(said).toContain('s1 refuses s2: it has voted for s3 in term 2.');
    expect(said).toContain('s1 says yes. s3 has 2 of the 3 votes it needs.');
    expect(said.at(-1)).toContain('It leads term 2');
    expect(await barriers(page)).toEqual([]);
    await button(page, 'Play on').click();
    await expect(button(page, 'Pause')).toBeVisible();
  },
);

test('a calm lab is stepped through from its first transaction', async ({ page }) => {
  await openLab(page, 'two-phase-commit');
  await button(page, 'Step by step').click();
  await expect(lineOf(page)).toContainText('trip 1');
  await expect(page.locator('[data-letter]')).toContainText('Prepare');
});

test('beside a tool and the actions of a server, the line leaves the picture its room', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openAt(page, 'raft', 2);
  await node(page, 's2').click();
  await button(page, 'More').click();
  await expect.poll(async () => (await lineOf(page).boundingBox())?.height).toBeLessThan(130);
  await button(page, 'Crash the leader').click();
  await expect(button(page, 'Step through it')).toBeVisible();
});

test('a single event is one key away from a step', async ({ page }) => {
  await openAt(page, 'raft', 2);
  const first = await events(page);
  await page.keyboard.press('.');
  await expect.poll(() => events(page)).toBe(first + 1);
  await page.keyboard.press('n');
  await expect.poll(() => events(page)).toBeGreaterThan(first + 2);
});

for (const id of ['raft', 'paxos', 'two-phase-commit', 'load-balancing']) {
  test(`a paused run of ${id} stays paused, whatever is pressed`, async ({ page }) => {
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
      () => lineOf(page).getByRole('button', { name: 'Undo' }).click(),
      () => command(page, 'Start over'),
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
  await expect(card).toContainText('s2 refuses s3: it has voted for itself in term 2.');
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
  await expect(caption).toContainText('Both ask for votes');
  await page.keyboard.press('n');
  await expect(caption).toContainText('s1 votes for s5 in term 1');
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('s1 has given its vote to s5');
});

test('the result of an older tour is not judged by the present one', async ({ page }) => {
  await page.goto('/#/raft/guide/tour/r/0y3n0n0y2n0y0n');
  await expect(page.getByText('The answers in the link are for an older tour')).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
});
