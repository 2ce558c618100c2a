/** The state machine above the code, below the diagram, and in its own view. */
import type { Locator, Page } from '@playwright/test';
import { slowTagOf } from './slow-tag';
import { expect, placeOf, openAt, openTool, openView, test, workbench } from './support';

test.use({ viewport: { width: 1280, height: 720 } });

async function openStrip(page: Page): Promise<Locator> {
  await openTool(page, 'Code');
  const strip = page.getByRole('region', { name: 'State machine of the code' });
  await expect(strip.getByRole('img')).toBeVisible();
  return strip;
}

/** The texts of a drawing that are cut by it or by the window, or that lie on another text. */
function spoiltTexts(drawing: Locator): Promise<string[]> {
  return drawing.evaluate((svg) => {
    const frame = svg.getBoundingClientRect();
    const texts = [...svg.querySelectorAll('text')].map((text) => ({
      words: text.textContent,
      box: text.getBoundingClientRect(),
    }));
    const overlap = (a: DOMRect, b: DOMRect): boolean =>
      a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    const isCut = ({ left, right, top, bottom }: DOMRect): boolean =>
      left < frame.left || right > frame.right || top < frame.top || bottom > frame.bottom;
    return texts
      .filter(({ box }, i) => isCut(box) || texts.slice(i + 1).some((other) => overlap(box, other.box)))
      .map(({ words }) => words);
  });
}

for (const [lab, states, maxHeight] of [
  ['circuit-breaker', 3, 138],
  ['raft', 3, 138],
  ['saga', 6, 180],
] as const) {
  test(`the machine of ${lab} fits whole above its code${slowTagOf(lab, ['saga'])}`, async ({ page }) => {
    await openAt(page, lab, 2);
    const strip = await openStrip(page);
    await expect(strip.locator('svg [data-state]')).toHaveCount(states);
    await expect(strip.locator('[data-current]')).toHaveCount(1);
    await expect(strip).toBeInViewport({ ratio: 1 });
    expect((await strip.boundingBox())?.height).toBeLessThanOrEqual(maxHeight);
    expect(await spoiltTexts(strip.getByRole('img'))).toEqual([]);
  });
}

test('a step lights the transition that it took, and the machine can be copied', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const crashes = ['s1', 's2', 's3', 's4', 's5'].map((id): [number, string, string] => [1.9e6, 'crash', id]);
  await openAt(page, 'raft', 2, ...crashes, [1.95e6, 'restart', 's1']);
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText('s5');
  const strip = await openStrip(page);
  const taken = strip.locator('svg [data-taken]');
  await expect(async () => {
    await page.keyboard.press('n');
    await expect(taken).toHaveText('times out', { timeout: 5_000 });
  }).toPass();
  await expect(strip.locator('[data-current]')).toHaveAttribute('data-state', 'candidate');
  await page.keyboard.press('p');
  await expect(taken).toHaveCount(0);
  await page.getByRole('button', { name: 'Copy the XState machine' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  expect(snippet).toMatch(/^import \{ createMachine \} from 'xstate';[^]*id: 'raft-role'[^]*hasMajority: \(/);
});

test('the machine of the saga follows one order, above the code and in its view @slow', async ({ page }) => {
  await openAt(page, 'saga', 6, [1e6, 'kill', 'payments']);
  const view = await openView(page, 'State machine');
  await expect(view).toContainText(/Following order \d+/);
  await expect(view.getByRole('heading', { name: /^Transitions of order \d+/ })).toBeAttached();
  await expect(view.getByRole('img').first()).toBeInViewport({ ratio: 1 });
  const strip = await openStrip(page);
  const title = page
    .getByRole('region', { name: 'Code', exact: true })
    .getByRole('heading', { name: /order \d+/ });
  const order = /order \d+/.exec(await title.innerText())?.[0] ?? 'no order';
  await expect(strip.locator('b')).toHaveText(`orchestrator: ${order}`);
  await expect(strip.locator('[data-state="compensating"]')).toHaveText(/Compensating[1-9]\d*$/);
});

test('through the steps of the saga, the narration, the code and the machine are about one order @slow', async ({
  page,
}) => {
  await openAt(page, 'saga', 6);
  const strip = await openStrip(page);
  const code = page.getByRole('region', { name: 'Code', exact: true });
  const told = workbench(page).narration.locator('p').first();
  const orderIn = async (locator: Locator) =>
    /order \d+/.exec((await locator.innerText()).toLowerCase())?.[0];
  const heading = code.getByRole('heading', { level: 3 });
  const goThere = code.getByRole('button', { name: 'Go there' });
  const step = async (): Promise<string> => {
    const before = await told.innerText();
    await page.keyboard.press('n');
    await expect.poll(() => told.innerText()).not.toBe(before);
    await expect(code.locator('[aria-busy="false"]')).toBeVisible();
    return (await orderIn(told)) ?? 'no order';
  };
  for (let lit = 0; lit < 5 || !(await goThere.isVisible());) {
    const order = await step();
    if ((await heading.innerText()) === 'No call to show') continue;
    expect(await orderIn(heading)).toBe(order);
    // An order from the app runs the code of choreography, and each service has its own machine for it.
    const isChoreographed = (await heading.innerText()).includes('chooses who gets its event');
    const owner = isChoreographed ? '(orders|payments|inventory|shipping)' : 'orchestrator';
    await expect(strip.locator('b')).toHaveText(new RegExp(`^${owner}: ${order}$`));
    if (!isChoreographed) lit++;
  }
  const followed = await orderIn(told);
  await goThere.click();
  await expect(goThere).toBeHidden();
  expect(await step()).toBe(followed);
});

for (const [lab, states, status] of [
  ['circuit-breaker', 3, 'The circuit breaker is off'],
  ['raft', 3, 'follower → candidate'],
  ['saga', 6, 'Compensation is off'],
] as const) {
  test(`the machine of ${lab} is below the diagram where it fits${slowTagOf(lab, ['circuit-breaker'])}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1440, height: 790 });
    await page.goto(`/#/${lab}`);
    const { machine } = workbench(page);
    await expect(machine).toContainText(status);
    await expect(machine.locator('svg [data-state]')).toHaveCount(states);
    await expect(machine).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 1366, height: 650 });
    await expect(machine).toBeHidden();
    await page.setViewportSize({ width: 1440, height: 790 });
    await machine.getByRole('button', { name: 'Open the full view' }).click();
    await expect(page.getByRole('region', { name: 'State machine' })).toContainText(status);
  });
}

