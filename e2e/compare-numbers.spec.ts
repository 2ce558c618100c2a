/**
 * The user's own numbers in *Compare*. `labs/situation-laws.test.ts` has the laws of their runs, and
 * `features/compare/plan.test.ts` checks that page and command line plan the same ones.
 */
import type { Locator, Page } from '@playwright/test';
import type { CompareResult } from '../src/library/compare-types';
import { barriers, chart, command, expect, sim, test, workbench } from './support';

const table = (page: Page): Locator => page.getByRole('table', { name: 'Variants' });
const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const field = (page: Page, name: string): Locator => table(page).getByRole('textbox', { name, exact: true });

async function enter(input: Locator, text: string): Promise<void> {
  await input.fill(text);
  await input.press('Enter');
}

/** The table is complete, and one of its columns has the figures of the command line. */
async function expectColumn(page: Page, column: number, ...words: string[]): Promise<void> {
  const [{ cells }] = (JSON.parse(sim('compare', ...words, '--workers=1', '--json')) as CompareResult)
    .situations;
  const shown = () =>
    table(page)
      .locator(`td:nth-of-type(${column}) [data-value]`)
      .evaluateAll((all) => all.map(({ dataset }) => Number(dataset.value)));
  await expect.poll(shown).toEqual(cells.map(({ mean }) => mean));
  await expect(table(page)).toHaveAttribute('aria-busy', 'false');
}

test('typed numbers run, are one with Settings, and go into Markdown, links, embeds and slides', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#/retries/compare');
  const [load, errors] = [field(page, 'Load').first(), field(page, 'Error rate')];
  await enter(load, '35');
  await enter(errors, '5 s');
  await expect(table(page).getByRole('alert')).toHaveText(
    'The error rate must be from 0.1 % to 100 %, not “5 s”: “s” is no unit for it.',
  );
  await expect(errors).toHaveValue('20 %');
  await enter(errors, '1,8%');
  await errors.press('ArrowUp');
  const words = ['retries', '--with=load=35%', '--with=error-rate=2%'];
  await expectColumn(page, 1, ...words, '--situation=occasional-errors');
  await expect(field(page, 'Load').last()).toHaveValue('35 %');
  await expect(errors).toBeFocused();
  expect(await barriers(page)).toEqual([]);

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, 'Copy as Markdown').click();
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  expect(markdown.replace(/\(\S+\)\n$/, '')).toBe(
    sim('compare', ...words, '--workers=1', '--markdown').replace(/\(\S+\)\n$/, ''),
  );

  const settings = await workbench(page).openTool('Settings');
  await expect(settings.getByRole('searchbox')).toBeInViewport();
  const traffic = settings.getByRole('textbox', { name: 'Traffic' });
  await expect(traffic).toHaveValue('17.5');
  await enter(traffic, '25');
  await expect(load).toHaveValue('50 %');
  await enter(settings.getByRole('textbox', { name: 'Error rate' }), '0.05');
  await expect(errors).toHaveValue('5 %');
  await expect(table(page)).not.toContainText('Your faults');
  await button(page, 'Reset the load to 60 %').first().click();
  await expect(traffic).toHaveValue('30');
  await button(page, 'Reset all').click();
  await expect(errors).toHaveValue('20 %');

  const link = /\((\S+)\)\n$/.exec(markdown)?.[1] ?? '';
  for (const address of [link.replace('/compare/', '/embed/compare/'), link]) {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(load).toHaveValue('35 %');
    await expect(errors).toHaveValue('2 %');
  }
  await command(page, 'add to talk');
  await button(page, 'Done').click();
  await button(page, 'Present').click();
  await expect(field(page, 'Load')).toHaveCount(0);
  await expect(table(page)).toContainText('35 % busy; 2 % of calls fail');
});

test('a distance runs on real links, a cell plays on them, and Back keeps the number', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#/replication/compare');
  await enter(field(page, 'Round trip between replicas'), '70');
  await expectColumn(page, 1, 'replication', '--with=replica-distance=70', '--situation=healthy');
  await expect(table(page)).toContainText(/writes resume after [\d.]+ s.*writes do not resume/);
  await table(page)
    .getByRole('row', { name: /^Synchronous/ })
    .locator('td > button')
    .first()
    .click();
  const settings = await workbench(page).openTool('Settings');
  const network = settings.getByRole('button', { name: /^Network/ });
  await expect(network).toHaveText('real distances');
  await page.reload();
  await expect(network).toHaveText('real distances');
  await button(page, 'Compare').click();
  await expect(field(page, 'Round trip between replicas')).toHaveValue('70 ms');
  await expect(page.getByText('Changed settings')).toBeHidden();

  await button(page, 'Diagram').click();
  await expect(network).toHaveText('demo network');
  await expect(chart(page, 'latency')).toContainText('demo network');
  await network.click();
  await page.getByRole('menuitemradio', { name: 'real distances' }).click();
  await expect(chart(page, 'latency')).not.toContainText('demo network');
});

test('long runs wait for the user, and a number after a lesson step adds no column', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#/circuit-breaker');
  await button(page, /^Step 1: /).click();
  await expect(button(page, /^Step 1: /)).toHaveAttribute('aria-current', 'step');
  await button(page, 'Compare').click();
  await enter(field(page, 'Traffic'), '50');
  await expect(page.getByText('Your numbers: traffic 50 req/s.')).toBeVisible();
  await expect(table(page)).not.toContainText('Your faults');
  await enter(field(page, 'Peak traffic'), '2000');
  await enter(field(page, 'Length of the blip'), '60 s');
  await expect(table(page).locator('[data-notice]')).toContainText(
    /take about .* lower the length of the blip or the peak traffic/,
  );
  await expect(table(page)).toHaveAttribute('aria-busy', 'false');
  await button(page, 'Run anyway').click();
  await expect(table(page)).toHaveAttribute('aria-busy', 'true');
  await button(page, 'Reset all').click();
  await expect(page.getByText('Your numbers:')).toBeHidden();
  await expectColumn(page, 2, 'circuit-breaker', '--situation=blip');
});
