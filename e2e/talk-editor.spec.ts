/** A speaker collects slides from three labs, edits them, and finds all of it again in another browser. */
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import {
  barriers,
  clock,
  command,
  drop,
  expect,
  goTo,
  isAlive,
  openAt,
  press,
  test,
  workbench,
} from './support';

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const slide = (page: Page, number: number) =>
  page.getByRole('listitem', { name: `Slide ${number}`, exact: true });
const select = (page: Page, number: number) => slide(page, number).getByRole('button').first().click();
const work = (page: Page) => page.getByRole('region', { name: 'Your work' });

async function expectOrder(page: Page, headings: readonly RegExp[]): Promise<void> {
  await expect(page.getByRole('list', { name: 'Slides' }).getByTitle('Drag to reorder')).toHaveText(headings);
}

async function fileCommand(page: Page, title: string): Promise<void> {
  await button(page, 'File').click();
  await workbench(page).pick(title);
}

async function download(page: Page, save: () => Promise<void>): Promise<string> {
  const saving = page.waitForEvent('download');
  await save();
  return readFileSync(await (await saving).path(), 'utf8');
}

test('a slide keeps its followed request and its bar, and only a proposed caption follows the moment', async ({
  page,
}) => {
  const dialog = page.getByRole('dialog');
  const [path, label] = [
    page.getByRole('figure', { name: 'Critical path' }),
    page.locator('[data-replay]').getByText(/^request #/),
  ];
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'load-balancing', 4, [2e6, 'crash', 's1']);
  for (const own of [null, 'My own words']) {
    await press(page, 't');
    if (own !== null) await dialog.getByLabel('Caption').fill(own);
    await button(dialog, 'Done').click();
  }
  await page
    .getByRole('button', { name: /^Follow slowest/ })
    .first()
    .click();
  await page.getByRole('list', { name: 'Hops' }).getByRole('button').nth(1).click();
  const sentence = page.getByRole('region', { name: 'Followed request' }).locator('p');
  await expect(sentence).toContainText(/lb picks s\d/);
  const [sums, request] = [(await path.textContent()) ?? '', await label.innerText()];
  await press(page, 't');
  await button(dialog, 'Edit talk').click();
  const captionOf = (number: number): Locator => slide(page, number).getByLabel('Caption');
  await select(page, 1);
  const proposed = await captionOf(1).inputValue();
  const replace = async (number: number, says: string): Promise<void> => {
    await select(page, number);
    await button(slide(page, number), 'Replace with the moment on screen').click();
    await expect(dialog).toContainText(`Slide ${number} has the moment on screen now, ${says}.`);
  };
  await replace(2, 'and keeps its texts');
  await expect(captionOf(2)).toHaveValue('My own words');
  await replace(1, 'with a new caption');
  await expect(captionOf(1)).toHaveValue(/lb picks s\d/);
  await button(dialog, 'Undo').click();
  await expect(captionOf(1)).toHaveValue(proposed);

  const file = JSON.parse(await download(page, () => fileCommand(page, 'Save as a file'))) as {
    slides: unknown[];
  };
  const packed = deflateRawSync(JSON.stringify({ ...file, slides: file.slides.slice(2) })).toString(
    'base64url',
  );
  const expectRequest = async (): Promise<void> => {
    await expect(path).toHaveText(sums);
    await expect(path).toBeInViewport({ ratio: 1 });
    await expect(label).toHaveText(request);
  };
  await page.setViewportSize({ width: 1024, height: 768 });
  await select(page, 3);
  await button(slide(page, 3), 'Present from here').click();
  await expect(page.getByRole('img', { name: 'Slide 3 of 3' })).toHaveAttribute('data-phase', 'standing');
  await expectRequest();
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('My own words');
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(proposed);
  await expect(path.or(label)).toHaveCount(0);
  for (const mode of ['', '/embed']) {
    await page.goto('about:blank');
    await page.goto(`/#/talk${mode}/g/2.${packed}.e`);
    await expectRequest();
  }
});

test('a slide that is opened in its lab stays selected, also after a reload', async ({ page }) => {
  await openAt(page, 'load-balancing', 4);
  for (const then of ['Done', 'Done', 'Edit talk']) {
    await press(page, 't');
    await button(page.getByRole('dialog'), then).click();
  }
  await select(page, 2);
  await button(slide(page, 2), 'Open in its lab').click();
  await expect(page.getByText(/^Slide 2: /)).toBeVisible();
  await page.reload();
  await expect(page.getByText(/^Your run: /)).toBeVisible();
  await command(page, 'Edit talk');
  await button(page, 'Replace with the moment on screen').click();
  await expect(page.getByRole('dialog')).toContainText('Slide 2 has the moment on screen now');
});

