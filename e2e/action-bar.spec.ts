/** Whatever is drawn can be broken in the same way: a click shows its actions right beside it. */
import type { Locator, Page } from '@playwright/test';
import { DRAWN, flawsBeside } from './bar-flaws';
import { armFault } from './fault-tools';
import { slowTagOf } from './slow-tag';
import {
  choose,
  clip,
  command,
  expect,
  goTo,
  node,
  openAt,
  openTool,
  openView,
  placeOf,
  press,
  test,
  testedLabs,
} from './support';

const WINDOWS = [
  { width: 1440, height: 790 },
  { width: 1280, height: 590 },
  { width: 390, height: 664 },
];
/**
 * Between them they draw nodes as cards, as members of a card, and in the views that labs open with. The random user
 * measures the bar in every lab.
 */
const SAMPLE = [
  'gossip',
  'raft',
  'job-scheduler',
  'consistent-hashing',
  'replication',
  'paxos',
  'partitioned-log',
];

const bar = (page: Page) => page.locator('[data-action-bar]');

async function expectActionsBeside(page: Page, thing: Locator, where: string): Promise<void> {
  const element = await thing.elementHandle();
  await element.click();
  await expect(page.locator('[data-selection-bar]'), where).toBeVisible();
  await expect.poll(() => element.evaluate(flawsBeside), { message: where }).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(bar(page)).toHaveCount(0);
}

/** Clicks the last thing of each sort that is drawn. `labs.spec.ts` clicks every card. */
async function expectActionsOfEachSort(page: Page, within: Locator, where: string): Promise<void> {
  await expect(within.locator(DRAWN.join()).first()).toBeVisible();
  await expect(within.locator('[data-loading]')).toHaveCount(0);
  for (const selector of DRAWN) {
    const thing = within.locator(`${selector}:visible:not([class*="clientButtons"] *)`).last();
    if ((await thing.count()) > 0) await expectActionsBeside(page, thing, `${selector} ${where}`);
  }
}

for (const id of testedLabs.filter((one) => SAMPLE.includes(one))) {
  test(`what ${id} draws has its actions beside it, in any window${slowTagOf(id, ['gossip', 'raft'])}`, async ({
    page,
  }) => {
    await openAt(page, id, 5);
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      // After a change between phone and desktop the diagram is mounted again.
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      await expectActionsOfEachSort(page, page.getByRole('main'), `at ${size.width} px`);
    }
  });
}

test('on the stage the bar is beside its node', async ({ page }) => {
  await page.goto('/#/raft/stage');
  await expect(page.getByRole('main', { name: 'Stage' })).toHaveAttribute('aria-busy', 'false');
  await expectActionsBeside(page, node(page, 's3'), 'on the stage');
});

test('on the stage a partition falls where its line is drawn @slow', async ({ page }) => {
  await page.goto('/#/raft/stage');
  await expect(page.getByRole('main', { name: 'Stage' })).toHaveAttribute('aria-busy', 'false');
  await command(page, 'draw partition');
  await expect(page.getByText('or draw a line')).toBeVisible();
  const [upper, lower] = [await placeOf(node(page, 's2')), await placeOf(node(page, 's3'))];
  const y = (upper.y + upper.height + lower.y) / 2;
  await page.mouse.move(lower.x - 60, y);
  await page.mouse.down();
  await page.mouse.move(lower.x + 60, y, { steps: 4 });
  await page.mouse.up();
  await expect(page.getByRole('button', { name: /^Heal the partition s3,s4 \|/ })).toBeAttached();
});

test('a row of local views has the actions of its node @slow', async ({ page }) => {
  await openAt(page, 'service-discovery', 5);
  await expectActionsOfEachSort(page, await openView(page, 'Local views'), 'in the local views');
});

test('an arc of the hash ring has the actions of its owner @slow', async ({ page }) => {
  await openAt(page, 'consistent-hashing', 5);
  await openTool(page, 'Settings');
  await choose(page, 'Hashing scheme', 'hash ring');
  await goTo(page, 6);
  const arc = page.getByRole('region', { name: 'Hash ring' }).locator('path', { hasText: 'node-3' });
  // The middle of an arc's bounding box is not on the arc.
  const { x, y } = await arc.evaluate((path: SVGPathElement) => {
    const box = path.getBoundingClientRect();
    for (let y = Math.ceil(box.top); y < box.bottom; y += 2)
      for (let x = Math.ceil(box.left); x < box.right; x += 2)
        if (document.elementFromPoint(x, y) === path) return { x, y };
    throw new Error('The arc is covered.');
  });
  await page.mouse.click(x, y);
  await page.getByRole('toolbar', { name: 'node-3' }).getByRole('button', { name: 'Crash host' }).click();
  await expect(clip(page, 'Crash node-3')).toBeAttached();
});

test('the key S hits the clients that the Spike button names, whatever is selected @slow', async ({
  page,
}) => {
  await openAt(page, 'zab', 5);
  await command(page, 'select c2');
  await expect(page.getByRole('toolbar', { name: 'c2' })).toBeVisible();
  await press(page, 's');
  // The group has two clients, and each gets a clip.
  await expect(page.locator('[data-clip][title^="Spike ×10"]')).toHaveCount(2);
});

