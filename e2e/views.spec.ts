/** The views of a run: space-time, why, and what can be taken away of them. */
import { readFileSync } from 'node:fs';
import type { Download, Page } from '@playwright/test';
import {
  clock,
  command,
  expect,
  inspect,
  node,
  openAt,
  openEvents,
  openView,
  placeOf,
  test,
  workbench,
} from './support';

/** Opens the space-time view beside the topology. */
async function openSpaceTime(page: Page): Promise<void> {
  await openView(page, 'Sequence diagram');
  await expect(page.getByRole('region', { name: 'Sequence diagram' })).toBeVisible();
}

/** A run of the load-balancing lab in which s1 has crashed and the balancer has noticed, paused. */
async function crashedRun(page: Page): Promise<void> {
  await openAt(page, 'load-balancing', 4, [1_500_000, 'crash', 's1']);
  await expect(node(page, 'lb')).toContainText('3 of 4');
}

test('space-time tells what is in sight, in words and by keys, and goes to it', async ({ page }) => {
  await crashedRun(page);
  await openSpaceTime(page);
  await page.getByRole('button', { name: 'In words' }).click();
  const words = page.getByRole('list', { name: /Visible events/ });
  await expect(words.getByText(/^[\d.]+ slb sends s2 a read of request \d+$/).first()).toBeVisible();
  await expect(words.getByText(/from lb to s1 is lost$/).first()).toBeVisible();
  await words
    .getByRole('button', { name: /is lost/ })
    .first()
    .click();
  await clock(page).toBeLessThan(4);
  await expect(words.locator('[aria-current="true"]').first()).toContainText('is lost');
  const diagram = page.getByRole('application', { name: /Sequence diagram/ });
  await diagram.focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowDown');
  const sentence = await diagram.getByRole('status').textContent();
  expect(sentence).toMatch(/^[\d.]+ s: /);
  await page.keyboard.press('Enter');
  await clock(page).toBeCloseTo(Number.parseFloat(sentence ?? ''), 2);
});

test('a click on an arrow of the diagram goes to its moment @slow', async ({ page }) => {
  await crashedRun(page);
  await openSpaceTime(page);
  await page.getByRole('button', { name: 'Show less time' }).click();
  const box = await placeOf(page.getByRole('application', { name: /Sequence diagram/ }));
  // Somewhere across its middle something passes.
  const why = page.getByRole('button', { name: /^Why\? / }).first();
  for (let x = 90; x < box.width - 20 && !(await why.isVisible()); x += 12) {
    await page.mouse.click(box.x + x, box.y + box.height * 0.45);
  }
  await clock(page).toBeLessThan(4);
  await expect(why).toBeVisible();
});

test('filters, zoom and following @slow', async ({ page }) => {
  await crashedRun(page);
  await openSpaceTime(page);
  await page.getByRole('button', { name: 'In words' }).click();
  const words = page.getByRole('list', { name: /Visible events/ });
  await expect(words.getByText(/probe/).first()).toBeVisible();
  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.getByRole('checkbox', { name: 'probe' }).uncheck();
  await page.getByRole('checkbox', { name: 's2' }).uncheck();
  await page.keyboard.press('Escape');
  await expect(words.getByText(/sends \w+ a probe/)).toHaveCount(0);
  await expect(words.getByText(/ s2 /)).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Filter: 2 left out' })).toBeVisible();
  const tools = page.getByRole('group', { name: 'Sequence diagram tools' });
  const span = await tools.textContent();
  await page.getByRole('button', { name: 'Show more time' }).click();
  await expect(tools).not.toHaveText(span ?? '');
  const box = await placeOf(page.getByRole('application', { name: /Sequence diagram/ }));
  await page.mouse.move(box.x + 150, box.y + 120);
  await page.mouse.down();
  await page.mouse.move(box.x + 150, box.y + 260, { steps: 5 });
  await page.mouse.up();
  await expect(page.getByRole('button', { name: 'Follow', exact: true })).toHaveAttribute(
    'aria-pressed',
    'false',
  );
});

test('why of a lost request leads to the crash, lit everywhere, and Esc leaves it', async ({ page }) => {
  await crashedRun(page);
  const events = await openEvents(page);
  await expect(events.getByRole('listitem').filter({ hasText: 's1' }).first()).toBeVisible();
  await events.getByRole('button', { name: 'Only important', pressed: true }).click();
  await events.getByRole('searchbox').fill('is lost');
  const lost = page
    .getByRole('listitem')
    .filter({ hasText: /read of request \d+ from lb to s1 is lost/ })
    .first();
  await lost.hover();
  await lost.getByRole('button', { name: /^Why\?/ }).click();
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why.getByText('because s1 crashes')).toBeVisible();
  await expect(why.getByRole('button', { name: /you: Crash s1/ })).toContainText('You did this.');
  await expect(why.getByRole('button', { name: /begins a new request/ })).toContainText(
    'A request of the workload',
  );
  await expect(node(page, 's1').locator('[class*=lit]')).toBeVisible();
  await expect(node(page, 's2').locator('[class*=unlit]')).toBeVisible();
  await why.getByRole('button', { name: /you: Crash s1/ }).click();
  await clock(page).toBeCloseTo(1.5, 2);
  await expect(why).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(why).toBeHidden();
  await expect(node(page, 's2').locator('[class*=unlit]')).toHaveCount(0);
});

