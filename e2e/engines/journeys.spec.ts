/** The main journeys in Firefox and WebKit. Each asserts on the run: buttons appear also when nothing runs. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pageServer } from '../../src/cli/serve';
import { lesson as breakerLesson } from '../../src/labs/circuit-breaker/lesson';
import { guide as outage } from '../../src/labs/outages/slack-2022/guide';
import { runOfOwnCode } from '../own-run';
import { expect, momentLink, sim } from '../support';
import { test, type Tab } from './tab';

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

/** The run on screen is the one that Node computes from its link. */
async function isTrue(tab: Tab): Promise<void> {
  const { hash, events } = await tab.pauses();
  expect(JSON.parse(sim('run', await tab.link(), '--json'))).toMatchObject({ traceHash: hash, events });
}

test('a lab plays its three steps @long', async ({ tab }) => {
  await tab.open('/#/retries');
  await tab.isAlive();
  for (const [button, outcome] of [
    ['Stall the API for 2 s', /a retry storm keeps it busy.* \d+ requests failed/],
    ['Replay with a budget', /has caught up.*last second: \d+ without a budget, \d+ with it/],
    ['Show the trade-off', /Trade-off:.*\d+ failed without a budget, \d+ with it/],
  ] as const) {
    await tab.click(button);
    await tab.shows(outcome);
  }
  await isTrue(tab);
});

test('a variant opens at its address, and is compared with the others @long', async ({ tab }) => {
  await tab.open('/#/rate-limiting/variant/leaky-bucket');
  await tab.isAlive();
  await tab.click('Let the bot flood');
  // An immediate second click on the main button would be a double click, which it ignores.
  await tab.shows(/requests from bot (fail|were rejected)/i);
  await tab.click('Compare all');
  await tab.shows('Mean and range of 5 seeds');
  await tab.shows('Your faults');
  await tab.click(/^[\d.]+,?\s*worst/);
  await tab.shows('Back to Compare');
  await isTrue(tab);
});

test('a heading opens its curve @long', async ({ tab }) => {
  await tab.open('/#/retries/compare');
  await tab.shows('Mean and range of 5 seeds');
  await tab.click(/^Overload/);
  await tab.shows(/Load up to .* has the most failed requests/);
  await tab.shows('the answer changes');
});

test('a matrix waits for a guess, and is revealed on a slide @long', async ({ tab }) => {
  await tab.open('/#/replication/compare');
  await tab.shows('Mean and range of 5 seeds');
  await tab.click('Guess first');
  await tab.shows('Which variant is best in “Healthy”?');
  expect(await tab.text('tbody')).not.toContain('best');
  await tab.click('Your talk');
  await tab.click(/^Add to talk/);
  await tab.click('Done');
  await tab.click('Present');
  await tab.shows('Next: reveal a column');
  await tab.click('Next slide');
  await tab.shows(/^Asynchronous[^?]*best/m);
});

test('an outage plays on from its calm @long', async ({ tab }) => {
  const [baseline, trigger] = outage.stops;
  await tab.open('/#/outages/slack-2022');
  await tab.shows(baseline.caption);
  await tab.click(/^(Let the guide do it|Next)/);
  await tab.shows(trigger.caption);
  await tab.standsAt({ us: trigger.atSec * 1e6 });
});

test('a story shows its first picture, and leads to that moment @long', async ({ tab }) => {
  await tab.open('/circuit-breaker/story/');
  const isDrawn = (): boolean => (document.querySelector('img')?.naturalWidth ?? 0) > 0;
  await expect.poll(() => tab.driver.evaluate(isDrawn, null)).toBe(true);
  await tab.click('Open in the playground');
  await tab.shows('The link: Circuit breaker');
  await isTrue(tab);
});

test('a figure of a story runs in place, and its button changes the run', async ({ tab }) => {
  await tab.open('/circuit-breaker/story/');
  const charts = (): string => {
    const figure = document.querySelector('figure');
    figure?.scrollIntoView({ block: 'end' });
    return figure?.querySelector('.stage:has(canvas) > svg')?.textContent ?? '';
  };
  await expect.poll(() => tab.driver.evaluate(charts, null)).toContain('Throughput');
  await tab.click(breakerLesson.break.button);
  await expect.poll(() => tab.driver.evaluate(charts, null)).toContain('dependency hangs');
  await tab.shows('Before the fault, not shown now');
});

test('an election goes step by step', async ({ tab }) => {
  await tab.open(momentLink('raft', { i: [], b: [[[0, 0], 2e6]], t: [2e6, 9e9] }));
  await tab.standsAt({ us: 2e6 });
  await tab.click('Crash the leader');
  await tab.pauses();
  await expect.poll(() => tab.says()).toMatch(/s5.* crash/);
  await tab.click('Step through');
  await tab.shows('s3 hears from no leader and times out');
  const before = await tab.pauses();
  expect(before.modes.s3).toBe('candidate');
  for (let steps = 0; steps < 25 && !(await tab.says()).includes('It is leader of term 2'); steps++) {
    const text = await tab.says();
    await tab.click(/^(Deliver it|Let time pass)/);
    await expect.poll(() => tab.says()).not.toBe(text);
  }
  expect((await tab.pauses()).modes.s3).toBe('leader');
});

