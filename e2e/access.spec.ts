/** The page by finger, by keyboard, without motion and enlarged; and what it keeps for the next visit. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import {
  barriers,
  clock,
  expect,
  node,
  openAt,
  openFile,
  openLab,
  openReleased,
  openTool,
  placeOf,
  test,
  workbench,
} from './support';

const line = (page: Page) => workbench(page).narration;
const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const edges = (thing: Locator) => thing.evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect);

/** Classes of the elements that scroll sideways. */
function sideways(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('*')]
      .filter((one) => one === document.body || /auto|scroll/.test(getComputedStyle(one).overflowX))
      .filter((one) => one.scrollWidth > one.clientWidth + 1)
      .map((one) => one.className),
  );
}

test('a phone keeps the effect in sight: over a high picture, the action bar and a sheet', async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({
    baseURL,
    viewport: { width: 375, height: 667 },
    hasTouch: true,
    isMobile: true,
  });
  await openAt(page, 'load-balancing', 10);
  await node(page, 's2').tap();
  const bar = page.getByRole('toolbar', { name: 's2' });
  expect((await edges(bar)).bottom).toBeLessThanOrEqual((await edges(line(page))).top);
  await button(bar, 'Crash host').tap();
  await expect(line(page)).toContainText('s2 crashed.');
  await expect(bar).toBeHidden();
  const clients = page.getByRole('group', { name: 'Requests of the clients' });
  await expect(clients).toBeInViewport({ ratio: 1 });
  await expect(clients).toContainText(await node(page, 'clients').locator('b').first().innerText());
  expect(await sideways(page)).toEqual([]);

  // A finger on the picture scrolls the page.
  const { top } = await edges(page.getByRole('main'));
  const finger = await page.context().newCDPSession(page);
  for (const y of [300, 280, 260, 240]) {
    const type = y === 300 ? 'touchStart' : 'touchMove';
    await finger.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: 180, y }] });
  }
  await expect.poll(async () => (await edges(page.getByRole('main'))).top).toBeLessThan(top);
  await finger.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });

  await page.keyboard.press('Escape');
  await button(page, 'More').tap();
  await page.getByRole('menuitem', { name: 'Help' }).tap();
  await expect(page.getByRole('menuitem', { name: 'Search and commands' })).toBeVisible();
  await expect(page.locator('kbd:visible')).toHaveCount(0);
  await page.getByRole('menuitem', { name: 'Back' }).tap();
  await page.getByRole('menuitem', { name: 'Inspect' }).tap();
  const sheet = page.getByRole('dialog', { name: 'Inspect' });
  await expect(line(page).locator('p')).toBeInViewport({ ratio: 1 });
  await node(page, 'lb').tap();
  await expect(sheet.getByRole('heading', { name: 'lb', exact: true })).toBeVisible();
  expect(await barriers(page)).toEqual([]);
  await page.close();
});

test('the further tools are accessible in both themes', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await openTool(page, 'Inspect');
  for (const theme of ['Dark theme', 'Light theme']) {
    await workbench(page).help(theme);
    expect(await barriers(page), theme).toEqual([]);
  }
});

test('the first instruction of an armed tool is written to a live region that exists before it', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 1);
  const session = await page.context().newCDPSession(page);
  const announced = async (): Promise<unknown[]> => {
    const { result } = await session.send('Runtime.evaluate', {
      expression: 'document.querySelector("body > [aria-live=polite]")',
    });
    const { objectId } = result;
    const { nodes } = await session.send('Accessibility.queryAXTree', { objectId, role: 'StaticText' });
    return nodes.map(({ name }): unknown => name?.value);
  };
  await workbench(page).fault('Crash').click();
  await expect(page.getByRole('group', { name: 'Armed fault' })).toBeVisible();
  await expect.poll(announced).toContain('Choose a node to crash its host.');
});

test('three keys lead to an action bar, Esc leads back, and digits select by name', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  const bar = page.getByRole('toolbar', { name: 'clients' });
  await expect(button(bar, 'Crash host')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button(bar, 'Restart')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(bar).toBeHidden();
  await expect(node(page, 'clients')).toBeFocused();
  await page.keyboard.press('2');
  await expect(page.getByRole('toolbar', { name: 's2' })).toBeVisible();
});

test('each step tells what it did, and only a step outlines the next node @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const outlined = page.locator('.react-flow__node [class*="next"]');
  await expect(node(page, 'lb')).toBeVisible();
  await expect(outlined).toHaveCount(0);
  await page.keyboard.press('n');
  const [did, next] = [line(page).getByRole('paragraph').first(), line(page).getByRole('paragraph').last()];
  await expect(did).toHaveText(/\w\.$/);
  await expect(outlined).toHaveCount(1);
  const first = await did.innerText();
  await expect(next).toHaveText(/^Next /);
  const announced = await next.getByRole('button').last().innerText();
  await page.keyboard.press('n');
  await expect(did).not.toHaveText(first);
  await expect(did.getByRole('button').first()).toHaveText(announced);
  await page.keyboard.press('p');
  await expect(did).toHaveText(first);
  await page.keyboard.press('Home');
  await expect(line(page)).toContainText('Crash one');
  await expect(outlined).toHaveCount(0);
  await page.keyboard.press('-');
  await expect(page.getByRole('button', { name: 'Speed: 0.5×' })).toBeVisible();
});

