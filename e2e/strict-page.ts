/** The fixture of the browser tests: a page that starts empty and tolerates no error. */
import { test as base, expect, type Page } from '@playwright/test';

/** The page of all tests of a worker, for what it is made of is compiled only once then. */
let shared: Page | undefined;

/** Makes a blank page as if nobody had been there. */
async function wipe(page: Page, origin = ''): Promise<void> {
  await page.emulateMedia({
    media: null,
    colorScheme: 'light',
    forcedColors: 'none',
    reducedMotion: 'no-preference',
  });
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage,indexeddb' });
  await session.detach();
}

/** A test whose page must not write an error to the console, nor ask another origin for anything. */
export const test = base.extend<{ strict: undefined }>({
  page: async ({ browser, baseURL }, use) => {
    shared ??= await (await browser.newContext({ baseURL })).newPage();
    await wipe(shared, baseURL);
    await shared.setViewportSize({ width: 1280, height: 720 });
    await use(shared);
    // A lab would play on during later tests that have a page of their own.
    await shared.goto('about:blank');
  },
  strict: [
    async ({ page, baseURL }, use) => {
      const errors: string[] = [];
      page.on('console', (message) => {
        if (message.type() === 'error') errors.push(message.text());
      });
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('request', (request) => {
        const url = request.url();
        if (!url.startsWith(baseURL ?? '') && !/^(data|blob):/.test(url)) errors.push(`asked for ${url}`);
      });
      await use(undefined);
      for (const event of ['console', 'pageerror', 'request']) page.removeAllListeners(event);
      expect(errors).toEqual([]);
    },
    { auto: true },
  ],
});
