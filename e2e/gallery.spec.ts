/** The front page: quick to appear, alive, and without effect on the user's own runs. */
import { test as plain, type Page } from '@playwright/test';
import { barriers, command, expect, isAlive, labs, node, openLab, press, test, workbench } from './support';

const index = (page: Page) => page.getByRole('navigation', { name: 'All labs' });
const line = (page: Page) => workbench(page).narration;

const RUNNING = /\/running-[\w-]+\.js$/;

plain(
  'words, a still picture and the map need at most 8 requests, and no code of a run',
  async ({ page }) => {
    let requests = 0;
    await page.route('**/*', async (route, request) => {
      if (request.resourceType() === 'font' || RUNNING.test(request.url())) return;
      requests++;
      await route.continue();
    });
    await page.goto('/', { waitUntil: 'commit' });
    await expect(page.getByText('Take a server down')).toBeVisible();
    await expect(page.getByRole('img', { name: /four servers/ })).toBeVisible();
    for (const more of await index(page).getByRole('button').all()) await more.click();
    await expect(index(page).getByRole('listitem').getByRole('link')).toHaveCount(labs.length);
    await expect(page.getByRole('link', { name: 'React Flow', exact: true })).toBeVisible();
    expect(requests).toBeLessThanOrEqual(8);
  },
);

plain('a running system without its code can be tried again', async ({ page }) => {
  await page.route(RUNNING, (route) => route.abort());
  await page.goto('/');
  await expect(page.getByRole('alert')).toContainText('The running system could not be loaded.');
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(node(page, 's2')).toBeVisible();
});

test('pointer and focus play a lab, its button breaks it, and the line leads into it @quick', async ({
  page,
}) => {
  await page.goto('/#/');
  await expect(line(page).getByRole('button', { name: 'Crash s2' })).toBeVisible();
  expect(await barriers(page)).toEqual([]);
  await index(page).getByRole('link', { name: 'Raft' }).focus();
  await expect(line(page).getByRole('button', { name: 'Crash the leader' })).toBeVisible();
  // A lab plays only while the picture is in sight.
  await page.setViewportSize({ width: 1280, height: 1000 });
  await index(page).getByRole('link', { name: 'Circuit breaker' }).hover();
  await line(page).getByRole('button', { name: 'Crash dependency' }).click();
  await expect(line(page)).toContainText('dependency crashed');
  await expect(line(page).getByRole('link', { name: 'Open this lab' })).toBeFocused();
  await page.setViewportSize({ width: 375, height: 812 });
  await expect(node(page, 'dependency')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Dark theme' }).click();
  expect(await barriers(page)).toEqual([]);
  await line(page).getByRole('link').click();
  await expect(page).toHaveTitle(/^Circuit breaker/);
  await isAlive(page);
});

test('a run of the gallery is not kept, and undo still leads to the own run @slow', async ({ page }) => {
  await openLab(page, 'load-balancing');
  await command(page, 'crash s3');
  await expect(node(page, 's3')).toContainText('crashed');
  await page.goto('/#/');
  await expect(index(page)).toBeVisible();
  await line(page).getByRole('button', { name: 'Crash s2' }).click();
  await line(page).getByRole('link', { name: 'Open this lab' }).click();
  await isAlive(page);
  await command(page, 'recent runs');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/Crash s3/]);
  await page.keyboard.press('Escape');
  await press(page, 'ControlOrMeta+z');
  await expect(node(page, 's3')).toContainText('crashed');
  await expect(node(page, 's2')).not.toContainText('crashed');
});

test('the last lab of a route leads to its practice, and Back returns there', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/#/social-feed/compare');
  await page.evaluate(() => {
    localStorage.setItem('faultline.challenge.writes', JSON.stringify({ $version: 1, best: 700 }));
  });
  await page.getByRole('link', { name: 'Next: practice' }).click();
  await expect(index(page).locator('[open] summary')).toBeFocused();
  await expect(node(page, 's2')).toBeAttached();
  const questions = index(page).getByRole('link', { name: 'Interview questions' });
  await expect(questions).toHaveAttribute('href', '#/interview/speed');
  await expect(questions).toBeInViewport();
  await index(page).getByRole('link', { name: 'Too many writes passed' }).click();
  await expect(page).toHaveTitle(/Too many writes/);
  await page.goBack();
  await expect(questions).toBeInViewport();
});
