/** The curves of *Compare*. `compare/shared/curve.test.ts` and `labs/curves.test.ts` test their sentences. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import type { CompareResult } from '../src/library/compare-types';
import { barriers, command, expect, momentLink, sim, test } from './support';

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const rows = (page: Page): Locator => page.getByRole('list', { name: 'Rows at the marker' });
const sentence = (page: Page): Locator => page.locator('[aria-busy="false"] > [role="status"]');
const values = (page: Page): Promise<number[]> =>
  rows(page)
    .locator('[data-value]')
    .evaluateAll((cells) => cells.map(({ dataset }) => Number(dataset.value)));

const overload = (...words: string[]): string =>
  sim('compare', 'retries', '--situation=overload', '--with=load=20%', '--workers=1', ...words);

test.use({ viewport: { width: 1366, height: 650 } });

test('a heading opens the curve of the command line, whose marker is a number, also in an embed and on a slide', async ({
  page,
}) => {
  await page.goto('/#/retries/compare');
  await button(page, /^Overload/).click();
  await expect(page).toHaveURL(/#\/retries\/compare\/curve\/overload$/);
  await expect(sentence(page)).toHaveText(/^Load up to/);
  const told = (await sentence(page).innerText()).replace(/\s/g, ' ');
  expect(readFileSync('README.md', 'utf8')).toContain(told);
  expect(await barriers(page)).toEqual([]);

  const marker = page.getByRole('slider', { name: 'Load' });
  const { x, y, width } = (await marker.boundingBox()) ?? { x: 0, y: 0, width: 0 };
  await page.mouse.move(x + (width * 55) / 95, y - 15);
  await page.mouse.down();
  await page.mouse.move(x + (width * 10) / 95, y + 40, { steps: 3 });
  await page.mouse.up();
  await expect(page.getByRole('textbox', { name: 'Load' })).toHaveValue('15 %');
  await marker.press('ArrowRight');
  await expect(page.getByRole('textbox', { name: 'Load' })).toHaveValue('20 %');
  const [{ cells }] = (JSON.parse(overload('--json')) as CompareResult).situations;
  await expect.poll(() => values(page)).toEqual(cells.map(({ mean }) => mean));

  await rows(page)
    .getByRole('button', { name: /^No retries/ })
    .click();
  await button(page, 'Back to Compare').click();
  await expect(marker).toHaveAttribute('aria-valuetext', '20 %');
  await expect(sentence(page)).toHaveText(/^Load up to/);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, 'Copy as Markdown').click();
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  const printed = overload('--vary=load', '--markdown');
  expect(markdown.replace(/\(\S+\)\n$/, '')).toBe(printed.replace(/\(\S+\)\n$/, ''));
  await expect(sentence(page)).toHaveText(printed.split('\n\n')[1]);
  await expect(page.getByRole('table', { name: 'Failed requests over load' }).getByRole('row')).toHaveCount(
    printed.match(/^\| (Load|[\d.]+\s%)/gm)?.length ?? NaN,
  );

  await command(page, 'add to talk');
  await button(page, 'Done').click();
  await button(page, 'Present').click();
  await expect(rows(page)).toContainText('No retries');
  expect(await values(page)).toEqual([]);
  await page.keyboard.press('ArrowRight');
  await expect(sentence(page)).toHaveText(/^Load up to/);
  await expect(page.getByText('Load at 20 %')).toBeVisible();

  await page.goto('about:blank');
  await page.goto(/\((\S+)\)\n$/.exec(markdown)?.[1].replace('/compare/', '/embed/compare/') ?? '');
  await expect(marker).toHaveAttribute('aria-valuetext', '20 %');
  await button(page, 'All situations').click();
  await expect(page.getByRole('table', { name: 'Variants' })).toBeVisible();
});

test('a curve takes a setting and another figure, and a wrong address leads to the matrix', async ({
  page,
}) => {
  await page.goto('/#/retries/compare/curve/thundering-herd/over/nothing');
  await expect(page.getByText(/^There is no number or setting called “nothing”/).first()).toBeVisible();
  await button(page, /^Thundering herd/).click();
  await page.getByRole('combobox', { name: 'Over' }).selectOption('api.workers');
  await page.getByRole('combobox', { name: 'Figure' }).selectOption({ label: 'Error rate' });
  await expect(page).toHaveURL(/\/curve\/thundering-herd\/over\/api\.workers\/figure\/errorRate$/);
  await page.getByRole('textbox', { name: 'Workers' }).fill('4');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Changed settings: Workers 4/)).toBeVisible();
  await expect(sentence(page)).toContainText('error rate');
  await button(page, /^All figures/).click();
  await expect(page.getByRole('table', { name: /^Variants in “Thundering herd”/ })).toBeVisible();
});

test('a picture of Compare waits for the runs, and has all that the tab scrolls through', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await page.goto('/#/circuit-breaker/compare');
  await expect(page.getByRole('table', { name: 'Variants' })).toHaveAttribute('aria-busy', 'true');
  await command(page, 'Save a picture');
  const preview = page.getByAltText('Preview');
  await expect(preview).toBeVisible();
  const table = page.locator('main table');
  expect(await table.getAttribute('aria-busy')).toBe('false');
  const { y = 0, height = 0 } = (await table.boundingBox()) ?? {};
  expect(y + height).toBeGreaterThan(500);
  expect(await preview.evaluate((image: HTMLImageElement) => image.naturalHeight)).toBeGreaterThan(
    y + height,
  );
  await expect(page).toHaveURL(/\/compare$/);
});

test('a built system has the curve of its traffic, with lines for a second setting', async ({ page }) => {
  await page.goto('/#/build');
  await button(page, 'Shop with payments').click();
  await button(page, 'Run').click();
  await button(page, 'Compare').click();
  await expect(sentence(page)).toHaveText(
    /^Traffic up to .*: error rate below 1 %\. From .* on: above 1 %\.$/,
  );
  await page.getByRole('textbox', { name: 'Traffic' }).fill('100');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Changed settings: Traffic 100')).toBeVisible();
  await rows(page).getByRole('button').click();
  await button(page, 'Back to Compare').click();
  await expect(page.getByRole('textbox', { name: 'Traffic' })).toHaveValue('100 req/s');
  await page.getByRole('combobox', { name: 'Lines' }).selectOption({ label: 'by client timeout' });
  await expect(rows(page).getByRole('listitem')).toHaveCount(4);
});

test('an outage has its incident once the cause is known, and a link to a sweep opens Compare', async ({
  page,
}) => {
  await page.goto('/#/outages/twilio-2013/compare');
  await button(page, 'Show them anyway').click();
  await expect(page.getByRole('heading', { name: 'The incident' })).toBeVisible();
  await expect(sentence(page)).toContainText('wrong charges');
  await rows(page).getByRole('button').click();
  await button(page, 'Back to Compare').click();
  await expect(sentence(page)).toContainText('wrong charges');

  await page.goto('about:blank');
  await page.goto(
    momentLink('graphql-n-plus-one', {
      w: ['topology', 'sweep'],
      i: [[3e6, 'crash', 'db']],
      b: [[[0, 1], 4e6]],
      t: [4e6, 9e9],
    }),
  );
  await expect(page.getByRole('heading', { name: 'Your faults' })).toBeVisible();
  await expect(rows(page).getByRole('listitem')).toHaveCount(2);
});
