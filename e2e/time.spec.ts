/** Time is the user's: branches, clips, undo, bookmarks, running until, and steps that lead back to where they came from. */
import type { Locator, Page } from '@playwright/test';
import {
  chart,
  clip,
  clock,
  command,
  events,
  expect,
  fact,
  goTo,
  node,
  openAt,
  openLabs,
  placeOf,
  press,
  seconds,
  test,
  timeTool,
  workbench,
} from './support';

/** A run of eight seconds in which a server has crashed after one; it stands still. */
async function runWithCrash(page: Page): Promise<void> {
  await openAt(page, 'load-balancing', 8, [1_000_000, 'crash', 's2']);
  await expect(node(page, 's2')).toContainText('crashed');
}

/** The hash of everything that has happened. */
const hash = (page: Page): Promise<string> => fact(page, 'trace hash');

/** The place on the timeline for a share of its width. */
async function timelineAt(page: Page, share: number): Promise<{ x: number; y: number }> {
  const box = await placeOf(page.getByRole('slider', { name: 'Timeline' }));
  return { x: box.x + box.width * share, y: box.y + 34 };
}

function clipButton(page: Page, words: string): Locator {
  return workbench(page).timeline.getByRole('button', { name: words });
}

test('act in the past, keep both branches, switch, rename, compare, delete, and undo @quick', async ({
  page,
}) => {
  await runWithCrash(page);
  await goTo(page, 3);
  await command(page, 'crash s4');
  await expect(page.getByText('The previous future is kept as a branch')).toBeVisible();
  await page.getByRole('button', { name: 'Return to it' }).click();
  await clock(page).toBe(8);
  await expect(node(page, 's4')).not.toContainText('crashed');

  const branches = page.getByRole('dialog', { name: 'Branches' });
  await timeTool(page, 'Branches: 2');
  const other = branches.getByRole('button', { name: /^after Crash s4/ });
  await other.click();
  await expect(other).toHaveAttribute('aria-current', 'true');
  await page.keyboard.press('Escape');
  await goTo(page, 6);
  await timeTool(page, 'Branches: 2');
  await branches.getByRole('button', { name: 'Compare with main' }).click();
  await expect(branches.getByText(/They differ from .* in “after Crash s4” you: Crash s4/)).toBeVisible();
  await expect(branches.getByText(/The first consequence, at/)).toBeVisible();
  await expect(chart(page, 'lesson')).toContainText('main');

  await branches.getByRole('button', { name: 'Rename after Crash s4' }).click();
  await page.getByLabel('Name of the branch').fill('two servers down');
  await page.keyboard.press('Enter');
  await branches.getByRole('button', { name: /^main/ }).click();
  await clock(page).toBe(8);
  await expect(node(page, 's4')).not.toContainText('crashed');
  await branches.getByRole('button', { name: /^two servers down/ }).click();
  await expect(node(page, 's4')).toContainText('crashed');

  await branches.getByRole('button', { name: 'Delete two servers down' }).click();
  await expect(branches.getByRole('button', { name: /^two servers down/ })).toBeHidden();
  await expect(branches.getByRole('button', { name: 'Delete main' })).toHaveAttribute(
    'aria-disabled',
    'true',
  );
  await page.keyboard.press('Escape');
  await press(page, 'ControlOrMeta+z');
  await expect(page.getByText('Undone: delete branch two servers down.')).toBeVisible();
  await expect(clipButton(page, 'Switch to branch main')).toBeVisible();
  await expect(node(page, 's4')).toContainText('crashed');
});

test('undo leads back to a lab that was left, and redo to the one after it @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await command(page, 'crash s2');
  await expect(node(page, 's2')).toContainText('crash');
  await (await openLabs(page)).getByRole('link', { name: 'Circuit breaker' }).click();
  await expect(node(page, 'dependency')).toBeVisible();
  await press(page, 'ControlOrMeta+z');
  await expect(page.getByText('Undone: leave Load balancing.')).toBeVisible();
  await expect(node(page, 's2')).toContainText('crash');
  await clock(page).toBe(2);
  await press(page, 'ControlOrMeta+z');
  await expect(node(page, 's2')).not.toContainText('crash');
  await press(page, 'ControlOrMeta+Shift+z');
  await press(page, 'ControlOrMeta+Shift+z');
  await expect(page.getByText('Redone: leave Load balancing.')).toBeVisible();
  await expect(node(page, 'dependency')).toBeVisible();
});