test('the code is lit for each step of an election @slow', async ({ tab }) => {
  await tab.open(momentLink('raft', { i: [], b: [[[0, 0], 2e6]], t: [2e6, 9e9] }));
  await tab.standsAt({ us: 2e6 });
  await tab.click(/^Code$/);
  await tab.click('Crash the leader');
  await tab.pauses();
  await expect.poll(() => tab.says()).toMatch(/s5.* crash/);
  await tab.click('Step through');
  await tab.shows('s3 hears from no leader and times out');
  const linesOf = (tone: string): Promise<string> =>
    tab.driver.evaluate(
      (selector) => [...document.querySelectorAll(selector)].map((line) => line.textContent).join('\n'),
      `[aria-busy=false] [data-tone=${tone}]`,
    );
  await expect.poll(() => linesOf('lit')).toContain('currentTerm: 1 → 2');
  await tab.click(/^(Deliver it|Let time pass)/);
  await tab.shows('s2 starts an election');
  await tab.click('Deliver it');
  await tab.shows('s2 handles RequestVote from s3');
  await expect.poll(() => linesOf('decided')).toContain("return 'alreadyVoted'");
});

test('a link from Chromium opens with the same hash and sentence', async ({ tab, inChromium }) => {
  await inChromium.open('/#/consistent-hashing');
  await inChromium.isAlive();
  await inChromium.click('Add a node');
  const run = await inChromium.pauses();
  await tab.open(await inChromium.link());
  await tab.standsAt(run);
  await expect.poll(() => tab.says()).toBe(await inChromium.says());
});

test('a drawn system runs, and gets the report of the command line @long', async ({ tab }, info) => {
  const system = {
    version: 1,
    nodes: [
      { id: 'clients', kind: 'traffic-source', params: { to: 'api', ratePerSec: 8, timeoutMs: 1000 } },
      { id: 'api', kind: 'service', params: { workers: 1, serviceTimeMs: 60 } },
    ],
  };
  const file = info.outputPath('small.scenario.json');
  writeFileSync(file, JSON.stringify(system));
  const { says } = JSON.parse(sim('report', file, '--json', '--workers', '1')) as { says: string };
  await tab.open('/#/build');
  await tab.shows('Start from an example');
  await tab.drop(readFileSync(file, 'utf8'));
  await tab.isAlive();
  await tab.click('Edit');
  await tab.click('Break it for me');
  await tab.shows(says);
});

test('own code gives the hash of Node, and an exercise is checked @slow', async ({ tab }) => {
  const { link, traceHash } = runOfOwnCode();
  await tab.open(link);
  await tab.standsAt({ hash: traceHash });
  const source = readFileSync('src/exercises/testing/solutions/echo.js', 'utf8');
  await tab.open(momentLink('code/echo', { o: ['js', source], i: [], b: [[[0, 0], 1e6]], t: [1e6, 9e9] }));
  await tab.standsAt({ us: 1e6 });
  await tab.click('Check');
  await tab.shows('No failure in 10 runs');
});

test('a page of another origin steers an embedded lab', async ({ tab, baseURL }) => {
  const link = momentLink('load-balancing', { i: [[2e6, 'crash', 's2']], b: [[[0, 1], 4e6]], t: [4e6, 9e9] });
  const { events } = JSON.parse(sim('run', `${baseURL}${link}`, '--json')) as { events: number };
  const post = `<!doctype html><iframe width="900" height="600" src="${baseURL}${link.replace('/m/', '/embed/m/')}"></iframe>
    <script>addEventListener('message', ({ data }) => data.faultline === 'ready' && document.body.append('ready'))</script>`;
  const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end(post));
  const send = (message: object): Promise<{ events: number }> =>
    tab.driver.evaluate(
      (sent) =>
        new Promise((done) => {
          addEventListener('message', ({ data }: MessageEvent<{ id?: number; events: number }>) => {
            if (data.id === 1) done(data);
          });
          frames[0].postMessage({ ...sent, id: 1 }, '*');
        }),
      message,
    );
  await tab.open(`http://127.0.0.1:${await portOf(server)}/`);
  await tab.shows('ready');
  expect(await send({ faultline: 'state' })).toMatchObject({ seconds: 4, events });
  expect((await send({ faultline: 'seek', seconds: 8 })).events).toBeGreaterThan(events);
  server.close();
});

test('after a visit, another lab runs without a network', async ({ tab }) => {
  const server = pageServer('dist');
  // Another name for this machine: on its usual ones no service worker is used.
  const site = `http://faultline.localhost:${await portOf(server)}`;
  await tab.open(site + momentLink('retries', { i: [], b: [[[0, 0], 1e6]], t: [1e6, 9e9] }));
  await tab.standsAt({ us: 1e6 });
  await tab.driver.evaluate(
    async () => (await navigator.serviceWorker.ready).active?.postMessage('keep all'),
    null,
  );
  await tab.shows('Faultline now works without a network.');
  server.close();
  server.closeAllConnections();
  await tab.open(`${site}/#/saga`);
  await tab.isAlive();
});
