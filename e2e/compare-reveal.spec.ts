/** A matrix whose columns are revealed in turn: in *Guess first*, on a slide and in an embed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import type { CompareResult } from '../src/library/compare-types';
import { writeTalk, type RunSlide } from '../src/scenario/formats/talks/talk';
import { expectSpokenMatrix } from './spoken-table';
import {
  barriers,
  command,
  expect,
  goTo,
  isAlive,
  openLab,
  sim,
  test,
  testedLabs,
  workbench,
} from './support';

const table = (page: Page): Locator => page.getByRole('table', { name: 'Variants' });
const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const isFull = (page: Page): Promise<void> =>
  expect(table(page)).toHaveAttribute('aria-busy', 'false', { timeout: 60_000 });
/** The figures that a reader can see. */
const figures = (page: Page): Locator => table(page).locator('[data-value]').filter({ visible: true });
const values = (page: Page): Promise<unknown[]> =>
  figures(page).evaluateAll((cells) => cells.map(({ dataset }) => [dataset.value, dataset.mark]));
const hasMatrix = (lab: string): boolean =>
  existsSync(join(import.meta.dirname, '../src/labs', lab, 'situations.ts'));
const matrixOf = (lab: string): RunSlide => ({ lab, compare: true, atSec: 0, caption: '' });

function linkOf(slides: RunSlide[], mode = ''): string {
  const packed = deflateRawSync(JSON.stringify(writeTalk({ title: 'Choices', slides })));
  return `/#/talk${mode}/g/2.${packed.toString('base64url')}.e`;
}

async function isOnSlide(page: Page, position: string): Promise<void> {
  await expect(page.getByRole('img', { name: `Slide ${position}` })).toHaveAttribute(
    'data-phase',
    'standing',
  );
}

test('Guess first takes one guess for each column, reveals them in turn, and stores nothing', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#/retries/compare');
  await isFull(page);
  await button(page, 'Guess first').click();
  await expect(figures(page)).toHaveCount(0);
  await expect(table(page).getByRole('link')).toHaveCount(0);
  await expect(table(page).locator('td').getByRole('button')).toHaveText(['Show the result']);
  await expect(button(page, 'Show the result')).toHaveAttribute('aria-disabled', 'true');
  await page.getByRole('radio', { name: 'No retries is best in Random errors' }).check();
  await button(page, 'Show the result').click();
  await expect(figures(page)).toHaveCount(6);
  await expect(page.getByText('Immediate retries is best, and your guess was No retries.')).toBeVisible();
  expect(await barriers(page)).toEqual([]);

  for (const key of ['ArrowDown', 'ArrowDown', 'Tab']) await page.keyboard.press(key);
  await button(page, 'Show the result').press('Enter');
  await expect(page.getByText('Short outage: your guess, Exponential backoff, is best.')).toBeVisible();
  await figures(page).first().click();
  await button(page, 'Back to Compare').click();
  await expect(figures(page)).toHaveCount(12);

  await page.setViewportSize({ width: 390, height: 664 });
  await button(page, 'Next situation').click();
  await page.getByRole('radio').first().check();
  await expect(button(page, 'Show the result')).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: /^Next lab/ }).click();
  await expect(page).toHaveTitle(/^Cache stampede/);
  await isAlive(page);
  await command(page, 'compare all');
  await expect(page.getByRole('radio').first()).not.toBeChecked();
  await page.reload();
  await expect(button(page, 'Guess first')).toHaveAttribute('aria-pressed', 'false');
});

test('a slide has the matrix of the tab, with the speaker’s fault and its figure', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLab(page, 'retries');
  await goTo(page, 12);
  await command(page, 'crash api');
  await command(page, 'compare all');
  await isFull(page);
  await page.getByRole('combobox', { name: 'Figure' }).selectOption('error rate');
  const ofTab = await values(page);
  await table(page).click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('t');
  await expect(page.getByRole('dialog')).toContainText('Retries: Compare');
  await button(page, 'Done').click();
  await button(page, 'Present').click();
  await isOnSlide(page, '1 of 1');
  await isFull(page);
  for (let column = 0; column < 5; column++) {
    await expect(figures(page)).toHaveCount(column * 6);
    await expect(page.getByText(/^Which variant is best in/).filter({ visible: true })).toHaveCount(1);
    await page.keyboard.press('PageDown');
  }
  await expect.poll(() => values(page)).toEqual(ofTab);
  expect(await barriers(page)).toEqual([]);
  await page.keyboard.press('PageUp');
  await expect(figures(page)).toHaveCount(24);

  await page.goto('/#/talks');
  await button(page, 'Open in its lab').click();
  await expect(table(page)).toContainText('Crash api at 12 s');
});