test('a talk from three labs is edited, saved with all work, and restored', async ({
  page,
  browser,
  baseURL,
}) => {
  const dialog = page.getByRole('dialog');
  await openAt(page, 'load-balancing', 4, [2e6, 'crash', 's1']);
  await workbench(page).addToTalk();
  await expect(dialog.getByLabel('Caption')).toHaveValue(/s1/);
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await dialog.getByLabel('Caption').fill('<b>One</b> is down');
  await button(dialog, 'Done').click();
  await goTo(page, 6);
  await press(page, 't');
  await expect(dialog.getByRole('checkbox', { name: /^Play on from slide 1/ })).toBeChecked();
  await button(dialog, 'Go to another lab').click();
  await page.getByRole('link', { name: 'Raft' }).first().click();
  await isAlive(page);
  await workbench(page).addToTalk();
  await expect(dialog).toHaveAccessibleName('Slide 3 added');
  await page.keyboard.press('Escape');
  await openAt(page, 'retries', 3);
  await workbench(page).addToTalk();
  await button(dialog, 'Edit talk').click();

  const [first, second, raft, retries] = [
    /Load balancing at 4.*Crash s1/,
    /balancing at 6/,
    /Raft/,
    /Retries at 3/,
  ];
  await dialog.getByLabel('Title of the talk').fill('Failures');
  await button(slide(page, 4), 'Move up').press('Enter');
  await expect(button(slide(page, 3), 'Move up')).toBeFocused();
  await expectOrder(page, [first, second, retries, raft]);
  // A scroll between the press and the first move would cancel the drag.
  await slide(page, 2).scrollIntoViewIfNeeded();
  await slide(page, 3).getByTitle('Drag to reorder').dragTo(slide(page, 2));
  await expectOrder(page, [first, retries, second, raft]);
  await select(page, 3);
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await select(page, 4);
  await button(slide(page, 4), 'Replace with the moment on screen').click();
  await expectOrder(page, [first, retries, second, retries]);
  await button(slide(page, 2), 'Delete slide').dblclick();
  await expectOrder(page, [first, second, retries]);
  await page.keyboard.press('Escape');
  await press(page, 'ControlOrMeta+k');
  await dialog.getByRole('combobox').fill('edit talk');
  await page.keyboard.press('Enter');
  await button(dialog, 'Undo').click();
  await button(dialog, 'Undo').click();
  await button(dialog, 'Add a title slide').click();
  const order = [/Title slide/, first, retries, second, raft];
  await expectOrder(page, order);
  expect(await barriers(page, '[role="dialog"]')).toEqual([]);
  const file = await download(page, () => fileCommand(page, 'Save as a file'));
  await select(page, 4);
  await button(slide(page, 4), 'Open in its lab').click();
  await expect(page.getByText(/^Slide 4: Load balancing at 6/)).toBeVisible();
  await expect(page.getByText('this run may differ')).toHaveCount(0);
  await press(page, 's');
  await expect(workbench(page).undo).toBeEnabled();
  await page.getByRole('link', { name: 'Faultline: all labs' }).click();
  await expect(work(page).getByRole('link', { name: /^Run Load balancing/ })).toBeVisible();
  const backup = await download(page, () => button(page, 'Save all work').click());

  const fresh = await browser.newPage({ baseURL });
  await fresh.goto('/');
  await expect(button(fresh, 'Save all work')).toBeVisible();
  await expect(work(fresh)).toHaveCount(0);
  await drop(fresh, backup);
  await work(fresh)
    .getByRole('link', { name: /^Talk Failures 5 slides/ })
    .click();
  await expectOrder(fresh, order);
  await select(fresh, 2);
  await expect(slide(fresh, 2).getByLabel('Caption')).toHaveValue('<b>One</b> is down');
  await fileCommand(fresh, 'Delete talk');
  await drop(fresh, file.replace('"atSec": 4', '"atSec": "soon"'));
  await expect(fresh.getByRole('alert')).toContainText('mine.json was not opened: Slide 2: atSec');
  await drop(fresh, file);
  await expectOrder(fresh, order);
  await fresh.getByRole('link', { name: 'All labs' }).click();
  await work(fresh)
    .getByRole('link', { name: /^Run Load balancing/ })
    .click();
  await expect(fresh.getByText(/^Your run: Load balancing/)).toBeVisible();
  await clock(fresh).toBeGreaterThanOrEqual(6);
  await fresh.close();
});
