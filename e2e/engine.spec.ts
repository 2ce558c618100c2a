/** The run on screen is the one that the command line has: the same hash. */
import { clock, expect, fact, goTo, openLab, openTool, sim, test } from './support';
import { runOfOwnCode } from './own-run';

test('the command that Inspect shows for a run gives its hash in Node', async ({ page }) => {
  await openLab(page, 'load-balancing');
  await goTo(page, 2);
  await page.keyboard.press('s');
  await goTo(page, 4);
  await openTool(page, 'Inspect');
  const hash = await fact(page, 'trace hash');
  const command = await page.locator('code', { hasText: 'node src/tools/sim.mjs' }).innerText();
  expect(command).toContain('spike clients');
  const words = command.replace('node src/tools/sim.mjs ', '').match(/"[^"]*"|\S+/g) ?? [];
  const summary = sim(...words.map((word) => word.replaceAll('"', '')), '--json');
  expect(JSON.parse(summary)).toMatchObject({ traceHash: hash });
});

test('own code gives the hash of Node @slow', async ({ page }) => {
  const { link, traceHash } = runOfOwnCode();
  await page.goto(link);
  await clock(page).toBe(6);
  expect(await fact(page, 'trace hash')).toBe(traceHash);
});