test('with reduced motion, lost messages are still marked', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, reducedMotion: 'reduce' });
  await openAt(page, 'load-balancing', 2, [1_000_000, 'cut', 'clients->lb']);
  const layer = page.getByRole('region', { name: 'Diagram' }).locator('canvas').first();
  const hasVermillion = () =>
    layer.evaluate((canvas: HTMLCanvasElement) => {
      const data = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
      const bad = getComputedStyle(canvas).getPropertyValue('--bad');
      const colour = (bad.match(/\w\w/g) ?? []).map((hex) => parseInt(hex, 16));
      for (let i = 0; i < data.length; i += 4) {
        if ((data[i + 3] ?? 0) > 150 && colour.every((part, k) => Math.abs((data[i + k] ?? 0) - part) < 4))
          return true;
      }
      return false;
    });
  expect(await hasVermillion()).toBe(false);
  await page.keyboard.press('k');
  await expect.poll(hasVermillion).toBe(true);
  await page.close();
});

test('browser zoom enlarges: in a window of fewer pixels, names keep their size @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  const name = node(page, 's2').getByText('s2', { exact: true });
  let before = 0;
  for (const zoom of [1, 1.5, 2, 4]) {
    await page.setViewportSize({ width: 1440 / zoom, height: 900 / zoom });
    await expect(async () => {
      expect((await placeOf(name)).height * zoom).toBeGreaterThan(before);
      expect(await sideways(page)).toEqual([]);
    }).toPass();
    before = (await edges(name)).height * zoom;
  }
});

test('a notice neither covers nor moves the picture, and the tools of time keep off the edge @slow', async ({
  page,
}) => {
  await openLab(page, 'load-balancing');
  await clock(page).toBeGreaterThanOrEqual(10);
  await page.keyboard.press('Home');
  await clock(page).toBe(0);
  const { top } = await edges(page.getByRole('main'));
  for (const key of ['x', 'p']) await page.keyboard.press(key);
  const notice = page.getByRole('status').filter({ hasText: 'This is the start.' });
  expect((await edges(notice)).bottom).toBeLessThanOrEqual(top);
  expect((await edges(page.getByRole('main'))).top).toBe(top);
  expect((await edges(button(page, 'Reset'))).bottom).toBeLessThanOrEqual(720);
});

test('old preferences lead to new tools, and a tool that was left open opens again @slow', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 2);
  await page.evaluate(() => {
    localStorage.setItem(
      'faultline.prefs',
      JSON.stringify({ state: { tab: 'log', showPanel: true }, version: 0 }),
    );
  });
  await page.reload();
  await expect(page.getByRole('searchbox', { name: 'Search the events' })).toBeVisible();
  await expect(node(page, 'lb')).toBeVisible();
  const knobs = await openTool(page, 'Settings');
  await knobs.getByRole('searchbox').fill('health check interval');
  await expect(knobs.getByRole('slider')).toHaveCount(1);
  await page.reload();
  await expect(knobs.getByRole('slider', { name: 'Traffic' })).toBeVisible();
});

test('a shared link shows the same picture, line and selection in a fresh browser @slow', async ({
  page,
  browser,
}) => {
  await openReleased(page, 'load-balancing');
  await button(page, 'Crash s2').click();
  await node(page, 's2').click();
  await expect(line(page)).toContainText(/tim(ed|ing) out/);
  await button(page, 'Pause').click();
  await expect(line(page)).toContainText(/\d+ requests timed out/);
  const link = await workbench(page).copyLink();
  const fresh = await browser.newPage();
  await fresh.goto(link);
  await expect(fresh.getByRole('toolbar', { name: 's2' })).toBeVisible();
  await expect(line(fresh).locator('p')).toHaveText(await line(page).locator('p').innerText());
  await expect(fresh.locator('.react-flow__node')).toHaveText(
    await page.locator('.react-flow__node').allTextContents(),
  );
  await fresh.close();
});

test('an own scenario shows its nodes in a lab that opens with a part of its picture @slow', async ({
  page,
}) => {
  await openAt(page, 'retries', 1);
  const file = new URL('../src/app/features/share/released/own.scenario.json', import.meta.url);
  await openFile(page, 'own.scenario.json', readFileSync(file));
  await expect(node(page, 'b')).toBeVisible();
});

test('an own scenario says what its parts lack, one after the other @slow', async ({ page }) => {
  await openAt(page, 'retries', 1);
  const nodes = [
    { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'jobs' } },
    { id: 'jobs', kind: 'queue', at: [300, 0] },
    { id: 'db', kind: 'database', at: [600, 0] },
  ];
  const scenario = { version: 1, title: 'Half a system', seed: 1, pace: 1, nodes, links: [] };
  await openFile(page, 'half.scenario.json', JSON.stringify(scenario));
  await expect(page.getByText('Nothing consumes the messages of jobs.')).toBeVisible();
  await page.getByRole('button', { name: '1 more' }).click();
  await expect(page.getByText('db gets no requests')).toBeVisible();
});
