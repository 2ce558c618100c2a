/** Moments that travel: links, recordings, scenario files, and drafts that outlive a reload. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import {
  clip,
  clock,
  command,
  expect,
  fact,
  isAlive,
  momentLink,
  node,
  openAt,
  openFile,
  openTool,
  seconds,
  test,
  workbench,
} from './support';

const releasedMoments = JSON.parse(
  readFileSync(join(import.meta.dirname, '../src/app/features/share/released/moments.json'), 'utf8'),
) as { lab: string; link: string; us: number }[];

/** A run with a past that was changed, paused after a second: s2 crashed, and on another branch s3. */
async function changedPast(page: Page): Promise<void> {
  const inputs = ['s2', 's3'].map((server) => [500_000, 'crash', server]);
  const branches = [
    [[0, 1], 3_000_000],
    [[1, 1], 1_000_000, 0, 1, 'after Crash s3'],
  ];
  await page.goto(momentLink('load-balancing', { i: inputs, b: branches, c: 'b1', t: [1_000_000, 9e9] }));
  await expect(node(page, 's3')).toContainText('crashed');
  await clock(page).toBe(1);
}

test('released links open at their time, in the built page too', async ({ page }) => {
  for (const { lab, link, us } of releasedMoments.slice(0, 3)) {
    await page.goto(`/${link}`);
    await expect(page.getByRole('status').filter({ hasText: 'Play from here' })).not.toContainText('another');
    await expect.poll(() => page.evaluate(() => window.faultline?.run())).toMatchObject({ lab, us });
  }
});

test('a link opens the same moment elsewhere, paused, with the same hash and the same branches @quick', async ({
  page,
  browser,
}) => {
  await changedPast(page);
  const link = await workbench(page).copyLink();
  expect(link.length).toBeLessThan(600);
  const made = await fact(page, 'trace hash');
  const elsewhere = await browser.newContext();
  const other = await elsewhere.newPage();
  await other.goto(link);
  const line = other.getByRole('status').filter({ hasText: 'Play from here' });
  await expect(line).toContainText('Load balancing at 1.000 s, seed 7, 2 faults or changes, 2 branches');
  await expect(line).not.toContainText('another version');
  await clock(other).toBe(1);
  await expect(node(other, 's3')).toContainText('crashed');
  await expect(clip(other, 'Crash s3')).toBeAttached();
  expect(await fact(other, 'trace hash')).toBe(made);
  await other.getByRole('button', { name: 'Play from here' }).click();
  await clock(other).toBeGreaterThan(1);
  await expect(line).toBeHidden();
  await elsewhere.close();
});

test('a run that differs opens at its time, says so, and marks nothing by number', async ({ page }) => {
  // Far more events happen by these times.
  const stored = { e: 3, r: 'aba57b95', t: [4_000_000, 50], m: [[0, 2_000_000, 20, 'calm', 'm1']], q: 12 };
  const run = { i: [[3_000_000, 'crash', 's2']], b: [[[0, 1], 4_000_000]], h: '0123456789abcdef' };
  const link = momentLink('load-balancing', { ...stored, ...run });
  const notice = page.getByText(
    /Made by another version; this run may differ\. The request .* is not marked/,
  );
  await page.goto(link);
  await expect(notice).toBeVisible();
  await clock(page).toBe(4);
  await expect(node(page, 's2')).toContainText('crashed');
  await page
    .getByRole('button', { name: /^Bookmark at .*: calm/ })
    .first()
    .click();
  await clock(page).toBe(2);

  await page.goto('about:blank');
  await page.goto(link.replace('/m/', '/embed/m/'));
  await expect(notice.first()).toBeVisible();
  await expect.poll(() => page.evaluate(() => window.faultline?.run())).toMatchObject({ us: 4_000_000 });
});