test('only the node that was isolated offers Reconnect, not the neighbour that it cuts off @slow', async ({
  page,
}) => {
  await openAt(page, 'retries', 5, [2_000_000, 'isolate', 'clients']);
  await command(page, 'select api');
  await expect(page.getByRole('toolbar', { name: 'api' })).toContainText('Isolate');
  await command(page, 'select clients');
  await page.getByRole('toolbar', { name: 'clients' }).getByRole('button', { name: 'Reconnect' }).click();
  await expect(page.getByRole('toolbar', { name: 'clients' })).toContainText('Isolate');
});

test('a member of a large group is chosen by a click or from the bar, and the diagram stays', async ({
  page,
}) => {
  await page.goto('/#/gossip');
  await page.locator('[data-member="m12"]').click();
  await page.getByRole('toolbar', { name: 'm12' }).getByRole('button', { name: 'Crash host' }).click();
  // The bar makes way for the effect, and comes back with the next click.
  await page.mouse.move(0, 0);
  await expect(bar(page)).toHaveCount(0);
  await expect(node(page, 'members')).toContainText('m12 crashed');
  await page.locator('[data-member="m12"]').click();
  await bar(page).getByRole('button', { name: 'm12', exact: true }).click();
  await expect(page.getByRole('menuitemradio', { name: 'm12 · down' })).toBeChecked();
  await page.getByRole('menuitemradio', { name: 'm30' }).click();
  await expect(page.getByRole('toolbar', { name: 'm30' })).toContainText('Crash');
  await expect(page.locator('[data-member="m30"]')).toHaveAttribute('data-selected');
  await expect(page.locator('.react-flow__node')).toHaveCount(2);
});

test('Enter opens the bar again after it has closed @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 5);
  await node(page, 's2').click();
  await bar(page).getByRole('button', { name: 'Crash host' }).click();
  await page.mouse.move(0, 0);
  await expect(bar(page)).toHaveCount(0);
  await node(page, 's2').press('Enter');
  await expect(bar(page).getByRole('button', { name: 'Restart' })).toBeFocused();
});

test('a link of the ring has its actions where it was clicked @slow', async ({ page }) => {
  await openAt(page, 'raft', 5);
  const [a, b] = [await placeOf(node(page, 's3')), await placeOf(node(page, 's4'))];
  const at = { x: (a.x + b.x + b.width) / 2, y: a.y + a.height / 2 };
  await page.mouse.click(at.x, at.y);
  const box = await placeOf(page.getByRole('toolbar', { name: 's3 ↔ s4' }));
  expect(
    Math.max(box.x - at.x, at.x - box.x - box.width, box.y - at.y, at.y - box.y - box.height),
  ).toBeLessThan(30);
});

test('a spike has a size and a length, and hits all clients of its group', async ({ page }) => {
  await openAt(page, 'zab', 5);
  await expect(page.getByRole('button', { name: /^Spike/ })).toHaveText('Spike ×10');
  await page.getByRole('button', { name: /^Spike/ }).hover();
  await expect(page.getByRole('tooltip')).toContainText('×10');
  await page.getByRole('button', { name: 'Size and length of the spike' }).click();
  await page.getByRole('radio', { name: '×3' }).check();
  await page.getByRole('radio', { name: '20 s' }).check();
  await page.getByRole('button', { name: 'Start the spike' }).click();
  await expect(page.getByRole('button', { name: /^Spike/ })).toHaveText('Spike ×3');
  const clips = page.locator('[data-clip][title^="Spike ×3"]');
  await expect(clips.nth(1)).toBeAttached();
  for (const clip of await clips.all()) await expect(clip).toHaveAttribute('title', /\b2[05](\.0+)? s/);
});

test('a click on the card of a group acts on the member that it shows @slow', async ({ page }) => {
  await openAt(page, 'cqrs', 5);
  await expect(node(page, 'models')).toContainText('balances, 1 of 3');
  await node(page, 'models').click({ position: { x: 60, y: 14 } });
  await expect(page.getByRole('toolbar', { name: 'balances' })).toBeVisible();
  await page.keyboard.press('Escape');
  const { x, y } = await placeOf(node(page, 'models'));
  await armFault(page, 'Crash');
  await page.mouse.click(x + 60, y + 14);
  await expect(clip(page, 'Crash balances')).toBeAttached();
});

test('the bar stays off the charts and the narration when its node is dragged out of view @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'api-design', 5);
  await node(page, 'db').click();
  const pane = await placeOf(page.locator('.react-flow__pane'));
  await page.mouse.move(pane.x + 4, pane.y + 4);
  await page.mouse.down();
  await page.mouse.move(pane.x + 300, pane.y + 270, { steps: 4 });
  await page.mouse.up();
  const narration = await placeOf(page.locator('[aria-label="What happens"]'));
  const charts = await placeOf(page.locator('[aria-label="Charts"]'));
  expect((await placeOf(node(page, 'db'))).x).toBeGreaterThan(charts.x);
  await expect(async () => {
    const { x, y, width, height } = await placeOf(page.locator('[data-selection-bar]'));
    expect(x + width).toBeLessThanOrEqual(charts.x);
    expect(y + height).toBeLessThanOrEqual(narration.y);
  }).toPass();
});
