/** A seeded random user plays in the labs, and the screen stays legible and true. */
import { isInSample } from '../src/kernel/testing/effort';
import { watchScreen } from './random-user/checks';
import { play } from './random-user/moves';
import { settle } from './random-user/screen';
import { User } from './random-user/user';
import { slowTagOf } from './slow-tag';
import { notePaintedWords } from './stage-flaws';
import { chart, expect, node, openAt, test, testedLabs, workbench } from './support';

const SEED = Number(process.env.FAULTLINE_SEED ?? 1);
/** Between them they have cards, groups, rings and logs, and requests that are many, few and queued. */
const DOZEN = [
  'cache-stampede',
  'circuit-breaker',
  'consistent-hashing',
  'gossip',
  'load-balancing',
  'partitioned-log',
  'quorum-store',
  'raft',
  'replication',
  'retries',
  'saga',
  'two-phase-commit',
];
const IN_CI = ['load-balancing', 'raft'];

for (const id of testedLabs.filter((one) => isInSample(one, DOZEN))) {
  test(`a random user finds no flaw in ${id}${slowTagOf(id, IN_CI)}`, async ({ page }) => {
    // A click that finds nothing then fails in time to report the actions before it.
    page.setDefaultTimeout(60_000);
    const user = new User(page, id, SEED);
    try {
      await play(user);
    } catch (error) {
      // Playwright's own screenshot comes later, when the dialog with the link covers the flaw.
      const path = test.info().outputPath('flaw.png');
      await page.screenshot({ path });
      await test.info().attach('the flaw', { path });
      throw new Error(`${await user.report()}\n\n${(error as Error).message}`, { cause: error });
    } finally {
      // The page is shared with later tests.
      page.setDefaultTimeout(0);
    }
  });
}

/** Screens on a phone whose cards or columns are at their smallest. */
const CRAMPED: readonly { id: string; crashed?: string; view?: string }[] = [
  { id: 'social-feed' },
  { id: 'cap', crashed: 'north-cp' },
  { id: 'database-choice', view: 'Round trips' },
];

for (const { id, crashed, view } of CRAMPED) {
  test(`the cramped screen of ${id} has no flaw`, async ({ page }) => {
    const check = await watchScreen(page, id);
    await page.setViewportSize({ width: 360, height: 664 });
    await (crashed ? openAt(page, id, 8, [5_000_000, 'crash', crashed]) : openAt(page, id, 8));
    if (view) await workbench(page).choose(view);
    await page.evaluate(settle);
    await expect.poll(check, { timeout: 10_000 }).toEqual([]);
  });
}

/** Runs in the page: puts markup in a free place, below the name of the lab. */
function plant(markup: string): void {
  document.querySelector('#planted')?.remove();
  const style = 'position: fixed; left: 4px; top: 60px; white-space: nowrap';
  document.body.insertAdjacentHTML('beforeend', `<div id="planted" style="${style}">${markup}</div>`);
}

const PLANTED: readonly (readonly [markup: string, flaw: RegExp | null])[] = [
  ['<p style="width: 30px; overflow: hidden">a long sentence</p>', /^clipped .*a long sentence/],
  ['<p style="height: 9px; overflow: hidden">a low box</p>', /^clipped .*a low box/],
  ['<p style="margin-left: -20px">beyond the window</p>', /^clipped .*beyond the window/],
  ['<p style="width: 30px; overflow: auto">it scrolls</p>', null],
  ['<span>below</span><span style="margin-left: -20px">above</span>', /^overlap .*"above" and "below"/],
  ['caller.breaker = true', /^raw identifier caller\.breaker = true/],
  ['set electionTimeoutMaxMs', /^raw identifier electionTimeoutMaxMs/],
  ['it is half_open', /^raw identifier half_open/],
  ['undefined is down', /^raw identifier undefined/],
  ['NaN req/s', /^raw identifier NaN/],
  ['<code>caller.maxRetries = 3</code>', null],
  ['user_id sends SELECT …', /^raw identifier user_id/],
  ['it sends SELECT … WHERE user_id = 2', null],
];

test('each check finds a flaw that is planted in the page', async ({ page }) => {
  const check = await watchScreen(page, 'load-balancing');
  const finds = async (flaw: RegExp | null): Promise<void> => {
    await page.evaluate(settle);
    expect(await check()).toEqual(flaw ? expect.arrayContaining([expect.stringMatching(flaw)]) : []);
  };
  await openAt(page, 'load-balancing', 12.5, [5_000_000, 'loss', 'clients<->lb', 0, [0.2]]);
  await page.evaluate(notePaintedWords);
  await finds(null);
  for (const [markup, flaw] of PLANTED) {
    await page.evaluate(plant, markup);
    await finds(flaw);
  }

  for (const key of ['End', 'ArrowLeft']) await chart(page, 'throughput').getByRole('slider').press(key);
  await finds(null);
  await page.locator('[data-numbers] b').evaluateAll((figures) => {
    for (const one of figures) one.textContent = one.textContent.replace(/[\d.]+/, '777');
  });
  await finds(/^figures of throughput differ: .*777.*\(chart\).*\(cards\).*\(tooltip\)/);
  await finds(/^figures of error rate differ: .*777.*\(chart\).*\(cards\).*\(narration\).*\(tooltip\)/);
  await finds(/^figures of p99 differ: .*777.*\(chart\).*\(tooltip\)/);

  await node(page, 'lb').click({ position: { x: 20, y: 14 } });
  await page.evaluate(plant, '<div style="position: fixed; inset: 0"></div><canvas></canvas>');
  await page.locator('#planted').evaluate((planted: HTMLElement) => {
    planted.style.zIndex = '9999';
    planted.querySelector('canvas')?.getContext('2d')?.fillText('needsPerson', 0, 10);
  });
  await finds(/^actions: Crash.* is covered/s);
  await finds(/^raw identifier needsPerson in a canvas/);

  await node(page, 'lb').evaluate((card: HTMLElement) => {
    card.style.translate = '0 1000px';
    card.insertAdjacentHTML('beforeend', '<p>below its card</p>');
  });
  await finds(/^diagram: lb is cut off/);
  await finds(/^spoilt on the card .*below its card/);
});

test('an error on the console is a flaw', async ({ browser }) => {
  // The page of the other tests tolerates no error.
  const page = await browser.newPage();
  await page.setContent('<main></main>');
  const check = await watchScreen(page, 'retries');
  await page.evaluate(() => {
    console.error('planted');
  });
  expect(await check()).toEqual(['console: planted']);
  await page.close();
});