test('hostile and broken links leave the lab as it is, with one sentence', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const packed = (text: string | Uint8Array): string => deflateRawSync(text).toString('base64url');
  // The browser unpacks, and the worker checks the settings. `share/link.test.ts` has the other mistakes.
  const rows: [code: string, sentence: string][] = [
    ['1.____', 'it cannot be unpacked, so it is cut off or damaged.'],
    [`1.${packed(new Uint8Array(10_000_000))}`, 'unpacked it would hold more than 1000000 bytes.'],
    [
      `1.${packed('{"e":1,"r":"","k":{"lb.wings":2},"s":7,"b":[[[],1]],"t":[0,0],"p":1}')}`,
      'lb.wings is not a setting of this scenario',
    ],
  ];
  for (const [code, sentence] of rows) {
    await page.evaluate((to) => {
      location.hash = to;
    }, `#/load-balancing/m/${code}`);
    const alert = page.getByRole('alert').filter({ hasText: sentence });
    await expect(alert).toContainText('The link was not opened:');
    await alert.getByRole('button', { name: 'Dismiss' }).click();
    expect(await seconds(page)).toBe(2);
  }
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('alert')).toContainText('lb.wings is not a setting of this scenario');
  await isAlive(page);
});

test('a recording is saved and opened again, in another lab too', async ({ page }) => {
  await changedPast(page);
  const made = await fact(page, 'trace hash');
  const saving = page.waitForEvent('download');
  await command(page, 'save this run');
  const download = await saving;
  expect(download.suggestedFilename()).toMatch(/^load-balancing-[\d.]+s\.faultline\.json$/);
  const text = readFileSync(await download.path(), 'utf8');
  await openAt(page, 'cache-patterns', 2);
  await openFile(page, 'mine.faultline.json', text);
  await expect(page.getByText('mine.faultline.json: Load balancing at 1.000 s')).toBeVisible();
  await clock(page).toBe(1);
  expect(await fact(page, 'trace hash')).toBe(made);
});

test('files that are broken leave the run as it is, with one sentence', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  // The page reads a recording, and a worker a scenario. `formats/file.test.ts` has the other mistakes.
  const rows: [content: string, sentence: string][] = [
    ['{"faultline":"recording"', 'it is not JSON'],
    [
      '{"version":1,"title":"x","seed":1,"pace":1,"nodes":[{"id":"a","kind":"teapot","at":[0,0]}],"links":[]}',
      'teapot',
    ],
  ];
  for (const [content, sentence] of rows) {
    await openFile(page, 'broken.json', content);
    const alert = page.getByRole('alert').filter({ hasText: sentence });
    await expect(alert).toContainText('broken.json was not opened:');
    await alert.getByRole('button', { name: 'Dismiss' }).click();
    expect(await seconds(page)).toBe(2);
  }
});

test('a scenario is saved with its knobs, opened by a drop, and then travels as a link', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await openTool(page, 'Settings');
  const rate = page.getByRole('textbox', { name: 'Traffic' });
  await rate.fill('25');
  await rate.press('Enter');
  const saving = page.waitForEvent('download');
  await command(page, 'save the scenario');
  const text = readFileSync(await (await saving).path(), 'utf8');
  expect(JSON.parse(text)).toMatchObject({ version: 2, seed: 7 });
  const transfer = await page.evaluateHandle((content) => {
    const data = new DataTransfer();
    data.items.add(new File([content], 'own.json', { type: 'application/json' }));
    return data;
  }, text);
  await page.dispatchEvent('body', 'drop', { dataTransfer: transfer });
  await expect(page.getByText(/^Opened own\.json/)).toBeVisible();
  await expect(rate).toHaveValue('25');
  expect(await workbench(page).copyLink()).toContain('#/build/m/');
});

test('a run of many inputs gets a link with a note on its length, and a file', async ({ page }) => {
  const inputs = Array.from({ length: 400 }, (_, i) => [
    (i * i * 7919) % 9_999_991,
    'crash',
    `s${1 + (i % 4)}`,
  ]);
  await page.goto(momentLink('load-balancing', { i: inputs, b: [[[0, 400], 0]], t: [0, 0] }));
  await expect(page.getByText('400 faults or changes')).toBeVisible();
  await page.context().grantPermissions(['clipboard-write']);
  await workbench(page).share('Copy link');
  const notice = page.getByRole('status').filter({ hasText: 'Copied a link to Load balancing at 0.000 s' });
  await expect(notice).toContainText(/This link has [\d,]+ characters\. Some chats.* cut links over 2,000/);
  await expect(notice.getByRole('button', { name: 'Save recording' })).toBeVisible();
});
