/** The fixture of the browser tests: a page that starts empty and tolerates no error. */
import { test as base, expect, type Page } from '@playwright/test';

/** The page of all tests of a worker, for what it is made of is compiled only once then. */
let shared: Page | undefined;

/** A page as if nobody had been there. */
async function wipe(page: Page, origin = ''): Promise<void> {
  await page.goto('about:blank');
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

interface Fixtures {
  /** Goes on where the test before has ended. */
  stays: boolean;
  strict: undefined;
}

/** A test whose page must not write an error to the console, nor ask another origin for anything. */
export const test = base.extend<Fixtures>({
  stays: [false, { option: true }],
  page: async ({ browser, baseURL, stays }, use) => {
    shared ??= await (await browser.newContext({ baseURL })).newPage();
    if (!stays) await wipe(shared, baseURL);
    await shared.setViewportSize({ width: 1280, height: 720 });
    await use(shared);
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
