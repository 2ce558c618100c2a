/** The run on screen is the one that the command line has: the same hash. */
import { readFileSync } from 'node:fs';
import { shownInFirefox } from './firefox';
import { clock, expect, fact, goTo, momentLink, openLab, openTool, sim, test } from './support';

test('the command that Inspect shows for a run gives its hash in Node', async ({ page }) => {
  await openLab(page, 'load-balancing');
  await goTo(page, 2);
  await page.keyboard.press('s');
  await goTo(page, 4);
  await openTool(page, 'Inspect');
  const hash = await fact(page, 'trace hash');
  const command = await page.locator('code', { hasText: 'npm run -s sim' }).innerText();
  expect(command).toContain('spike clients');
  const words = command.replace('npm run -s sim -- ', '').match(/'[^']*'|\S+/g) ?? [];
  const summary = sim(...words.map((word) => word.replaceAll("'", '')), '--json');
  expect(JSON.parse(summary)).toMatchObject({ traceHash: hash });
});

/** Engines differ in such numbers and texts, and the guest must not. */
const ODD = `node.on('odd', () => {});
setInterval(() => {
  const x: number = Math.random();
  node.send('n1', { type: 'odd', all: [Math.tan(x * 1e9), x ** 7.3, Date(), (x * 1e6).toLocaleString()] });
}, 500);`;

function runOfOwnCode(): { link: string; traceHash: string } {
  const source = readFileSync('src/exercises/testing/solutions/raft.js', 'utf8') + ODD;
  const link = momentLink('code/raft', {
    o: ['ts', source],
    i: [[2e6, 'crash', 'n2']],
    b: [[[0, 1], 6e6]],
    t: [6e6, 9e9],
  });
  const { traceHash, events } = JSON.parse(sim('run', `http://127.0.0.1${link}`, '--json')) as {
    traceHash: string;
    events: number;
  };
  expect(events).toBeGreaterThan(500);
  return { link, traceHash };
}

test('own code gives the hash of Node', async ({ page }) => {
  const { link, traceHash } = runOfOwnCode();
  await page.goto(link);
  await clock(page).toBe(6);
  expect(await fact(page, 'trace hash')).toBe(traceHash);
});

test('own code gives the hash of Node in Firefox, and passes its check', async () => {
  const { FIREFOX_PATH = '' } = process.env;
  test.skip(FIREFOX_PATH === '', 'FIREFOX_PATH names no Firefox.');
  const { link, traceHash } = runOfOwnCode();
  const steps = [
    { waitFor: '6.000 s', click: 'More' },
    { waitFor: 'all values', click: 'Inspect' },
    { waitFor: traceHash, click: 'Check' },
  ];
  await shownInFirefox(FIREFOX_PATH, link, steps, 'No failure in 100 runs');
});