test('drag and stretch a clip, and see the run change; undo and redo', async ({ page }) => {
  await runWithCrash(page);
  const first = await hash(page);
  const bar = clipButton(page, 'Crash s2');
  const box = await placeOf(bar);
  // The end of the clip is drawn back: s2 comes up again before now.
  await page.mouse.move(box.x + box.width - 2, box.y + 7);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + 7, { steps: 6 });
  await page.mouse.up();
  await expect(node(page, 's2')).not.toContainText('crashed');
  await clock(page).toBe(8);
  const stretched = await hash(page);
  expect(stretched).not.toBe(first);

  const before = await bar.getAttribute('aria-label');
  await page.mouse.move(box.x + box.width / 4, box.y + 7);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + 7, { steps: 6 });
  await page.mouse.up();
  await expect(bar).not.toHaveAttribute('aria-label', before ?? '');
  await clock(page).toBe(8);

  await page.keyboard.press('ControlOrMeta+z');
  await expect(bar).toHaveAttribute('aria-label', before ?? '');
  await expect.poll(() => hash(page)).toBe(stretched);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(node(page, 's2')).toContainText('crashed');
  await expect.poll(() => hash(page)).toBe(first);
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await expect(node(page, 's2')).not.toContainText('crashed');
  await expect.poll(() => hash(page)).toBe(stretched);
});

test('a clip by the keyboard and by its menu: move, mute, duplicate, delete @slow', async ({ page }) => {
  await runWithCrash(page);
  const bar = clipButton(page, 'Crash s2').first();
  const first = await bar.getAttribute('aria-label');
  await bar.focus();
  await page.keyboard.press('ArrowRight');
  await expect(bar).not.toHaveAttribute('aria-label', first ?? '');
  await page.keyboard.press('m');
  await expect(bar).toHaveAttribute('aria-label', /muted$/);
  await expect(node(page, 's2')).not.toContainText('crashed');
  await page.keyboard.press('m');
  await expect(node(page, 's2')).toContainText('crashed');
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(bar).toHaveAttribute('aria-label', /from .* to /);
  await page.keyboard.press('d');
  await expect(clipButton(page, 'Crash s2')).toHaveCount(2);
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await expect(clipButton(page, 'Crash s2')).toHaveCount(1);
  await clipButton(page, 'Crash s2').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Mute/ }).click();
  await expect(clipButton(page, 'Crash s2')).toHaveAttribute('aria-label', /muted$/);
  await clipButton(page, 'Crash s2').focus();
  await page.keyboard.press('Delete');
  await expect(clip(page, 'Crash s2')).toBeHidden();
});

test('bookmark a moment with a note, and come back to it @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await page.keyboard.press('b');
  await expect(page.getByText('Bookmarked 2.000 s.')).toBeVisible();
  await page.keyboard.press('b');
  await expect(page.getByText('2.000 s is bookmarked already.')).toBeVisible();
  await page.getByRole('button', { name: 'Add a note' }).last().click();
  const list = page.getByRole('dialog', { name: 'Bookmarks' });
  await expect(list.getByRole('textbox')).toBeFocused();
  await page.keyboard.type('before it gets busy');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await press(page, 'End');
  await clock(page).toBeGreaterThan(2);
  await page
    .getByRole('button', { name: /^Bookmark at .*: before it gets busy/ })
    .first()
    .click();
  await clock(page).toBe(2);
  await timeTool(page, 'Bookmarks: 1');
  await list.getByRole('button', { name: /^Delete the bookmark/ }).click();
  await expect(list.getByText('No moment is bookmarked yet.')).toBeVisible();
});

