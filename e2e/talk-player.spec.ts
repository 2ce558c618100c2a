/** Plays talks across labs. With `TALK_SHOTS=folder` the long talk also saves a picture of each slide. */
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { lab as balancing } from '../src/labs/load-balancing/lab';
import { ENGINE_REVISION } from '../src/scenario/formats/revision';
import { writeTalk, type RunSlide, type Talk } from '../src/scenario/formats/talks/talk';
import { emptyScenario, type Scenario } from '../src/scenario/system/types';
import { drop, expect, goTo, node, openAt, openTool, press, test, testedLabs, labOf } from './support';

const SHOTS = process.env.TALK_SHOTS;

const stage = (page: Page) => page.getByRole('main', { name: 'Stage' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const caption = (page: Page) => page.getByRole('heading', { level: 1 });
const runOf = (page: Page) => page.evaluate(() => window.faultline?.run());

function linkOf(talk: Talk, mode = ''): string {
  return `/#/talk${mode}/g/2.${deflateRawSync(JSON.stringify(writeTalk(talk))).toString('base64url')}.e`;
}

async function isAt(page: Page, slide: number, phase = 'standing'): Promise<void> {
  await page.waitForFunction(
    (selector) =>
      document.querySelector(selector) && !document.querySelector('[aria-busy="true"], [data-cover]'),
    `[aria-label^="Slide ${slide} of"][data-phase="${phase}"]`,
    { timeout: 60_000, polling: 50 },
  );
}

const short: Talk = {
  title: 'Two labs',
  slides: [
    { title: 'Two labs', subtitle: 'A <b>short</b> talk' },
    { lab: 'load-balancing', atSec: 10, caption: 'All is well.', notes: 'Say hello.' },
    { lab: 'load-balancing', inputs: ['10.5s crash s2'], atSec: 12, playsOn: true, caption: 's2 is down.' },
    { lab: 'nowhere', atSec: 1, caption: 'Lost.' },
    { lab: 'raft', inputs: ['2s crash s5'], atSec: 2.5, caption: 'A new leader.', panel: 'code' },
  ],
};

const LABS =
  'raft retries saga cap gossip consistent-hashing cache-stampede circuit-breaker outages/slack-2022 build';
const long: Talk = {
  title: 'Ten labs',
  slides: [0, 1, 2].flatMap((round) =>
    LABS.split(' ').map((lab, i): RunSlide => {
      const panels = ['controls', 'inspect', 'log', 'charts', 'code'] as const;
      return {
        lab,
        ...(lab === 'build' && { scenario: balancing.scenario }),
        atSec: 3 + round,
        caption: `Round ${round + 1} of ${lab}.`,
        ...(round === 1 && { panel: panels[i % panels.length] }),
        ...(round === 2 && { look: { views: [i % 2 === 0 ? 'topology' : 'space-time'] } }),
      };
    }),
  ),
};

/** From now on, notes each different layout that an animation frame shows. Runs in the page. */
function noteLayouts(): { layouts: string[] } {
  const seen = { layouts: [] as string[] };
  const look = (): void => {
    const shown = document.querySelector('[data-cover] main') ?? document.querySelector('main');
    const boxes = [
      ...(shown?.querySelectorAll('h1, [data-panel] > *, .react-flow__node, .recharts-surface') ?? []),
    ]
      .map((part) => part.getBoundingClientRect())
      .map(({ x, y, width, height }) => [x, y, width, height].map(Math.round).join());
    const layout = `${shown?.querySelector('h1')?.textContent ?? ''} ${boxes.join(' ')}`;
    if (seen.layouts.at(-1) !== layout) seen.layouts.push(layout);
    requestAnimationFrame(look);
  };
  look();
  return seen;
}

test('thirty slides in ten labs need no network, and no frame between two is empty or half laid out', async ({
  browser,
  baseURL,
}) => {
  test.slow();
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  const [asked, errors] = [[] as string[], [] as string[]];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(linkOf(long));
  await isAt(page, 1);
  await page.waitForLoadState('networkidle');
  page.on('request', (request) => asked.push(request.url()));
  await page.context().setOffline(true);
  const seen = await page.evaluateHandle(noteLayouts);
  for (let slide = 2; slide <= long.slides.length; slide++) {
    await page.keyboard.press('PageDown');
    await isAt(page, slide);
    if (SHOTS) await page.screenshot({ path: `${SHOTS}/${slide}.jpg` });
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect
      .poll(() => wholeViews(page), `slide ${slide}`)
      .toHaveLength(Math.max(1, await stage(page).locator('[data-panel]').count()));
  }
  const { layouts } = await seen.jsonValue();
  const captions = long.slides.map((slide) => ('caption' in slide ? slide.caption : ''));
  expect.soft(layouts.map((layout) => layout.replace(/\..*/, '.'))).toEqual(captions);
  expect([...errors, ...asked.filter((url) => !url.endsWith('.woff2'))]).toEqual([]);
  await page.close();
});

test('a talk names itself while it loads, waits for a network that has gone, and needs none from its first slide on', async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  let cut = (): void => undefined;
  const isCut = new Promise<void>((resolve) => (cut = resolve));
  await page.route(/\/assets\/lab-[\w-]{8}\.js$/, (route) => isCut.then(() => route.abort()), { times: 1 });
  await page.goto('/#/talk/guide/how-systems-fail');
  await expect(caption(page)).toHaveText('How systems fail');
  await expect(stage(page)).toContainText('Keep the network on');
  await expect(button(page, 'Start the talk')).toHaveCount(0);
  await page.context().setOffline(true);
  cut();
  await expect(stage(page)).toContainText('The talk opens as soon as it is back.');
  await page.context().setOffline(false);
  await stage(page).getByText('Small faults, and what makes them large').waitFor({ timeout: 60_000 });
  await page.context().setOffline(true);
  await isAt(page, 1);
  for (const slide of [2, 5, 20]) {
    await stage(page)
      .locator('[aria-label^="Slide "] i')
      .nth(slide - 1)
      .click();
    await isAt(page, slide);
    await expect(stage(page).locator('[data-panel] > *').first()).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
  await page.close();
});

test('a slide shows no bar for its selection, and a node can be broken and explained without a network', async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  const raft = { lab: 'raft', selection: { kind: 'node', id: 's5' } } as const;
  const slides = [
    { lab: 'load-balancing', atSec: 3, caption: 'First.' },
    { ...raft, atSec: 2, caption: 'Second.' },
    { ...raft, atSec: 3, inputs: ['2.1s crash s5'], playsOn: true, pace: 0.3, caption: 'Third.' },
  ];
  await page.goto(linkOf({ title: 'Offline', slides }));
  await isAt(page, 1);
  await expect(stage(page).locator('[data-chart="latency"]')).toBeInViewport({ ratio: 1 });
  const failed: string[] = [];
  page.on('requestfailed', (request) => failed.push(request.url()));
  await page.context().setOffline(true);
  await page.keyboard.press('PageDown');
  await isAt(page, 2);
  const bar = page.locator('[data-selection-bar]');
  await expect(bar).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await isAt(page, 2, 'playing');
  await expect(stage(page)).toContainText('2 → 3 of 3');
  await expect(caption(page)).not.toHaveText('Second.');
  await isAt(page, 3);
  await stage(page).locator('[data-selects="s1"], [data-id="s1"]').first().click();
  await bar.getByRole('button', { name: 'Why?' }).click();
  await expect(stage(page).getByRole('region', { name: /^Why/ })).toBeVisible();
  await stage(page).locator('[data-selects="s2"], [data-id="s2"]').first().dispatchEvent('click');
  await bar.getByRole('button', { name: /^Crash/ }).click();
  await isAt(page, 3, 'astray');
  await expect(page.getByText('could not be')).toHaveCount(0);
  expect(failed.filter((url) => !url.endsWith('.woff2'))).toEqual([]);
  await page.close();
});

test('a link opens on the stage, and the remote, the notes and a reload work across labs', async ({
  page,
}) => {
  await page.goto(linkOf(short));
  await isAt(page, 1);
  await expect(stage(page)).toContainText('A <b>short</b> talk');
  await stage(page).getByTitle('A new leader.').click();
  await isAt(page, 5);
  await page.keyboard.press('Home');
  await isAt(page, 1);
  const popup = page.waitForEvent('popup');
  await button(page, 'Speaker’s notes').click();
  const notes = await popup;
  await notes.keyboard.press('PageDown');
  await isAt(page, 2);
  await expect(notes.getByRole('region', { name: 'Notes' })).toContainText('Say hello.');
  await expect(notes.getByText('Next: s2 is down.')).toBeVisible();
  const added = await runOf(page);
  await node(page, 's1').click();
  await page.getByRole('button', { name: /^Crash/ }).click();
  await isAt(page, 2, 'astray');
  await page.keyboard.press('Home');
  await isAt(page, 2);
  expect(await runOf(page)).toEqual(added);
  for (let presses = 0; presses < 3; presses++) await page.keyboard.press('PageDown');
  await isAt(page, 4);
  await expect(stage(page)).toContainText('There is no lab called nowhere.');
  await page.keyboard.press('PageDown');
  await isAt(page, 5);
  await expect(page.getByRole('region', { name: 'Code', exact: true })).toBeVisible();
  await expect(notes.getByText('Slide 5 of 5')).toBeVisible();
  await page.reload();
  await isAt(page, 5);
  await expect(caption(page)).toHaveText('A new leader.');
  await expect(notes.frameLocator('iframe').locator('h1')).toHaveText('A new leader.');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('list', { name: 'Slides' }).getByRole('listitem')).toHaveCount(5);
  await page.getByRole('button', { name: 's2 is down.' }).click();
  await isAt(page, 3);
});

