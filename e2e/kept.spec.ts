/** The storage of the browser: runs that outlive a visit, in every tab, and pages that go on where nothing can be kept. */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import {
  clock,
  command,
  expect,
  fact,
  isAlive,
  node,
  openAt,
  openLab,
  openTool,
  test,
  workbench,
} from './support';

/** The line that offers a run that was kept. */
function offer(page: Page) {
  return page.getByRole('status').filter({ hasText: /^Your run of \d+:\d\d.* is saved/ });
}

async function crash(page: Page, id: string): Promise<void> {
  await node(page, id).click({ position: { x: 20, y: 14 } });
  await page.keyboard.press('x');
  await expect(node(page, id)).toContainText('crash');
}

async function visitAgain(page: Page): Promise<void> {
  await page.goto('about:blank');
  await page.goto('/#/load-balancing');
}

test('a run is offered on the next visit, opens where it was, and can be deleted', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await crash(page, 's2');
  await page.keyboard.press('Escape');
  const made = await fact(page, 'trace hash');
  await visitAgain(page);
  await expect(offer(page)).toContainText('at 2.000 s');
  await isAlive(page);
  await offer(page).getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByRole('button', { name: 'Play from here' })).toBeVisible();
  await clock(page).toBe(2);
  expect(await fact(page, 'trace hash')).toBe(made);
  await expect(offer(page)).toBeHidden();
  await visitAgain(page);
  await offer(page).getByRole('button', { name: 'All recent runs…' }).click();
  const run = page.getByRole('dialog', { name: 'Recent runs' }).getByRole('listitem');
  await expect(run).toContainText('Crash s2');
  await run.getByRole('button', { name: /^Delete the run of/ }).click();
  await run.getByRole('button', { name: 'Undo' }).click();
  await expect(run).toContainText('Crash s2');
  await page.evaluate(() => {
    // The database refuses two transactions: the deletion, and the read that would verify it.
    const { prototype } = IDBDatabase;
    const original = Object.getOwnPropertyDescriptors(prototype).transaction;
    let refusals = 0;
    prototype.transaction = () => {
      if (++refusals === 2) Object.defineProperty(prototype, 'transaction', original);
      throw new DOMException('The disk failed.', 'UnknownError');
    };
  });
  await run.getByRole('button', { name: /^Delete the run of/ }).click();
  await expect(run.getByRole('alert')).toContainText('did not delete this run');
  await run.getByRole('button', { name: /^Delete the run of/ }).click();
  await expect(run).toContainText('is deleted');
  await visitAgain(page);
  await isAlive(page);
  await command(page, 'recent runs');
  await expect(page.getByText('There are no recent runs yet')).toBeVisible();
  await expect(offer(page)).toBeHidden();
});

test('two tabs of a lab keep a run each, and opening one keeps the run on screen @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 1);
  await crash(page, 's1');
  const other = await page.context().newPage();
  await openAt(other, 'load-balancing', 1);
  await crash(other, 's3');
  await other.close({ runBeforeUnload: true });
  // This way of closing does not wait for the tab, and the list is read only once.
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain('"target":"s3"');
  await command(page, 'recent runs');
  const runs = page.getByRole('dialog', { name: 'Recent runs' }).getByRole('listitem');
  await expect(runs).toHaveCount(2);
  await expect(runs.filter({ hasText: 'Crash s1' })).toContainText('on screen');
  await runs
    .filter({ hasText: 'Crash s3' })
    .getByRole('button', { name: /^Open the run of/ })
    .click();
  await expect(node(page, 's3')).toContainText('crash');
  await expect(page.getByRole('status').filter({ hasText: 'Play from here' })).toBeVisible();
  await command(page, 'recent runs');
  await expect(runs.filter({ hasText: 'Crash s3' })).toContainText('on screen');
  await expect(runs.filter({ hasText: 'Crash s1' }).getByRole('button', { name: 'Open' })).toBeVisible();
});