test('a recovered breaker shows its whole cycle, in the same layout beside Settings @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 590 });
  await openAt(page, 'circuit-breaker', 12, [1e6, 'kill', 'dependency'], [4e6, 'restart', 'dependency']);
  const view = await workbench(page).openView('State machine');
  await expect(view.locator('svg [data-taken]')).toHaveText('the trials succeed');
  await expect(view.locator('[data-trail]')).toHaveText(
    /^closed → open for 5\.\d s → half-open for \d+ ms → closed$/,
  );
  for (const [index, arrow] of ['closed open', 'open halfOpen', 'halfOpen closed'].entries())
    await expect(view.locator(`[data-trail-number="${arrow}"]`)).toHaveText(String(index + 1));
  const drawing = await view.getByRole('img').innerHTML();
  await workbench(page).openTool('Settings');
  for (const transition of ['closed → open', 'open → half-open', 'half-open → closed'])
    await expect(view.getByText(transition, { exact: true })).toBeInViewport({ ratio: 1 });
  await expect(view.getByText(/^guard is false/).first()).toBeHidden();
  expect(await view.getByRole('img').innerHTML()).toBe(drawing);
});

test('after a crash of the selected leader, the machine shows the election of the next @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await openAt(page, 'raft', 2);
  const shell = workbench(page);
  const trail = shell.machine.locator('[data-trail]');
  await expect(trail).toHaveText(/candidate for \d+ ms → leader$/);
  const leader = /s\d/.exec(await shell.machine.innerText())?.[0] ?? 'no leader';
  await page.locator(`main [data-selects="${leader}"]`).first().click();
  await page.getByRole('toolbar', { name: leader }).getByRole('button', { name: 'Crash' }).click();
  if ((await shell.play.getAttribute('aria-label'))?.startsWith('Play')) await shell.play.click();
  await expect(shell.machine).not.toContainText(leader, { timeout: 60_000 });
  await expect(trail).toHaveText(/candidate for \d+ ms → leader$/, { timeout: 60_000 });
});

test('the machine below the diagram shows the order of the cards @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await page.goto('/#/saga');
  const { machine, play } = workbench(page);
  await expect(machine.locator('[data-trail]')).toHaveText(/^forward → committed for \d+ ms → done$/);
  await play.click();
  await expect(async () => {
    const order = /order \d+/.exec(await machine.innerText())?.[0] ?? 'no order';
    await expect(page.locator('main [data-id="web"]')).toContainText(new RegExp(order, 'i'), {
      timeout: 1_000,
    });
  }).toPass();
});

test('a machine is drawn although its node was down before the view opened @slow', async ({ page }) => {
  await openAt(page, 'saga', 2, [1e6, 'crash', 'orchestrator']);
  const view = await workbench(page).openView('State machine');
  await expect(view).toContainText('orchestrator is down');
  await expect(view.locator('svg [data-state]')).toHaveCount(6);
});

test('the view of the saga leads to a compensation without the main button @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/#/saga');
  const shell = workbench(page);
  await expect(shell.mainButton).toBeVisible();
  const view = await shell.openView('State machine');
  await shell.mainSettings.getByRole('button').first().click();
  await page.getByRole('menuitemradio', { name: /^Orchestration/ }).click();
  const hint = view.getByText('choose Reject orders in the menu of shipping');
  await expect(hint).toBeInViewport({ ratio: 1 });
  await page.locator('[data-id="shipping"]').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Reject orders/ }).click();
  await expect(view.locator('[data-state="compensated"]')).toContainText(/[1-9]\d* other/);
  await expect(hint).toBeHidden();
  await page.locator('[data-id="shipping"]').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Heal shipping/ }).click();
  await expect(page.getByRole('button', { name: 'Heal', exact: true })).toBeDisabled();
  // The node's action bar keeps clear of the transitions.
  await page.locator('[data-id="shipping"]').click({ position: { x: 20, y: 14 } });
  const bar = await placeOf(page.locator('[data-selection-bar]'));
  expect(bar.x + bar.width).toBeLessThanOrEqual((await placeOf(view)).x);
});

test('choreography shows the state machine of a service, and no orchestrator @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await page.goto('/#/saga');
  const shell = workbench(page);
  await expect(shell.machine).toBeVisible();
  await shell.mainSettings.getByRole('button').first().click();
  await page.getByRole('menuitemradio', { name: /^Choreography/ }).click();
  await expect(shell.machine).toContainText(/orders: order \d+/);
  await expect(shell.machine).toContainText('Pending');
  const code = await shell.openTool('Code');
  await expect(code).toContainText('nextEvent');
  await expect(code).not.toContainText('orchestrator');
});