test('Present plays the speaker’s talk, and leaving it returns to the run', async ({ page }) => {
  await page.goto(linkOf(short));
  await button(page, 'Edit a copy').click();
  await expect(page).toHaveURL(/#\/talks/);
  await openAt(page, 'retries', 12);
  await openTool(page, 'Settings');
  const [before, url] = [await runOf(page), page.url()];
  await expect(button(page, 'Present')).toHaveAttribute('title', /your talk of 5 slides/);
  await button(page, 'Present').click();
  await isAt(page, 1);
  await page.keyboard.press('PageDown');
  await isAt(page, 2);
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(url);
  await expect.poll(() => runOf(page)).toEqual(before);
  await page.keyboard.press('F5');
  await isAt(page, 2);
  await button(page, 'Leave the stage').click();
  await expect(page).toHaveURL(url);
  await expect.poll(() => runOf(page)).toEqual(before);
  await button(page, 'Present').click();
  await button(page, 'Ready-made talk on Retries').click();
  await expect(stage(page)).toContainText('Press PageDown or → to start');
});

test('B, C and N work in a talk, and no command replaces it', async ({ page }) => {
  await page.goto(linkOf(short));
  await isAt(page, 1);
  await stage(page).getByTitle('A new leader.').click();
  await isAt(page, 5);
  const [code, blank] = [
    page.getByRole('region', { name: 'Code', exact: true }),
    page.getByLabel('Blank screen'),
  ];
  await page.keyboard.press('b');
  await expect(blank).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(blank).toBeHidden();
  await page.keyboard.press('c');
  await expect(code).toBeHidden();
  const added = await runOf(page);
  await page.keyboard.press('n');
  await isAt(page, 5, 'astray');
  await page.keyboard.press('Home');
  await isAt(page, 5);
  expect(await runOf(page)).toEqual(added);
  await page.keyboard.press('ControlOrMeta+k');
  const commands = page.getByRole('dialog', { name: 'Commands' });
  await expect(commands.getByRole('option', { name: /^Next slide/ })).toHaveCount(1);
  await expect(commands.getByText(/^(Leave the guide|Tour of this lab|Experiments)$/)).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(commands).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('list', { name: 'Slides' })).toBeVisible();
  await drop(page, JSON.stringify(writeTalk(short)));
  await expect(page).toHaveURL(/#\/talks/);
  await page.goto('/#/talk/embed');
  await expect(page.getByRole('alert')).toHaveText('There is no talk at this address.');
});

const ownCode = (source: string): Scenario => ({
  ...emptyScenario('Own code'),
  programs: { main: { language: 'js', source } },
  nodes: [
    { id: 'clients', kind: 'own-clients', at: [0, 0], params: { nodes: 'nodes', workload: 'broadcast' } },
    { id: 'n1', kind: 'own-node', at: [1, 0], group: 'nodes' },
  ],
});

test('own code plays, warns when it differs, and a hang costs only its own slide', async ({ page }) => {
  test.slow();
  const scenario = ownCode(`node.on('broadcast', () => ({})); node.on('read', () => ({ messages: [] }));`);
  const slide = { lab: 'build', scenario, atSec: 2, caption: 'Mine.' };
  const hanging = {
    ...slide,
    scenario: ownCode('const list = Array(500000).fill(1); for (;;) list.indexOf(2);'),
  };
  const slides = [slide, hanging, { ...slide, engine: ENGINE_REVISION, events: 1, hash: '0'.repeat(16) }];
  await page.goto(linkOf({ title: 'Own code', slides }));
  await isAt(page, 1);
  await expect(node(page, 'n1')).toBeVisible();
  await page.keyboard.press('PageDown');
  await isAt(page, 2);
  await expect(stage(page)).toContainText('This slide cannot run');
  await page.keyboard.press('PageDown');
  await isAt(page, 3);
  await expect(node(page, 'n1')).toBeVisible();
  await expect(page.getByText('Slide 3: Made by another version')).toBeVisible();
});

test('leaving a talk returns to an own system, and to a tour that is still saved', async ({ page }) => {
  const presentAndLeave = async (): Promise<void> => {
    await button(page, 'Present').click();
    await isAt(page, 1);
    await button(page, 'Leave the stage').click();
  };
  await page.goto(linkOf(short));
  await button(page, 'Edit a copy').click();
  await page.goto('/#/load-balancing/guide/tour');
  await expect(page.getByText(/^1 of \d+(?! workers|\d)/)).toBeVisible();
  await presentAndLeave();
  await expect(page.getByText(/^1 of \d+(?! workers|\d)/)).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.evaluate('history.state.guideSlide')).toBe(1);
  await drop(page, JSON.stringify({ ...balancing.scenario, title: 'Mine' }));
  await expect(button(page, 'Edit')).toBeVisible();
  await button(page, 'Pause').click();
  await goTo(page, 3);
  const before = await runOf(page);
  await presentAndLeave();
  await expect(button(page, 'Edit')).toBeVisible();
  await expect.poll(() => runOf(page)).toEqual(before);
});

