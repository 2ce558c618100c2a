/** The first pictures that are rows: orders, partitions, transactions and events. */
import { barriers, expect, openAt, openView, openReleased, test } from './support';

function clippedTexts(cell: Element): string[] {
  const bounds = cell.getBoundingClientRect();
  return [...cell.children].flatMap((child) => {
    const { top, right, bottom } = child.getBoundingClientRect();
    return top < bounds.top || right > bounds.right || bottom > bounds.bottom ? child.textContent : [];
  });
}

test('a service is crashed from the head of its column, and orders get stuck', async ({ page }) => {
  await openReleased(page, 'saga');
  const view = page.getByRole('region', { name: 'Sagas' });
  await view.getByRole('button', { name: 'shipping' }).click();
  await page.getByRole('button', { name: 'Crash host' }).click();
  await expect(view.getByRole('button', { name: 'shipping crashed' })).toBeVisible();
  await expect(view.getByRole('row').first()).toContainText('money held');
  await page.keyboard.press('k');
  expect(await barriers(page, 'main')).toEqual([]);
  const state = view.getByRole('gridcell', { name: /money held/ }).first();
  for (const width of [1920, 1366, 1280, 1100, 390]) {
    await page.setViewportSize({ width, height: 650 });
    await expect.poll(() => state.evaluate(clippedTexts), { message: `at ${width} px` }).toEqual([]);
  }
});

test('the first break of two-phase commit blocks a trip @slow', async ({ page }) => {
  await openReleased(page, 'two-phase-commit');
  await page.getByRole('button', { name: 'Crash coordinator' }).click();
  await expect(page.getByRole('list', { name: 'Trips' })).toContainText(/[3-9]\.\d s blocked/);
  await expect(page.getByRole('list', { name: 'Messages' })).toContainText(
    /to coordinator: what was decided\?\. It is lost/,
  );
  await page.keyboard.press('k');
  expect(await barriers(page, 'main')).toEqual([]);
});

test('the lifelines show the followed trip, from its first step to its last @slow', async ({ page }) => {
  await openAt(page, 'two-phase-commit', 5);
  const trip = page.getByRole('group', { name: 'One trip' });
  await page.keyboard.press('n');
  await expect(page.getByText(/^Phase 1 of trip 14/)).toBeVisible();
  await expect(trip.getByRole('heading')).toHaveText('trip 14');
  await expect(trip.locator('[data-next]')).toContainText('flight');
  for (let i = 0; i < 20; i++) await page.keyboard.press('n');
  await expect(page.getByText(/it forgets the trip/)).toBeVisible();
  await expect(trip.getByRole('listitem')).toHaveCount(12);
  await expect(trip).toContainText(/trip 14.*all booked/);
  expect(await barriers(page, 'main')).toEqual([]);
});

test('partitions show what was read twice, and lead to their owners @slow', async ({ page }) => {
  await openAt(page, 'partitioned-log', 15, [10_800_000, 'crash', 'c2']);
  const view = page.getByRole('region', { name: 'Topic partitions' });
  await expect(view.getByRole('listitem', { name: /^Partition 3/ })).toContainText('read twice');
  await expect(view.locator('[data-wired] path')).toHaveCount(6);
  await view.getByRole('button', { name: 'Details' }).click();
  await expect(view).toContainText('2 consumers read 6 partitions');
  expect(await barriers(page, 'main')).toEqual([]);
});

test('the sum in the row of an event is the balance at its version @slow', async ({ page }) => {
  await openAt(page, 'event-sourcing', 5);
  const view = await openView(page, 'Event stream');
  const row = view.getByRole('option', { name: /^160:/ });
  await row.click();
  await expect(view).toContainText(`the first 160 events${await row.locator('span').last().innerText()}`);
  expect(await barriers(page, 'main')).toEqual([]);
});
