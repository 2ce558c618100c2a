/** A hosted playground: what has been visited once works without a network. */
import { expect, isAlive, openTool, openView, storeAllFiles, test } from './support';

/** Another name for this machine: on its usual ones no service worker is used. */
const hosted = (baseURL = ''): string => baseURL.replace('127.0.0.1', 'faultline.localhost');

test('after a visit every lab and the manual open without a network', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ baseURL: hosted(baseURL) });
  const page = await context.newPage();
  await page.goto('/#/raft');
  await isAlive(page);
  // A playing lab would cost more than the files.
  await page.keyboard.press('k');
  await storeAllFiles(page);
  await context.setOffline(true);
  await page.goto('about:blank');
  const failed: string[] = [];
  context.on('requestfailed', (request) => {
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') failed.push(request.url());
  });
  await page.goto('/saga/');
  await isAlive(page);
  const code = await openTool(page, 'Code');
  await expect(code.getByRole('option').first()).toBeVisible();
  await code.getByRole('button', { name: 'All files' }).click();
  await expect(page.locator('pre').first()).toBeVisible();
  await page.goto('/#/web-attacks');
  await isAlive(page);
  await expect(await openView(page, 'SQL bench')).toContainText('SQLite finds 5 rows');
  await page.goto('/#/code/ids');
  await page.getByRole('textbox', { name: 'Code of your node' }).press('Control+Enter');
  await expect(page.getByRole('region', { name: 'Result' })).toContainText('gave the id');
  expect(failed).toEqual([]);
  await page.goto('/docs/how-to/use-a-lab/');
  await expect(page.getByRole('navigation', { name: 'Manual' })).toHaveCSS('position', 'sticky');
  await context.close();
});

for (const { visit, path, isFramed = false, saveData = false, registers = false } of [
  { visit: 'a plain visit', path: '/#/raft', registers: true },
  { visit: 'an embed', path: '/#/raft/embed/paused' },
  { visit: 'a page in a frame', path: '/#/raft', isFramed: true },
  { visit: 'a browser that saves data', path: '/#/raft', saveData: true },
]) {
  test(`${visit} registers ${registers ? 'a' : 'no'} service worker`, async ({ browser, baseURL }) => {
    const context = await browser.newContext({ baseURL: hosted(baseURL) });
    await context.addInitScript((value) => {
      Object.defineProperty(navigator, 'connection', { value: { saveData: value } });
      navigator.serviceWorker.register = () => {
        document.documentElement.dataset.registers = '';
        return new Promise(() => undefined);
      };
    }, saveData);
    const body = `<iframe src="${path}" width="1200" height="700"></iframe>`;
    await context.route('**/post', (route) => route.fulfill({ contentType: 'text/html', body }));
    const page = await context.newPage();
    // This waits for the event `load` of page and frame, at which they would register.
    await page.goto(isFramed ? '/post' : path);
    const lab = isFramed ? page.frameLocator('iframe') : page;
    await expect(lab.locator('.react-flow__node, [data-node]').first()).toBeVisible();
    await expect(lab.locator('[data-registers]')).toHaveCount(Number(registers));
    await context.close();
  });
}

test('each lab has an address with a preview that leads to it', async ({ page, request }) => {
  const preview = await (await request.get('/raft/')).text();
  expect(preview).toContain('<meta property="og:title" content="Raft" />');
  await page.goto('/raft/');
  await expect(page).toHaveURL(/\/#\/raft$/);
  await isAlive(page);
});