test('Present plays a guide that is drafted for the run', async ({ page }) => {
  await openAt(page, 'load-balancing', 10);
  await press(page, 'b');
  await press(page, 'Escape');
  await press(page, 'ControlOrMeta+k');
  await page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox').fill('make an assignment');
  await page.keyboard.press('Enter');
  await button(page, 'Guide').click();
  await page.getByLabel('Caption').fill('My own slide.');
  await page.keyboard.press('Escape');
  const before = await runOf(page);
  await button(page, 'Present').click();
  await expect(caption(page)).toHaveText('My own slide.');
  await button(page, 'Leave the stage').click();
  await expect(button(page, 'Present')).toBeVisible();
  await expect.poll(() => runOf(page)).toEqual(before);
});

test('an embedded talk follows its host across labs', async ({ page, baseURL }) => {
  await page.goto('/#/class');
  await page.setContent(
    `<iframe src="${baseURL ?? ''}${linkOf(short, '/embed')}" width="960" height="600"></iframe>`,
  );
  const frame = page.frameLocator('iframe');
  await expect(frame.getByText('1 of 5')).toBeVisible();
  const send = (to: number) =>
    page.evaluate(
      (slide) =>
        new Promise((done) => {
          addEventListener('message', ({ data }: MessageEvent<{ id?: number }>) => {
            if (data.id === slide) done(data);
          });
          frames[0].postMessage({ faultline: 'stop', to: slide, play: true, id: slide }, '*');
        }),
      to,
    );
  expect(await send(2)).toMatchObject({ lab: 'load-balancing', stop: 2, stops: 5, seconds: 10 });
  expect(await send(3)).toMatchObject({ playing: true });
  await expect(frame.getByRole('heading', { name: 's2 is down.' })).toBeVisible();
  expect(await send(5)).toMatchObject({ lab: 'raft', stop: 5, seconds: 2.5 });
});