test('a matrix is one slide of its talk, and needs no network', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  const run = { lab: 'retries', atSec: 2, caption: 'A run.' };
  await page.goto(linkOf([run, matrixOf('cap'), { ...run, atSec: 3, playsOn: true }, matrixOf('gossip')]));
  await isOnSlide(page, '1 of 4');
  await page.context().setOffline(true);
  await page.keyboard.press('PageDown');
  await isFull(page);
  const columns = (await table(page).getByRole('columnheader').count()) - 1;
  for (let column = 1; column <= columns; column++) {
    await page.keyboard.press('PageDown');
    await expect(table(page).locator('tbody tr:first-child td[data-hidden="false"]')).toHaveCount(column);
    await isOnSlide(page, '2 of 4');
  }
  await page.keyboard.press('PageDown');
  await isOnSlide(page, '3 of 4');
  await page.context().setOffline(false);
  await page.reload();
  await isOnSlide(page, '3 of 4');
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('list', { name: 'Rows at the marker' })).toBeVisible();
  await page.close();
});

test('an embed shows the matrix of a lab, or reveals that of a slide', async ({ page }) => {
  await openLab(page, 'retries');
  await command(page, 'compare all');
  await workbench(page).share('Embed');
  const code = await page.getByRole('textbox', { name: 'Code of the frame' }).inputValue();
  await page.goto('about:blank');
  await page.setViewportSize({ width: 760, height: 640 });
  await page.goto(/src="(.*?)"/.exec(code)?.[1] ?? '');
  await expect(page).toHaveURL(/#\/retries\/embed\/compare\/m\//);
  await isFull(page);
  await expect(figures(page)).toHaveCount(24);
  await expect(page.getByRole('link', { name: 'Open in Faultline' })).toHaveAttribute(
    'href',
    /#\/retries\/compare\/m\//,
  );

  await page.goto('about:blank');
  await page.goto(linkOf([matrixOf('retries')], '/embed'));
  await expect(page.getByText('1 of 5', { exact: true })).toBeVisible();
  await button(page, 'Next').click();
  await expect(figures(page)).toHaveCount(6);
  await page.goto('about:blank');
  await page.goto('/#/retries/embed/compare/m/1.damaged.e');
  await expect(page.getByRole('alert')).toContainText('link');
  await page.goto('about:blank');
  await page.goto('/#/gossip/embed/compare');
  await expect(page.getByRole('heading', { name: 'Healthy' })).toBeVisible();
});

test('a screen reader gets the marks and violations of a slide and an embed, and no hidden result', async ({
  page,
}) => {
  const result = JSON.parse(sim('compare', 'rate-limiting', '--workers=1', '--json')) as CompareResult;
  expect(result.situations.flatMap(({ cells }) => cells.flatMap((cell) => cell.violations))).not.toEqual([]);
  await page.goto(linkOf([matrixOf('rate-limiting')]));
  await isOnSlide(page, '1 of 1');
  await isFull(page);
  await page.keyboard.press('PageDown');
  await expect(figures(page)).toHaveCount(result.variants.length);
  await expectSpokenMatrix(page, result, 1);

  // The page keeps its results.
  await page.goto('/#/rate-limiting/embed/compare');
  await expect(page.getByRole('link', { name: 'Open in Faultline' })).toBeVisible();
  await isFull(page);
  await expectSpokenMatrix(page, result);
});

test('every matrix fits a slide at 1024×768, with text of at least 14 px @slow', async ({ page }) => {
  test.setTimeout(1_200_000);
  await page.setViewportSize({ width: 1024, height: 768 });
  for (const id of testedLabs.filter(hasMatrix)) {
    await page.goto('about:blank');
    await page.goto(linkOf([matrixOf(id)]));
    await isFull(page);
    const { leastPx, overflowPx } = await table(page).evaluate((shown: HTMLElement) => {
      const sizes = [...shown.querySelectorAll('*')].map((one) => parseFloat(getComputedStyle(one).fontSize));
      const { scrollHeight, clientHeight } = shown.parentElement ?? shown;
      const scale = shown.getBoundingClientRect().width / shown.offsetWidth;
      return { leastPx: Math.min(...sizes) * scale, overflowPx: scrollHeight - clientHeight };
    });
    expect.soft(leastPx, id).toBeGreaterThanOrEqual(14);
    expect.soft(overflowPx, id).toBeLessThanOrEqual(1);
  }
});
