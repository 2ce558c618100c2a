/** A hosted playground: what has been visited once works without a network. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pageServer } from '../src/cli/serve';
import { expect, isAlive, openTool, openView, test } from './support';

/** The service worker fetches every file of the page first. */
const ALL_KEPT = { timeout: 150_000 };

test('after a visit every lab opens without a network', async ({ browser, baseURL }) => {
  // Another name for this machine: on its usual ones no service worker is used.
  const site = (baseURL ?? '').replace('127.0.0.1', 'faultline.localhost');
  const context = await browser.newContext({ baseURL: site });
  const page = await context.newPage();
  await page.goto('/#/raft');
  await isAlive(page);
  await page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready;
    active?.postMessage('keep all');
  });
  const left = async (): Promise<number> =>
    page.evaluate(async () => {
      const script = await (await fetch('service-worker.js')).text();
      const files = JSON.parse(/FILES = (\[.*?\]);/.exec(script)?.[1] ?? '[""]') as string[];
      const [name] = await caches.keys();
      const kept = (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname);
      return files.filter((file) => !kept.includes(`/${file}`)).length;
    });
  await expect(page.getByText('Faultline now works without a network.')).toBeVisible(ALL_KEPT);
  expect(await left()).toBe(0);
  await context.setOffline(true);
  await page.goto('about:blank');
  await page.goto('/saga/');
  await isAlive(page);
  await openTool(page, 'Code');
  await expect(page.locator('pre').first()).toBeVisible();
  await page.goto('/#/web-attacks');
  await isAlive(page);
  await expect(await openView(page, 'SQL bench')).toContainText('SQLite finds 5 rows');
  await page.goto('/#/code/ids');
  await page.getByRole('textbox', { name: 'Code of your node' }).press('Control+Enter');
  await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('gave the id');
  await context.close();
});

test('a new release takes over with all its files, or not at all', async ({ browser }) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'));
  cpSync(join(import.meta.dirname, '..', 'dist'), folder, { recursive: true });
  const server = pageServer(folder);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const context = await browser.newContext({ baseURL: `http://faultline.localhost:${port}` });
  const page = await context.newPage();
  await page.goto('/');
  await page.evaluate(async () => (await navigator.serviceWorker.ready).active?.postMessage('keep all'));
  await expect(page.getByText('Faultline now works without a network.')).toBeVisible(ALL_KEPT);

  const script = join(folder, 'service-worker.js');
  const release = readFileSync(script, 'utf8').replace('VERSION = "', 'VERSION = "new');
  writeFileSync(script, release.replace('FILES = [', 'FILES = ["assets/new.js",'));
  const install = (): Promise<string> =>
    page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      const worker = registration.installing ?? registration.waiting;
      if (worker?.state === 'installing') await new Promise((done) => (worker.onstatechange = done));
      return worker?.state ?? 'redundant';
    });
  expect(await install()).toBe('redundant');
  writeFileSync(join(folder, 'assets', 'new.js'), '');
  await expect.poll(install).toBe('installed');

  server.close();
  server.closeAllConnections();
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Use it now' }).click()]);
  await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([expect.stringContaining('-new')]);
  await page.goto('/gossip/');
  await isAlive(page);
  await context.close();
  rmSync(folder, { recursive: true });
});

test('each lab has an address with a preview that leads to it', async ({ page, request }) => {
  const preview = await (await request.get('/raft/')).text();
  expect(preview).toContain('<meta property="og:title" content="Raft" />');
  await page.goto('/raft/');
  await expect(page).toHaveURL(/\/#\/raft$/);
  await isAlive(page);
});