test('on a phone the buttons lead through a talk, and a cut link gets a sentence', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 812 });
  await page.goto(linkOf(short));
  await isAt(page, 1);
  await button(page, 'Next slide').click();
  await isAt(page, 2);
  await expect(node(page, 's2')).toBeInViewport();
  if (SHOTS) await page.screenshot({ path: `${SHOTS}/phone.jpg` });
  await button(page, 'Back').click();
  await isAt(page, 1);
  await page.goto(linkOf(short).slice(0, -40));
  await expect(page.getByRole('alert')).toHaveText(/^The link was not opened: [^.]*\.$/);
});

/** The views that are wholly on screen, with all their cards. */
function wholeViews(page: Page): Promise<(string | undefined)[]> {
  return page.locator('[data-panel]').evaluateAll((views) => {
    const isInside = (element: Element, outer: DOMRect): boolean => {
      const { left, right, top, bottom, height } = element.getBoundingClientRect();
      return (
        height > 0 &&
        Math.max(outer.left - left, right - outer.right, outer.top - top, bottom - outer.bottom) < 2
      );
    };
    return views
      .filter((view) => view.textContent !== '' && isInside(view, new DOMRect(0, 0, innerWidth, innerHeight)))
      .filter((view) =>
        [...view.querySelectorAll('.react-flow__node')].every((card) =>
          isInside(card, view.getBoundingClientRect()),
        ),
      )
      .map((view) => view.dataset.panel);
  });
}

