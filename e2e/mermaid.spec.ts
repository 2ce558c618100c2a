/** Flowcharts in and out of the builder. */
import { readFileSync } from 'node:fs';
import { drop, expect, test } from './support';

test('a flowchart is typed, saved, and dropped again', async ({ page }) => {
  await page.goto('/#/build');
  await page.getByRole('button', { name: 'Your Mermaid flowchart' }).click();
  await expect(page.getByRole('textbox', { name: 'Flowchart' })).toBeFocused();
  const read = async (text: string): Promise<void> => {
    await page.getByRole('textbox', { name: 'Flowchart' }).fill(text);
    await page.getByRole('button', { name: 'Read it' }).click();
  };
  await read('graph TD\nStart --> Stop');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('These look like steps');
  await page.reload();
  await page.getByRole('button', { name: 'Your Mermaid flowchart' }).click();
  await expect(page.getByRole('textbox', { name: 'Flowchart' })).toHaveValue(/Start --> Stop/);
  await read('---\ntitle: Bills\n---\ngraph LR\nusers --> billing --> db');
  await expect(page.getByRole('row', { name: /^billing/ })).toContainText('It uses a store.');
  await page.getByRole('combobox', { name: 'What db becomes' }).selectOption('Database with replicas');
  await page.getByRole('spinbutton', { name: 'How many of billing' }).fill('2');
  await page.getByRole('button', { name: 'Draw it' }).click();

  await page.getByRole('button', { name: 'Bills' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as Mermaid' }).click();
  const saved = readFileSync(await (await saving).path(), 'utf8');
  expect(saved).toMatch(/%% faultline: n2 is service x2\n.*n3 is replica x3/);
  await drop(page, saved.replace('billing', 'taxes'));
  await expect(page.getByRole('button', { name: 'Link from taxes to db' })).toBeAttached();
});

test('a dropped flowchart shows its guesses first, and a bad one leaves the drawing as it was', async ({
  page,
}) => {
  await page.goto('/#/build');
  await expect(page.getByRole('button', { name: 'Your Mermaid flowchart' })).toBeVisible();
  const chart = 'graph LR\nusers --> api --> Acme & db\napi -.-> Grafana';
  const [table, link] = [page.getByRole('table'), page.getByRole('button', { name: 'Link from api to db' })];
  await drop(page, chart);
  await expect(table.getByRole('row', { name: /api → Grafana/ })).toContainText('is left out');
  await expect(page.getByRole('button', { name: 'Draw it' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(table).toBeHidden();
  await expect(link).not.toBeAttached();

  await drop(page, chart);
  const count = page.getByRole('spinbutton', { name: 'How many of api' });
  await count.fill('900');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Lower the count');
  await page.getByRole('combobox', { name: 'What Acme becomes' }).selectOption('Left out');
  await count.fill('3');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('Load in req/s');
  await count.press('Enter');
  await expect(link).toBeAttached();
  await expect(page.getByRole('button', { name: 'Link from api to Acme' })).not.toBeAttached();

  await drop(page, 'graph LR\napi -->');
  await expect(page.getByText('needs the name of a box at line 2').first()).toBeVisible();
  await expect(link).toBeAttached();
});

test('of a page with several diagrams the architecture is read, and a frontend passes requests on', async ({
  page,
}) => {
  await page.goto('/#/build');
  await expect(page.getByRole('button', { name: 'Your Mermaid flowchart' })).toBeVisible();
  const steps = 'graph LR\nCommit --> Merge';
  const system = `architecture-beta
    service users(internet)[Users]
    service ui(server)[React frontend]
    service api(server)[API]
    users:R --> L:ui
    api:L -- R:ui`;
  await drop(page, [steps, system].map((one) => `\`\`\`mermaid\n${one}\n\`\`\`\n`).join('\n'));
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('The text has 2 diagrams');
  await expect(page.getByRole('combobox', { name: 'What React frontend becomes' })).toHaveValue(
    'pass-through',
  );
  await page.getByRole('button', { name: 'Draw it' }).click();
  await expect(page.getByRole('button', { name: 'Link from react-frontend to API' })).toBeAttached();
});

test('guesses are shown until they are settled, and the report halves and doubles the rest @slow', async ({
  page,
}) => {
  await page.goto('/#/build');
  await expect(page.getByRole('button', { name: 'Your Mermaid flowchart' })).toBeVisible();
  const nodes = [
    { id: 'clients', kind: 'traffic-source', params: { to: 'api', ratePerSec: 2 } },
    {
      id: 'api',
      kind: 'service',
      params: { workers: 2, serviceTimeMs: 200 },
      guessed: ['workers', 'serviceTimeMs', 'queueCapacity'],
    },
  ];
  await drop(page, JSON.stringify({ nodes }));
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('button', { name: /^api, .*3 guesses/ }).click();
  await page.getByRole('button', { name: 'Confirm the guess: Workers per server' }).click();
  await page.getByRole('textbox', { name: 'Queue size' }).fill('10');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^api, .*1 guess\b/ })).toBeVisible();
  await page.getByRole('button', { name: 'Break it for me' }).click();
  await expect(page.getByRole('region', { name: 'Sensitivity to guessed values' })).toContainText(
    /api stays the weakest component with the service time of api halved or doubled\..*Measure first: the service time of api/,
    { timeout: 60_000 },
  );
});