test('why of a node and of a change of state @slow', async ({ page }) => {
  await openAt(page, 'circuit-breaker', 4, [1_000_000, 'crash', 'dependency']);
  await expect(node(page, 'caller')).toContainText('open');
  await inspect(page, 'caller');
  await page.getByRole('button', { name: /^Why\? The last change of caller/ }).click();
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why.getByRole('button', { name: /caller: closed → open/ })).toBeVisible();
  await expect(why.getByRole('button', { name: /you: Crash dependency/ })).toBeVisible();
  await why.getByRole('button', { name: 'Leave this chain' }).click();
  await expect(why).toBeHidden();
  await openView(page, 'State machine');
  const history = page.getByRole('region', { name: 'Transitions' });
  await history.getByRole('listitem').last().hover();
  await history.getByRole('button', { name: /^Why\? Closed to Open/i }).click();
  await expect(why.getByRole('button', { name: /you: Crash dependency/ })).toBeVisible();
});

test('what is seen can be taken away: pictures, a log, a table', async ({ page }) => {
  await crashedRun(page);
  const shell = workbench(page);
  const take = async (saving: Promise<Download>): Promise<{ name: string; text: string }> => {
    const download = await saving;
    const text = readFileSync(await download.path(), 'latin1');
    return { name: download.suggestedFilename(), text };
  };
  const topology = await take(shell.save('Save a picture', 'Save SVG'));
  expect(topology.name).toMatch(/^load-balancing-seed\d+-[\d.]+s-topology\.svg$/);
  expect(topology.text).toContain('>lb</text>');
  expect(topology.text).toContain('>crashed</text>');
  const diagram = await take(shell.save('Save a picture', 'Save SVG', 'Sequence diagram'));
  expect(diagram.name).toMatch(/^load-balancing-seed\d+-[\d.]+s-[\d.]+s-space-time\.svg$/);
  expect(diagram.text).toMatch(/>clie[^<]*<\/text>/);
  // The dialog has opened that view only for itself.
  await expect(shell.topBar.getByRole('button', { name: 'Diagram' })).toHaveAttribute('aria-pressed', 'true');
  const picture = await take(shell.save('Save a picture', 'Save PNG'));
  expect(picture.text.slice(1, 4)).toBe('PNG');
  const [log] = await Promise.all([
    take(page.waitForEvent('download')),
    command(page, 'Trace as a ShiViz log'),
  ]);
  const [pattern = '', , ...lines] = log.text.split('\n');
  const found = [...lines.join('\n').matchAll(new RegExp(pattern, 'g'))];
  expect(found.length).toBe(Math.floor(lines.length / 2));
  expect(found.length).toBeGreaterThan(20);
  const metrics = await take(shell.save('Save data', 'Metrics as CSV'));
  expect(metrics.text).toMatch(/^"time \(s\)",/);
  expect(metrics.text.split('\r\n').length).toBeGreaterThan(10);
});

test('a picture of Raft has its ring, in the colour of the term', async ({ page }) => {
  await openAt(page, 'raft', 8);
  await workbench(page).share('Save a picture');
  await expect(page.getByRole('radio', { name: 'As on screen' })).toBeChecked();
  const pixels = await page.getByAltText('Preview').evaluate(async (image: HTMLImageElement) => {
    await image.decode();
    const pen = new OffscreenCanvas(800, 400).getContext('2d');
    if (!pen) return 0;
    pen.drawImage(image, 0, 0, 800, 400);
    pen.fillStyle = getComputedStyle(image).getPropertyValue('--r1');
    pen.fillRect(0, 0, 1, 1);
    const left = new Uint32Array(pen.getImageData(0, 0, 350, 400).data.buffer);
    return left.filter((one) => one === left[0]).length;
  });
  expect(pixels).toBeGreaterThan(1_500);
});

test('the waterfall names whom a request waited for, and stays whole when one goes back into it @slow', async ({
  page,
}) => {
  await openAt(page, 'tail-latency', 4);
  const view = await openView(page, 'Waterfall');
  await expect(view.getByText(/^Request \d+ took .+ It waited longest for [a-d][12]: /)).toBeVisible();
  const calls = view.getByRole('group', { name: 'Calls made for the request' }).getByRole('button');
  await expect(calls).toHaveCount(5);
  await calls.first().focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const chosen = view.getByRole('region', { name: 'The chosen call' });
  await chosen.getByRole('button', { name: /^Arrives / }).click();
  await clock(page).toBeLessThan(4);
  await expect(calls).toHaveCount(5);
  await chosen.getByRole('button', { name: 'Its message' }).click();
  await expect(page.getByRole('button', { name: 'Selected' })).not.toHaveAttribute('aria-disabled', 'true');
  await view.getByRole('button', { name: 'In words' }).click();
  await expect(view.getByText(/root calls [a-d][12] at 60 ms: succeeded after/).first()).toBeVisible();
});