test('a slide keeps both views on any projector, beside the code and in an embed', async ({ page }) => {
  const views = ['topology', 'statechart'];
  const slide = { lab: 'circuit-breaker', atSec: 3, caption: 'Closed.', look: { views } };
  const talk: Talk = { title: 'Views', slides: [slide, { ...slide, panel: 'code' }] };
  await page.goto(linkOf(talk));
  for (const number of [1, 2]) {
    await isAt(page, number);
    for (const [width, height] of [
      [3840, 2160],
      [1024, 768],
    ]) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => wholeViews(page)).toEqual(views);
    }
    await expect(page.getByRole('link', { name: 'React Flow' })).toBeInViewport();
    if (number === 1) {
      const plot = await page.locator('[data-chart="latency"] .recharts-surface').boundingBox();
      expect(Math.min(plot?.width ?? 0, plot?.height ?? 0)).toBeGreaterThan(180);
    }
    await page.keyboard.press('PageDown');
  }
  await page.goto('about:blank');
  await page.goto(linkOf(talk, '/embed'));
  await expect.poll(() => wholeViews(page)).toEqual(views);
  await button(page, 'Next').click();
  await expect(page.getByRole('region', { name: 'Code', exact: true })).toBeVisible();
  await expect.poll(() => wholeViews(page)).toEqual(views);
});

test('in every lab, a small projector shows all cards beside a second view @slow', async ({ page }) => {
  test.slow();
  const slides = await Promise.all(
    testedLabs.map(async (lab) => {
      const views = ['topology', ...(await labOf(lab)).views.slice(0, 1)];
      return { lab, atSec: 1, caption: lab, look: { views } };
    }),
  );
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto(linkOf({ title: 'All labs', slides }));
  for (const [index, { lab, look }] of slides.entries()) {
    await isAt(page, index + 1);
    await expect
      .configure({ soft: true })
      .poll(() => wholeViews(page), lab)
      .toEqual(look.views);
    await page.keyboard.press('PageDown');
  }
});