test('run until a node is in a mode, and until something that does not come @slow', async ({ page }) => {
  await openAt(page, 'circuit-breaker', 2, [1_000_000, 'crash', 'dependency']);
  await page.keyboard.press('u');
  const form = page.getByRole('dialog', { name: 'Run until' });
  await form.getByLabel('What', { exact: true }).selectOption('a state');
  await form.getByLabel('Node').selectOption('caller');
  await form.getByLabel('State').selectOption('Open');
  await form.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByText(/Stopped at .*: caller enters the state “Open”/)).toBeVisible();
  await expect(node(page, 'caller')).toContainText('open');
  const at = await seconds(page);

  await press(page, 'u');
  await form.getByLabel('What', { exact: true }).selectOption('a value on a chart');
  await form.getByLabel('Value').fill('1000000');
  await form.getByLabel('Give up after').selectOption('1 minute');
  await form.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByText(/Not reached in the next minute of simulated time/)).toBeVisible();
  expect(await seconds(page)).toBe(at);
});

test('steps forwards and backwards lead to equal states @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2, [1_500_000, 'crash', 's1']);
  const from = await events(page);
  const before = await hash(page);
  // The first step lands on an event; from there on they are each other's mirror.
  await page.keyboard.press('n');
  await expect.poll(() => events(page)).toBe(from + 1);
  const first = await hash(page);
  expect(first).not.toBe(before);
  for (let i = 0; i < 12; i++) await page.keyboard.press('n');
  await expect.poll(() => events(page)).toBe(from + 13);
  expect(await hash(page)).not.toBe(first);
  for (let i = 0; i < 12; i++) await page.keyboard.press('p');
  await expect.poll(() => events(page)).toBe(from + 1);
  expect(await hash(page)).toBe(first);
  await expect(workbench(page).narration).toContainText(/Next \w+.*\./);
  await page.keyboard.press('Shift+n');
  await expect.poll(() => events(page)).toBeGreaterThan(from + 1);
  const mattered = await events(page);
  await page.keyboard.press('Shift+p');
  await expect.poll(() => events(page)).toBeLessThan(mattered);
  await command(page, 'to the start');
  await clock(page).toBe(0);
  const { x, y } = await timelineAt(page, 2 / 20);
  await page.mouse.click(x, y);
  await clock(page).toBeGreaterThan(1.8);
});

test('adaptive pace is off until it is wanted, and says so @slow', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await page.getByRole('button', { name: /^Speed:/ }).click();
  const item = page.getByRole('menuitemcheckbox', { name: /^Adaptive speed/ });
  await expect(item).toHaveAttribute('aria-checked', 'false');
  await item.click();
  await expect(page.getByRole('button', { name: 'Speed: 1×, adaptive' })).toBeVisible();
  const { transport } = workbench(page);
  const { height } = await placeOf(transport);
  await page.keyboard.press('Escape');
  await press(page, 'k');
  await expect(transport).toContainText('Auto');
  // Words that come and go move nothing else.
  expect((await placeOf(transport)).height).toBe(height);
});

test('no control moves with a hundred faults, and each fault can be moved and deleted', async ({ page }) => {
  const { transport } = workbench(page);
  const controls = transport
    .getByRole('button', { name: /^(Play|Speed:|Undo|Reset)/ })
    .or(transport.getByRole('slider'));
  const places = async (): Promise<object[]> => Promise.all((await controls.all()).map(placeOf));
  await openAt(page, 'load-balancing', 2);
  const before = await places();
  expect(before).toHaveLength(5);
  const faults = Array.from({ length: 100 }, (_, i): [number, string, string] => [
    (i + 1) * 100_000,
    'crash',
    i === 0 ? 's1' : 's2',
  ]);
  await openAt(page, 'load-balancing', 101, ...faults);
  await command(page, 'Speed 0.001×');
  await transport.getByRole('button', { name: 'list all faults' }).click();
  const list = page.getByRole('dialog', { name: 'Faults and changes' });
  await expect(list.getByRole('button', { name: /^Delete/ })).toHaveCount(100);
  await list.getByLabel('Start of Crash s1').fill('50');
  await page.keyboard.press('Enter');
  await expect(clip(page, 'Crash s1, from 50.000 s')).toBeAttached();
  await list.getByRole('button', { name: 'Delete Crash s1' }).click();
  await expect(node(page, 's1')).not.toContainText('crashed');
  expect(await places()).toEqual(before);
});
