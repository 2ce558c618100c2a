import { writeFileSync } from 'node:fs';
import { barriers, clock, drop, expect, node, openAt, sim, test } from './support';

const SYSTEM = JSON.stringify({
  version: 1,
  title: 'Small shop',
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      params: { to: 'api', ratePerSec: 8, writeRatio: 0.5, timeoutMs: 1000 },
    },
    { id: 'api', kind: 'service', params: { workers: 2, serviceTimeMs: 10, callsOnWrite: 'bank' } },
    { id: 'bank', kind: 'service', params: { workers: 1, serviceTimeMs: 60 } },
  ],
});

test('a drawing gets the report of the command line, and a row opens its run', async ({ page }, info) => {
  const file = info.outputPath('shop.scenario.json');
  writeFileSync(file, SYSTEM);
  const {
    says,
    failures: [{ title, run }],
  } = JSON.parse(sim('report', file, '--json', '--workers', '1')) as {
    says: string;
    failures: [{ title: string; run: { asked: number; harmed: number; wrongAtUs: number } }];
  };
  const button = (name: string) => page.getByRole('button', { name });
  await page.goto('/#/build');
  await expect(page.getByText('Start from an example')).toBeVisible();
  await drop(page, SYSTEM);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeVisible();
  await button('Break it for me').click();
  await expect(page.getByRole('dialog')).toContainText(says);
  expect(await barriers(page, '[role=dialog]')).toEqual([]);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button('Copy the findings').click();
  await expect(page.getByText('Copied, with a link')).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain(says);
  expect(copied).toContain('#/build/s/');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await button(title).click();
  await expect(page.getByText(`${run.harmed} of ${run.asked} requests fail`)).toBeVisible();
  await clock(page).toBeCloseTo(run.wrongAtUs / 1e6 - 1, 0);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await button('Back to the report').click();
  await button(title).click();
  await clock(page).toBeGreaterThan(run.wrongAtUs / 1e6);
  await button('Back to the report').click();
  await expect(page.getByRole('dialog')).toContainText(says);
  await page.getByRole('spinbutton').fill('1');
  await button('Run again').click();
  await expect(page.getByRole('dialog')).toContainText('Even without a failure');
});

test('a fix is watched, applied and undone @slow', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const fix = page.getByRole('group', { name: 'Put a queue and a worker between api and bank' });
  await page.goto('/#/build');
  await expect(page.getByText('Start from an example')).toBeVisible();
  await drop(page, SYSTEM.replace('"id":"bank"', '"id":"bank","part":"partner"'));
  await button('Break it for me').click();
  await expect(fix).toContainText(/When bank .* → .*\+55 € a month/, { timeout: 60_000 });
  expect(await barriers(page, '[role=dialog]')).toEqual([]);
  await fix.getByRole('button', { name: 'Watch' }).click();
  await expect(page.getByText(/fail or are slow in this run, and \d+ % without the fix/)).toBeVisible();
  await expect(node(page, 'jobs')).toBeVisible();
  await button('Back to the report').click();
  const limitMs = await page.getByRole('dialog').getByRole('spinbutton').inputValue();
  await fix.getByRole('button', { name: 'Apply' }).click();
  await expect(button('One more of worker')).toBeVisible();
  const line = page.getByRole('region', { name: 'What the drawing needs' });
  await expect(line).toContainText(/Applied: Put a queue .*→.* failed or slow/);
  await line.getByRole('button', { name: 'Break it again' }).click();
  await expect(page.getByRole('dialog')).toContainText(`The limit stays at ${limitMs} ms`, {
    timeout: 60_000,
  });
  await expect(page.getByRole('dialog')).toContainText(`slower than ${limitMs} ms`);
  await page.getByRole('button', { name: /^Use \d+ ms/ }).click();
  await expect(page.getByRole('dialog').getByRole('spinbutton')).not.toHaveValue(limitMs, {
    timeout: 60_000,
  });
  await page.keyboard.press('Escape');
  await button('Undo').click();
  await expect(line).not.toContainText('Applied');
  await expect(button('Break it again')).toBeVisible();
  await expect(button('One more of worker')).toBeHidden();
  await expect(button('One more of api')).toBeVisible();
});

test('a broken invariant has a point of no return, and its rescue plays as a branch @slow', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  await openAt(page, 'replication', 8, [3_000_000, 'isolate', 'db1']);
  await expect(button('Invariant violated')).toBeVisible();
  await button('Too late?').click();
  await expect(page.getByRole('progressbar', { name: 'Progress' })).toBeVisible();
  await button('Stop').click();
  await expect.poll(() => page.workers().length).toBe(1);
  await button('Start again').click();
  await expect(page.getByRole('dialog')).toContainText(/Healing the links would have saved it until [34]/);
  expect(await barriers(page, '[role=dialog]')).toEqual([]);
  await page.getByRole('slider', { name: 'Moment of healing the links' }).press('Enter');
  await expect(page.getByText('This branch recovers.')).toBeVisible();
  await clock(page).toBeGreaterThan(8);
  await expect(button('Invariant violated')).toBeHidden();
});
