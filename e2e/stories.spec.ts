/** The stories as pages, on a site in a folder below the root of its host. */
import { figures } from '../src/labs/retries/figures';
import { test } from './site-in-folder';
import { barriers, expect } from './support';

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a reader gets from the front page to a story, and reads it whole', async ({ page, site }) => {
    const missing: string[] = [];
    page.on('response', (response) => response.status() >= 400 && missing.push(response.url()));
    // Playwright finds no role or text inside `noscript`.
    const toStories = page.locator('noscript a');
    await page.goto(site);
    await toStories.click();
    await page
      .getByRole('link', { name: /^Retries/ })
      .last()
      .click();
    await expect(page).toHaveURL(`${site}retries/story/`);
    await expect(page.getByText('a trigger pushes a system into a bad state')).toBeVisible();
    await page.getByText('Notes on the lab').click();
    await expect(page.getByText('It takes each request just before its deadline')).toBeVisible();
    const pictures = page.locator('figure img');
    await expect(pictures).toHaveCount(figures.length);
    const drawn = () =>
      pictures.evaluateAll((all: HTMLImageElement[]) => all.map((one) => one.naturalWidth > 0));
    expect(await drawn()).toEqual(figures.map(() => true));
    await page.setViewportSize({ width: 320, height: 700 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

    await page.getByRole('link', { name: 'metastable failure', exact: true }).click();
    await expect(page.locator(':target')).toContainText('An overload that keeps itself going');
    await page.locator(':target').getByRole('link', { name: 'Retries' }).click();
    await page.getByRole('link', { name: 'set off a bigger storm' }).first().click();
    await expect(toStories).toBeVisible();

    for (const id of ['raft', 'outages/slack-2022']) {
      await page.goto(`${site}${id}/`, { waitUntil: 'commit' });
      await expect(page).toHaveURL(`${site}${id}/story/`);
    }
    await expect(
      page.getByText('The cause: Misses swamp the shards, so the cache stays cold.'),
    ).toBeVisible();
    expect(missing).toEqual([]);
  });
});

test('a story has no barriers, starts an experiment, and the playground leads back @slow', async ({
  page,
  site,
}) => {
  const errors: string[] = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(`${site}retries/story/`);
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('link', { name: 'set off a bigger storm' }).first().click();
  const experiment = page.locator('[data-experiment="storm"]').first();
  await experiment.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(experiment.getByRole('status')).toContainText('Held');
  await page.goto(`${site}#/retries/experiment/none`);
  await expect(page.getByText('This lab has no experiment called “none”.').first()).toBeVisible();
  await page.getByRole('link', { name: 'Read this story as a page' }).click();
  await expect(page).toHaveURL(`${site}retries/story/`);

  await page.goto(`${site}outages/slack-2022/`, { waitUntil: 'commit' });
  await expect(page).toHaveURL(`${site}#/outages/slack-2022`);
  await page.goto(`${site}#/`);
  await page.getByRole('link', { name: 'the stories', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Stories');
  expect(errors).toEqual([]);
});

test('the service worker stores no story', async ({ request, site }) => {
  const script = await (await request.get(`${site}service-worker.js`)).text();
  expect(script).toContain('mark.svg');
  expect(script).not.toMatch(/\b(story|stories|glossary)\/|\.xml/);
});
