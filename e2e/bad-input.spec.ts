/** Bad input gets one sentence, and the run before it stays. */
import { clock, expect, openAt, openFile, openLab, openTool, seconds, test } from './support';

test('an unknown lab in the address', async ({ page }) => {
  await page.goto('/#/no-such-lab');
  await expect(page.getByRole('alert')).toContainText('There is no lab called “no-such-lab”');
  await expect(page.getByRole('link', { name: 'Start: Load balancing' })).toBeVisible();
});

test('a number box takes neither words nor what is out of range', async ({ page }) => {
  await openAt(page, 'load-balancing', 1);
  await openTool(page, 'Settings');
  const box = page.getByRole('textbox', { name: 'Traffic' });
  await box.fill('many');
  await box.press('Enter');
  await expect(page.getByText(/Traffic must be a number/)).toBeVisible();
  await box.fill('-3');
  await expect(page.getByText(/is too low/)).toBeVisible();
  await box.fill('NaN');
  await expect(page.getByText(/must be a number/)).toBeVisible();
  await box.press('Escape');
  await expect(box).toHaveValue('40');
});

test('labels of a scenario file are text only', async ({ page }) => {
  await openAt(page, 'load-balancing', 1);
  const scenario = {
    version: 1,
    title: '<img src=x onerror=alert(1)>',
    seed: 1,
    pace: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'only' } },
      { id: 'only', kind: 'service', at: [300, 0] },
    ],
    links: [{ between: ['clients', 'only'], latencyMs: 50 }],
  };
  await openFile(page, 'scenario.json', JSON.stringify(scenario));
  await expect(page.locator('.react-flow__node[data-id="only"]')).toBeVisible();
  expect(await page.locator('img').count()).toBe(0);
});

test('a scenario file opens whoever has saved it, and a refusal says where it is wrong @slow', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 1);
  const text = `{ // mine
  "version": 1, "title": "My shop", "seed": 7, "pace": 1,
  "nodes": [
    { "id": "visitors", "kind": "traffic-source", "at": [0, 0], "params": { "to": "shop" } },
    { "id": "shop", "kind": "service", "at": [300, 0] },
  ],
  "links": [{ "between": ["visitors", "shop"], "latencyMs": 50 }],
}`;
  await openFile(page, 'mine.json', Buffer.from(`\uFEFF${text}`, 'utf16le'));
  await expect(page.getByText('Opened mine.json: My shop.')).toBeVisible();
  await openFile(page, 'twice.json', text.replace('"id": "shop"', '"id": "visitors"'));
  await expect(page.getByText('two nodes are called visitors (line 5, column 7).')).toBeVisible();
  // Errors that only the simulator knows have their place, too.
  await openFile(page, 'misprint.json', text.replace('{ "to": "shop" }', '{\n"two": "shop" }'));
  await expect(
    page.getByText('has a parameter two, which a traffic-source does not know (line 5, column 1).'),
  ).toBeVisible();
  await expect(page.locator('.react-flow__node[data-id="shop"]')).toBeVisible();
});

test('a scenario that cannot go on stops there and says why, and the lab can be had back @slow', async ({
  page,
}) => {
  await openAt(page, 'load-balancing', 1);
  const nodes = [
    {
      id: 'visitors',
      kind: 'traffic-source',
      at: [0, 0],
      params: { to: 'shop', mode: 'closed', thinkTimeMs: 0 },
    },
    { id: 'shop', kind: 'service', at: [300, 0], params: { serviceTimeMs: 0 } },
  ];
  // Nothing takes any time.
  const links = [{ between: ['visitors', 'shop'], latencyMs: 0 }];
  await openFile(
    page,
    'shop.json',
    JSON.stringify({ version: 1, title: 'S', seed: 1, pace: 1, nodes, links }),
  );
  await expect(page.getByText(/^The run stopped at .*: Time stands still, .* latency\.$/)).toBeVisible();
  await expect(page.getByRole('heading', { name: 'This run cannot go on' })).toBeVisible();
  await page.goBack();
  await expect(page.locator('.react-flow__node[data-id="s1"]')).toBeVisible();
  await clock(page).toBe(1);
});

test.describe('a worker that breaks', () => {
  test('one that throws is replaced, and the run is back where it was', async ({ page }) => {
    // Farther than a run from the beginning would come in the time that is waited for.
    await openAt(page, 'load-balancing', 300);
    await page.keyboard.press('k');
    await clock(page).toBeGreaterThan(300);
    const [worker] = page.workers();
    await worker.evaluate(() => {
      setTimeout(() => {
        throw new Error('boom');
      }, 0);
    });
    await expect(page.getByText('had to be restarted')).toBeVisible();
    const resumed = await seconds(page);
    await clock(page).toBeGreaterThan(Math.max(300, resumed));
  });

  test('one that hangs is replaced too @slow', async ({ page }) => {
    await openLab(page, 'load-balancing');
    const [worker] = page.workers();
    const hang = (): void => {
      const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
      Atomics.wait(new Int32Array(buffer), 0, 0);
    };
    void worker.evaluate(hang).catch(() => undefined);
    await expect(page.getByText('had to be restarted')).toBeVisible();
    await clock(page).toBeGreaterThan(await seconds(page));
  });
});