test('a draft that cannot be read is kept as it is, and can be saved as a file @slow', async ({ page }) => {
  const text = '{"savedAtMs":1,"moment":{"__proto__":{"polluted":1}}}';
  await page.goto('/');
  await page.evaluate((draft) => {
    localStorage.setItem('faultline.draft.load-balancing', draft);
  }, text);
  await openLab(page, 'load-balancing');
  await command(page, 'recent runs');
  const run = page.getByRole('dialog', { name: 'Recent runs' }).getByRole('listitem');
  await expect(run).toContainText('__proto__, which is not allowed.');
  await expect(offer(page)).toBeHidden();
  const saving = page.waitForEvent('download');
  await run.getByRole('button', { name: 'Save as a file' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toBe(text);
});

/** A page of its own, whose browser has this done to it first. */
async function pageWith(browser: Browser, impact: () => void): Promise<{ page: Page; errors: string[] }> {
  const page = await (await browser.newContext()).newPage();
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.addInitScript(impact);
  return { page, errors };
}

const block = (): void => {
  const refuse = (): never => {
    throw new DOMException('Access is denied for this document.', 'SecurityError');
  };
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
    Object.defineProperty(window, name, { get: refuse });
};

const fill = (): void => {
  const refuse = (): never => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  };
  Storage.prototype.setItem = refuse;
  IDBObjectStore.prototype.put = refuse;
};

for (const [what, impact, sentence] of [
  ['blocked', block, 'does not allow the page to store data'],
  ['full', fill, 'storage is full'],
] as const) {
  test(`with storage that is ${what} a lab runs, and whoever changes something is told once @slow`, async ({
    browser,
  }) => {
    const { page, errors } = await pageWith(browser, impact);
    await openLab(page, 'load-balancing');
    const told = page.getByRole('status').filter({ hasText: sentence });
    await expect(told).toBeHidden();
    const settings = await openTool(page, 'Settings');
    await page.getByRole('separator', { name: 'Resize the panel' }).focus();
    await page.keyboard.press('ArrowLeft');
    await expect(told).toHaveCount(1);
    await expect(told).toBeHidden();
    await workbench(page).help('Dark theme');
    await settings.getByRole('button', { name: 'Close Settings' }).click();
    await crash(page, 's2');
    await clock(page).toBeGreaterThan(3);
    await expect(told).toBeHidden();
    expect(errors).toEqual([]);
    await page.context().close();
  });
}

test('the seed and hash in Inspect stay folded or unfolded, as they were left', async ({ page }) => {
  const hash = page.getByText('trace hash');
  const summary = page.getByText('Seed and hash of this run');
  await openAt(page, 'raft', 2);
  await workbench(page).openInspect('State');
  for (const isOpen of [false, true]) {
    await visitAgain(page);
    await openAt(page, 'raft', 2);
    // Without a selection, the tab Events opens unless they are unfolded.
    if (!isOpen) await page.getByRole('button', { name: 'State', exact: true }).click();
    await expect(summary).toBeVisible();
    await expect(hash).toBeVisible({ visible: isOpen });
    await summary.click();
    await expect(hash).toBeVisible({ visible: !isOpen });
  }
  await page.waitForFunction(() => localStorage.getItem('faultline.prefs')?.includes('"runFacts":false'));
  await expect(summary).toBeVisible();
});

test('with storage that is damaged a lab runs @slow', async ({ browser }) => {
  const { page, errors } = await pageWith(browser, () => {
    const names = ['faultline.prefs', 'faultline.layout.raft', 'faultline.draft.raft'];
    const panels = ['columns:labs:middle:panel', 'rows:view:charts'];
    for (const name of [...names, ...panels.map((one) => `react-resizable-panels:faultline.${one}`)])
      localStorage.setItem(name, '{"middle":');
  });
  await openLab(page, 'raft');
  await expect(page.getByRole('button', { name: 'Settings' })).toBeVisible();
  expect(errors).toEqual([]);
  await page.context().close();
});
