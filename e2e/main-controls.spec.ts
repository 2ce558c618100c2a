/** Pages other than labs keep their main controls in sight in a laptop's window. */
import type { Locator, Page } from '@playwright/test';
import { drop, expect, test } from './support';

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 1280, height: 590 },
];

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name }).first();

async function expectInSight(page: Page, ...controls: (string | RegExp | Locator)[]): Promise<void> {
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    for (const one of controls) {
      const control = typeof one === 'string' || one instanceof RegExp ? button(page, one) : one;
      await expect(control).toBeInViewport({ ratio: 0.99 });
      await control.hover({ trial: true });
    }
  }
}

test('the first screen of the front page leads to a fault, the course, the stories and the example talk', async ({
  page,
}) => {
  await page.goto('/');
  const [start, ...reading] = [/^Start:/, /^Stories$/, /^Example talk$/].map((name) =>
    page.getByRole('link', { name }),
  );
  await button(page, 'Pause').click();
  await expectInSight(page, 'Crash s2', page.getByRole('searchbox'), start, ...reading);
  for (const width of [1000, 390]) {
    await page.setViewportSize({ width, height: 664 });
    for (const link of reading) await expect(link).toBeInViewport({ ratio: 0.99 });
  }
  await expect(reading[0]).toHaveAttribute('href', 'stories/');
  await reading[1].click();
  await expect(page.getByRole('heading', { name: 'How systems fail' })).toBeVisible();
});

test('the builder shows its whole palette, and a long report its export and the way to its fixes', async ({
  page,
}) => {
  await page.goto('/#/build');
  await expectInSight(page, 'Do it for me', page.locator('[data-part]').last());
  const nodes = [
    { id: 'clients', kind: 'traffic-source', params: { to: 'api', ratePerSec: 8, writeRatio: 0.5 } },
    { id: 'api', kind: 'service', params: { workers: 2, callsOnWrite: 'bank' } },
    { id: 'bank', kind: 'service', params: { workers: 1, serviceTimeMs: 60 } },
  ];
  await drop(page, JSON.stringify({ version: 1, title: 'A long title '.repeat(5), nodes }));
  await button(page, /^Edit$/).click();
  await page.locator('[data-card="api"]').click({ position: { x: 20, y: 14 } });
  await expectInSight(page, /^Run$/, 'Undo', 'Share', 'Break it for me');
  await button(page, 'Break it for me').click();
  await expectInSight(page, 'Show fixes', 'Copy as Markdown', 'Save as Markdown');
  const fixes = page.getByRole('heading', { name: 'each fix is simulated' });
  await expect(fixes).not.toBeInViewport();
  await button(page, 'Show fixes').click();
  await expectInSight(page, fixes);
});

test('a challenge keeps its buttons after a failed check, and beside a selected card', async ({ page }) => {
  await page.setViewportSize(WINDOWS[1]);
  await page.goto('/#/challenges/hundred');
  await page.locator('[data-part="service"]').click();
  for (let link = 0; link < 2; link++) await button(page, 'Do it for me').click();
  await button(page, 'Check my design').click();
  await expectInSight(page, 'Watch it go wrong', 'Check my design', 'Hint');
  await page.locator('[data-card="api"]').click({ position: { x: 20, y: 14 } });
  await expectInSight(page, /^Run$/, 'Check my design', 'Hint');
});

test('an exercise keeps Check, its verdict and Play after a failed check', async ({ page }) => {
  await page.goto('/#/code');
  await page.getByRole('link', { name: 'Unique ids' }).click();
  await expectInSight(page, 'Check');
  await button(page, 'Check').click();
  await expectInSight(page, page.getByText(/Seed \d+ breaks it/).first(), 'Why?', 'Check', /^Play$/);
});
