/** The journeys of users, from beginning to end. */
import { armFault } from './fault-tools';
import {
  action,
  clip,
  expect,
  goTo,
  inspect,
  node,
  openAt,
  openEvents,
  openReleased,
  placeOf,
  setSpeed,
  test,
} from './support';

test('crash a server, watch the balancer route around it, and bring it back @quick', async ({ page }) => {
  await openReleased(page, 'load-balancing');
  await inspect(page, 's2');
  await action(page, 'Crash').click();
  await expect(node(page, 's2')).toContainText('crashed');
  await expect(clip(page, 'Crash s2')).toBeVisible();
  await expect(node(page, 'lb')).toContainText('3 of 4');
  await action(page, 'Restart').click();
  await expect(node(page, 's2')).not.toContainText('crashed');
  await expect(node(page, 'lb')).toContainText('4 of 4');
});

test('trip the circuit breaker, see it half-open, and close it @quick', async ({ page }) => {
  await openAt(page, 'circuit-breaker', 2);
  await setSpeed(page, '5×');
  await inspect(page, 'dependency');
  await action(page, 'Crash').click();
  await page.keyboard.press('k');
  await expect(node(page, 'caller')).toContainText(/(^|[^-])open/);
  await action(page, 'Restart').click();
  await expect(node(page, 'caller')).toContainText('closed');
  await openEvents(page);
  await expect(page.getByText(/open → half-open/).first()).toBeVisible();
});

test('flush the cache and watch the hit ratio come back @quick', async ({ page }) => {
  await openAt(page, 'cache-patterns', 21);
  await inspect(page, 'cache');
  const ratio = page.getByRole('region', { name: 'Inspect', exact: true }).getByText(/%\shits$/);
  const hits = async (): Promise<number> => parseFloat(await ratio.innerText());
  const before = await hits();
  await page.getByRole('button', { name: 'Empty the cache', exact: true }).click();
  await goTo(page, 23);
  await expect.poll(hits).toBeLessThan(before - 10);
  await goTo(page, 24);
  await expect.poll(hits).toBeGreaterThan(before - 10);
});

test('draw a partition across the canvas, and heal it by a click @quick', async ({ page }) => {
  await openAt(page, 'load-balancing', 2);
  await armFault(page, 'Partition');
  const [a, b] = [await placeOf(node(page, 'lb')), await placeOf(node(page, 's1'))];
  const x = (a.x + a.width + b.x) / 2;
  await page.mouse.move(x, b.y + 10);
  await page.mouse.down();
  await page.mouse.move(x, a.y + 60, { steps: 8 });
  await page.mouse.up();
  await expect(clip(page, 'partition')).toBeVisible();
  await page.keyboard.press('k');
  await expect(node(page, 'lb')).toContainText('0 of 4');
  const line = page.getByRole('button', { name: /^Heal the partition clients/ });
  // Its click area lies above the links, and below the cards however far it reaches.
  await line.evaluate((path) => {
    path.style.strokeWidth = '1000';
  });
  await node(page, 's1').click({ trial: true });
  await page.mouse.move(x, b.y + b.height / 2);
  await expect(line.and(page.locator(':hover'))).toBeAttached();
  await line.press('Enter');
  await expect(node(page, 'lb')).toContainText('4 of 4');
});
