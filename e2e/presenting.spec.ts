/** A lab in a frame, and films. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { guide as retries } from '../src/labs/retries/talk';
import { command, expect, openAt, test } from './support';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Puts a frame into an empty page, and waits for its first state. */
async function embed(page: Page, code: string): Promise<void> {
  const body = `<link rel="icon" href="data:,"><script>onmessage = () => (document.title = 'ready')</script>${code}`;
  await page.route('**/slides', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  await page.goto('/slides');
  await expect(page).toHaveTitle('ready');
}

function send(page: Page, message: object): Promise<unknown> {
  return page.evaluate(
    (sent) =>
      new Promise((done) => {
        addEventListener('message', ({ data }: MessageEvent<{ id?: number }>) => {
          if (data.id === 1) done(data);
        });
        frames[0].postMessage({ ...sent, id: 1 }, '*');
      }),
    message,
  );
}

test('Share gives the code of a frame, and the page around it steers the run', async ({ page }) => {
  await openAt(page, 'load-balancing', 8, [6_000_000, 'crash', 's2']);
  await button(page, 'Share').click();
  await page.getByText('Embed in a page').click();
  await embed(page, await page.getByLabel('Code of the frame').inputValue());
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('heading')).toContainText('s2 crashed.');
  await expect(frame.getByRole('link', { name: 'Open in Faultline' })).toHaveAttribute(
    'href',
    /#\/load-balancing\/m\//,
  );
  expect(await send(page, { faultline: 'state' })).toMatchObject({ seconds: 8, playing: false });
  expect(await send(page, { faultline: 'seek', seconds: 20 })).toMatchObject({ seconds: 20 });
  const { events } = (await send(page, { faultline: 'seek', seconds: 3 })) as { events: number };
  expect(await send(page, { faultline: 'step' })).toMatchObject({ events: events + 1, line: null });
  expect(await send(page, { faultline: 'play' })).toMatchObject({ playing: true });
  expect(await send(page, { faultline: 'pause' })).toMatchObject({ playing: false });
  for (const wrong of [{ faultline: 'seek', seconds: -1 }, { faultline: 'stop', to: 1 }, { faultline: 7 }])
    expect(await send(page, wrong)).toMatchObject({ faultline: 'error' });

  await embed(
    page,
    '<iframe src="/#/retries/embed/dark/locked/guide/talk" width="800" height="450"></iframe>',
  );
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
  expect(await send(page, { faultline: 'stop', to: 3 })).toMatchObject({
    stop: 3,
    seconds: retries.stops[2]?.atSec,
  });
});

async function film(page: Page, save: string): Promise<Buffer> {
  await command(page, 'film as GIF');
  await page.getByLabel('From (s)').fill('5.5');
  await page.getByLabel('To (s)').fill('6,5');
  const saved = page.waitForEvent('download');
  await button(page, save).click();
  const file = readFileSync(await (await saved).path());
  await page.keyboard.press('Escape');
  return file;
}

test('one stretch gives the same GIF, whatever the window and the playhead', async ({ page }) => {
  await openAt(page, 'load-balancing', 8, [6_000_000, 'crash', 's2']);
  const gif = await film(page, 'Save GIF');
  const pictures = await page.evaluate(async (bytes) => {
    const data = Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0));
    const { tracks } = new ImageDecoder({ data, type: 'image/gif' });
    await tracks.ready;
    return tracks.selectedTrack?.frameCount;
  }, gif.toString('base64'));
  expect(pictures).toBe(21);
  await page.setViewportSize({ width: 1000, height: 800 });
  await openAt(page, 'load-balancing', 12, [6_000_000, 'crash', 's2']);
  expect((await film(page, 'Save GIF')).equals(gif)).toBe(true);
  expect((await film(page, 'Save video')).subarray(0, 64).toString()).toContain('webm');
});
