/** The row of charts: its numbers, the tooltip, scrubbing, the zoom and the further charts. */
import { readFileSync } from 'node:fs';
import { barriers, chart, clock, expect, node, openAt, placeOf, sim, test } from './support';

test('the charts show the signals of the command line, and can be read, dragged, zoomed and saved @quick', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 20, [18_500_000, 'crash', 's2']);
  const { signals } = JSON.parse(
    sim('run', 'load-balancing', '--until', '20s', '--input', '18.5s crash s2', '--json', '--signals'),
  ) as { signals: Record<'offered' | 'throughput', number[]> };
  const throughput = chart(page, 'throughput');
  await expect(throughput.locator('[data-numbers] b').first()).toHaveText(String(signals.throughput[19]));
  await expect(node(page, 'clients')).toContainText(`${signals.throughput[19]} req/s`);
  await expect(throughput.locator('.recharts-area path')).toBeVisible();

  const cursor = throughput.getByRole('slider');
  await expect(cursor).toHaveAccessibleDescription(/Error rate: 0 % before the fault at 18.5 s, .*now \d/);
  await cursor.press('Home');
  await expect(cursor).toHaveAttribute(
    'aria-valuetext',
    new RegExp(`^5 to 6 s, .*offered ${signals.offered[5]} req/s`),
  );
  await expect(page.getByRole('tooltip')).toContainText('p99');
  await cursor.press('+');
  await expect(cursor).toHaveAttribute('aria-valuemax', '12500');
  await cursor.press('0');

  await throughput.getByRole('button', { name: 'Options for Throughput' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Download the points (CSV)' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toContain(
    `\r\n20,${signals.offered[19]},${signals.throughput[19]},`,
  );

  await page.getByRole('button', { name: 'More charts' }).click();
  await expect(chart(page, 'in-flight')).toBeInViewport({ ratio: 0.99 });
  await node(page, 's1').click();
  await expect(page.getByRole('figure', { name: 's1 Latency' })).toBeAttached();
  expect(await barriers(page, '[aria-label="Charts"]')).toEqual([]);
  await page.getByRole('button', { name: 'Fewer charts' }).click();
  await expect(page.getByRole('figure')).toHaveCount(3);

  // The colours of the series were chosen for the theme's background, whatever the system's is.
  await page.emulateMedia({ forcedColors: 'active' });
  await expect(cursor).toHaveCSS('forced-color-adjust', 'none');
  await expect(cursor).toHaveCSS('background-color', /^rgb\(/);
  await page.emulateMedia({ forcedColors: 'none' });

  const { x, y, width } = await placeOf(cursor);
  await page.mouse.move(x + width * 0.9, y + 30);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.5, y + 30, { steps: 3 });
  await page.mouse.up();
  await clock(page).toBeLessThan(13);
  await clock(page).toBeGreaterThan(10);
});

test('the latency chart leads to the slowest request of a spike, by mouse and by keyboard', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 10, [4_000_000, 'spike', 'clients', 0, [3]]);
  const latency = chart(page, 'latency');
  const cursor = latency.getByRole('slider');
  const follow = async (press: () => Promise<void>): Promise<string> => {
    await press();
    await expect(page.getByRole('figure', { name: 'Critical path' })).toBeVisible();
    await clock(page).toBeLessThan(10);
    const title = await page.getByRole('heading', { name: /^Slowest request/ }).innerText();
    await expect(cursor).toHaveAttribute('aria-valuemax', '10000');
    await page.getByRole('button', { name: /^Back to 10/ }).click();
    await clock(page).toBe(10);
    await expect(latency.getByText('now', { exact: true })).toBeVisible();
    return title;
  };
  const slowest = await follow(() => latency.getByRole('button', { name: /^Follow slowest/ }).click());
  expect(await follow(() => latency.locator('[data-exemplar-us]').click())).toBe(slowest);
  await cursor.press('Home');
  expect(await follow(() => cursor.press('Shift+Enter'))).not.toBe(slowest);
});
