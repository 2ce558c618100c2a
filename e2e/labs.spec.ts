/** Every lab there is: alive, the same as in Node, accessible, and an experiment that reaches its verdict. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import {
  barriers,
  command,
  expect,
  fact,
  goTo,
  isAlive,
  LABS,
  momentLink,
  openTool,
  spoiltWords,
  test,
  testedLabs,
} from './support';

/** The trace hash of a lab after half a minute to which nobody does anything, as the unit tests hold Node to it. */
function goldenHash(id: string): string {
  return readFileSync(join(LABS, id, 'golden', 'hash.txt'), 'utf8').slice(0, 16);
}

async function setTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  await page.evaluate((name) => (document.documentElement.dataset.theme = name), theme);
}

// From one lab to the next as users go there, without loading the page anew.
test.use({ stays: true });

for (const id of testedLabs) {
  test(`${id}: alive, true to Node, accessible, and an experiment reaches its verdict by keys alone`, async ({
    page,
  }) => {
    await page.goto('/#/');
    // The search opens the route of the lab, if that is folded.
    await page.getByRole('searchbox').fill(id);
    await page.getByRole('navigation', { name: 'All labs' }).locator(`li a[href="#/${id}"]`).click();
    await isAlive(page);
    await goTo(page, 30);
    const first = page
      .locator('.react-flow__node, [aria-label="Ring"] button:has(small)')
      .filter({ hasText: /answered|failed|records a second|launches|trips\/s/ })
      .or(page.locator('[data-inside], [data-node]'))
      .first();
    await expect(first).not.toContainText('–');
    expect(await spoiltWords(page)).toEqual([]);

    await openTool(page, 'Knobs');
    await setTheme(page, 'dark');
    expect(await barriers(page)).toEqual([]);
    // Of a second theme only the colours are new.
    await setTheme(page, 'light');
    expect(await barriers(page, undefined, ['color-contrast'])).toEqual([]);
    // The bare address has the opening knobs, and a link those that were released.
    await page.goto(
      momentLink(id, { s: Number(await fact(page, 'seed')), i: [], b: [[[], 30e6]], t: [30e6, 9e9] }),
    );
    await expect(page.getByRole('button', { name: 'Play from here' })).toBeVisible();
    await expect.poll(() => fact(page, 'trace hash')).toBe(goldenHash(id));

    await command(page, 'experiment');
    await expect(page.getByRole('status').filter({ hasText: ': under way' })).toBeVisible();
    await command(page, 'skip to the verdict');
    await expect(page.getByRole('status').filter({ hasText: /: (held|did not hold)\./ })).toContainText(
      ': held.',
    );

    await page.setViewportSize({ width: 375, height: 812 });
    await expect(first).toBeVisible();
    // Until the page has taken up its new width it may be wider for a moment.
    const overhang = (): Promise<number> =>
      page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    await expect.poll(overhang).toBe(0);
    await expect.poll(() => spoiltWords(page)).toEqual([]);
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Story' }).click();
    await expect(page.getByRole('dialog')).toContainText('The problem');
    await page.keyboard.press('Escape');
    await expect(first).toBeVisible();
  });
}
