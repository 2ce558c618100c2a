/** Labs as talks. With `STAGE_SHOTS=folder` the test of the stops also saves a picture of each. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { guide as gossip } from '../src/labs/gossip/guide';
import { guide as raft } from '../src/labs/raft/talk';
import { guide as retries } from '../src/labs/retries/talk';
import type { Guide, Stop } from '../src/scenario/formats/guides/guide';
import type { Lab } from '../src/scenario/lab/types';
import { isInSample } from '../src/kernel/testing/effort';
import { SAMPLE } from '../src/labs/testing/sample';
import { slowTagOf } from './slow-tag';
import { flawsOf, notePaintedWords, type Wanted } from './stage-flaws';
import { barriers, expect, guideOf, labOf, node, openAt, openLab, press, test, testedLabs } from './support';

const SHOTS = process.env.STAGE_SHOTS;

const stage = (page: Page) => page.getByRole('main', { name: 'Stage' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const caption = (page: Page) => page.getByRole('heading', { level: 1 });
const runOf = (page: Page) => page.evaluate(() => window.faultline?.run());

async function isAt(page: Page, stop: number, phase = 'standing'): Promise<void> {
  await page.waitForFunction(
    (selector) => document.querySelector(selector) !== null && !document.querySelector('[aria-busy="true"]'),
    `[aria-label^="Slide ${stop} of"][data-phase="${phase}"]`,
    { timeout: 60_000, polling: 50 },
  );
}

/** From the last stop of the first part: the talk closes, and goes on only by choice. */
async function chooseSecondPart(page: Page): Promise<void> {
  for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
  await expect(page.getByRole('img', { name: 'The end' })).toBeVisible();
  await page.getByRole('button', { name: /^Part 2/ }).click();
}

async function openStage(page: Page, path: string): Promise<void> {
  await page.goto(`/#/${path}`);
  await expect(stage(page)).toHaveAttribute('aria-busy', 'false');
}

/** A node is drawn when its name is. A group is also drawn by one of its members, or by its name in the singular. */
function namesOf({ scenario: { nodes } }: Lab): Wanted['names'] {
  const names: Wanted['names'] = {};
  for (const { id, group } of nodes) {
    (names[id] ??= []).push(id);
    if (group !== undefined) (names[group] ??= [group, group.replace(/s$/, '')]).push(id);
  }
  return names;
}

/** Saves pictures for less than Playwright's own screenshots cost. */
async function camera(page: Page, folder: string): Promise<(name: string) => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  mkdirSync(folder, { recursive: true });
  return async (name) => {
    const { data } = await session.send('Page.captureScreenshot', { format: 'jpeg', optimizeForSpeed: true });
    writeFileSync(join(folder, `${name}.jpg`), data, 'base64');
  };
}

interface Visit {
  name: string;
  /** The run plays on the way to it, so a second press is needed to jump there. */
  plays: boolean;
  stop?: Stop;
}

const LESSON_STEPS: Visit[] = ['opening', 'break', 'cure', 'price'].map((name, i) => ({
  name,
  plays: i > 0,
}));

function visitsOf(guide: Guide | null): Visit[] {
  return (guide?.stops ?? []).map((stop, i) => ({
    name: `${guide?.id ?? ''} ${i + 1}`,
    plays: i > 0 && !stop.run,
    stop,
  }));
}

for (const id of testedLabs.filter((one) => isInSample(one, SAMPLE))) {
  test(`${id}: PageDown reaches every stop, and each shows what it names, whole and in 18 px${slowTagOf(id, ['raft', 'retries'])}`, async ({
    page,
  }) => {
    const lab = await labOf(id);
    const [tour, talk] = [visitsOf(await guideOf(id, 'guide.ts')), visitsOf(await guideOf(id, 'talk.ts'))];
    const found: string[] = [];
    const shoot = SHOTS === undefined ? null : await camera(page, SHOTS);
    const measure = async ({ name, stop }: Visit, place: number): Promise<void> => {
      await isAt(page, place + 1);
      const wanted = {
        names: namesOf(lab),
        nodes: stop?.look?.nodes ?? [],
        caption: stop?.caption,
        chart: lab.charts.find((chart) => chart.id === stop?.look?.chart)?.title,
      };
      // The opening plays on, which costs more than all else.
      if (name === 'opening') await page.keyboard.press('k');
      let flaws = await page.evaluate(flawsOf, wanted);
      // Some views ask the worker only a few times a second.
      for (let tries = shoot ? 3 : 20; flaws.length > 0 && tries > 0; tries--) {
        await page.waitForTimeout(250);
        flaws = await page.evaluate(flawsOf, wanted);
      }
      if (!stop) await expect(stage(page).locator('[data-chart]:visible'), name).toHaveCount(2);
      found.push(...flaws.map((flaw) => `${id}, ${name}: ${flaw}`));
      await shoot?.(`${id}-${name.replace(' ', '-')}`);
    };
    const walk = async (visits: readonly Visit[], second: number, isAtFirst = false): Promise<void> => {
      for (const [place, visit] of visits.entries()) {
        if (place === second) await chooseSecondPart(page);
        else if (place > 0 || !isAtFirst) await page.keyboard.press('PageDown');
        if (visit.plays) await page.keyboard.press('PageDown');
        await measure(visit, place);
      }
      await page.keyboard.press('PageDown');
      await expect(page.getByRole('img', { name: 'The end' })).toBeVisible();
    };
    await openStage(page, `${id}/stage`);
    await page.evaluate(notePaintedWords);
    await walk(
      talk.length > 0 ? [...talk, ...LESSON_STEPS] : [...LESSON_STEPS, ...tour],
      talk.length || LESSON_STEPS.length,
    );
    if (talk.length > 0) {
      await page.goto(`/#/${id}/stage/guide/tour`);
      await walk(tour, tour.length, true);
    }
    expect(found).toEqual([]);
  });
}

const TALKS = {
  gossip: [LESSON_STEPS, visitsOf(gossip)],
  raft: [visitsOf(raft), LESSON_STEPS],
};

for (const [id, parts] of Object.entries(TALKS)) {
  const visits = parts.flat();
  test(`${id}: the remote leads through the whole talk without a network @slow`, async ({
    browser,
    baseURL,
  }) => {
    const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
    await openStage(page, `${id}/stage`);
    await expect(stage(page)).toContainText('Press PageDown or → to start');
    await page.waitForLoadState('networkidle');
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.context().setOffline(true);
    for (const [place, { plays, stop }] of visits.entries()) {
      if (place === parts[0].length) await chooseSecondPart(page);
      else for (let presses = plays ? 2 : 1; presses > 0; presses--) await page.keyboard.press('PageDown');
      await isAt(page, place + 1);
      if (!stop) continue;
      await expect(caption(page)).toHaveText(stop.caption);
      expect(await runOf(page)).toMatchObject({ us: Math.round(stop.atSec * 1e6) });
    }
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('definition')).toHaveCount(3);
    await page.keyboard.press('PageUp');
    await isAt(page, visits.length);
    expect(asked.filter((url) => !url.endsWith('.woff2'))).toEqual([]);
    await page.close();
  });
}

test('a beat plays to its sentence, and is the same after PageUp and after an unplanned fault', async ({
  page,
}) => {
  await openStage(page, 'load-balancing/stage');
  for (const key of ['PageDown', 'PageDown', 'b']) await page.keyboard.press(key);
  await isAt(page, 2, 'playing');
  const blank = await runOf(page);
  await page.waitForTimeout(300);
  expect(await runOf(page)).toEqual(blank);
  await page.keyboard.press('PageDown');
  // A press just as the run arrives was meant to skip the way, and does not go on.
  await page.evaluate(
    () =>
      new Promise<void>((done) => {
        const observer = new MutationObserver(() => {
          if (!document.querySelector('[aria-label^="Slide 2 of"][data-phase="standing"]')) return;
          observer.disconnect();
          dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
          done();
        });
        observer.observe(document.body, { subtree: true, attributeFilter: ['data-phase'] });
      }),
  );
  await isAt(page, 2);
  await expect(caption(page)).toContainText('Round robin does not look at load.');
  const told = await runOf(page);

  // The controls lie over the upper right corner, where s1 is.
  await node(page, 's2').click({ position: { x: 20, y: 14 } });
  await button(page, 'Crash host').click();
  await isAt(page, 2, 'astray');
  await expect(caption(page)).toContainText('s2 crashed.');
  await page.keyboard.press('Home');
  await isAt(page, 2);
  expect(await runOf(page)).toEqual(told);

  await page
    .getByRole('img', { name: /^Slide 2 of/ })
    .locator('i')
    .last()
    .click();
  await isAt(page, 4);
  await chooseSecondPart(page);
  await isAt(page, 5);
  await expect(stage(page)).toContainText('Part 2, in a new run');
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageUp');
  await isAt(page, 2);
  expect(await runOf(page)).toEqual(told);
  await page.keyboard.press('Home');
  await isAt(page, 1);
});

test('a speaker blanks, reads notes, breaks something unplanned and returns', async ({ page }) => {
  await openLab(page, 'retries');
  await press(page, 'f');
  await button(page, 'Start the talk').click();
  await isAt(page, 1);
  expect(await barriers(page)).toEqual([]);
  await press(page, 'b');
  await expect(page.getByRole('img', { name: 'Blank screen' })).toBeVisible();
  await press(page, 'PageDown');
  await expect(page.getByRole('img', { name: 'Blank screen' })).toBeHidden();
  await isAt(page, 1);

  const opened = page.waitForEvent('popup');
  await button(page, 'Speaker’s notes').click();
  const notes = await opened;
  const [, second, third] = retries.stops;
  await expect(notes.getByRole('main')).toContainText(`Next: ${second.caption}`);
  await notes.keyboard.press('PageDown');
  await isAt(page, 2);
  const screen = notes.frameLocator('iframe');
  await expect(screen.locator('h1')).toHaveText(second.caption);
  await expect(screen.locator('[data-inside="api"]')).toContainText('254');
  const before = await runOf(page);

  await node(page, 'api').click();
  await button(page, 'Crash host').click();
  await expect(caption(page)).toContainText('api crashed.');
  await press(page, 'Home');
  await isAt(page, 2);
  expect(await runOf(page)).toEqual(before);
  for (let i = 0; i < 2; i++) await notes.keyboard.press('PageDown');
  await expect(notes.getByRole('listitem')).toHaveText(
    third.question?.answers.map(({ text }) => text) ?? 'none',
  );
  await isAt(page, 3);
  await press(page, 'Home');
  await isAt(page, 1);
  await press(page, 'Escape');
  await expect(stage(page)).toBeHidden();
  await expect.poll(() => notes.isClosed()).toBe(true);
});

test('a talk and its notes survive a reload, and a remote that sends F5 and Esc in turn', async ({
  page,
}) => {
  await openLab(page, 'raft');
  await press(page, 'f');
  await stage(page).getByTitle(raft.stops[3].caption).click();
  await isAt(page, 4);
  const [run, popup] = [await runOf(page), page.waitForEvent('popup')];
  await button(page, 'Speaker’s notes').click();
  const notes = await popup;
  await expect(notes.getByText('Slide 4 of')).toBeVisible();
  await page.reload();
  await isAt(page, 4);
  expect(await runOf(page)).toEqual(run);
  await notes.keyboard.press('PageUp');
  await expect(notes.getByText('Slide 3 of')).toBeVisible();
  for (const key of ['F5', 'Shift+F5']) {
    await page.keyboard.press(key);
    await page.waitForFunction(() => document.fullscreenElement !== null);
    await page.evaluate(() => document.exitFullscreen());
    await page.keyboard.press('Escape');
    await isAt(page, 3);
  }
  await page.keyboard.press('Escape');
  await expect(stage(page)).toBeHidden();
  await page.keyboard.press('F5');
  await isAt(page, 3);
  await button(page, 'Leave the stage').click();
  await page.reload();
  await expect(button(page, 'Present')).toBeVisible();
});

for (const path of ['load-balancing/stage', 'raft/stage/guide/tour', 'outages/slack-2022/stage']) {
  test(`${path}: a reload stays at the last slide, and on the closing screen @slow`, async ({ page }) => {
    await openStage(page, path);
    const dots = stage(page).locator('footer [data-phase] i');
    const count = await dots.count();
    await dots.last().click();
    await isAt(page, count);
    const run = await runOf(page);
    await page.reload();
    await isAt(page, count);
    expect(await runOf(page)).toEqual(run);
    await page.keyboard.press('PageDown');
    const end = page.getByRole('img', { name: 'The end' });
    await expect(end).toHaveAttribute('data-phase', 'standing');
    const summary = await page.getByRole('definition').allInnerTexts();
    await page.reload();
    await expect(end).toBeVisible();
    await expect(page.getByRole('definition')).toHaveText(summary);
  });
}

test('a run that is presented without slides survives a reload, with its code @slow', async ({ page }) => {
  await openStage(page, 'load-balancing/stage');
  await node(page, 's2').click({ position: { x: 20, y: 14 } });
  await button(page, 'Crash host').click();
  await expect(caption(page)).toContainText('s2 crashed.');
  for (const key of ['k', 'c']) await press(page, key);
  const code = page.getByRole('region', { name: 'Code', exact: true });
  await expect(code.locator('[data-function]').first()).toBeVisible();
  const run = await runOf(page);
  await page.reload();
  await expect(stage(page)).toHaveAttribute('aria-busy', 'false');
  await expect(code).toBeVisible();
  expect(await runOf(page)).toEqual(run);
});

test('the stage holds one wake lock, and asks again when the page becomes visible', async ({ page }) => {
  await openAt(page, 'load-balancing', 1);
  const locks = await page.evaluateHandle(() => {
    const counts = { asked: 0, held: 0 };
    const request = (): Promise<object> => {
      if (++counts.asked === 1) return Promise.reject(new Error('The battery is low.'));
      counts.held++;
      return Promise.resolve({ release: () => counts.held-- });
    };
    Object.defineProperty(navigator, 'wakeLock', { value: { request } });
    return counts;
  });
  await press(page, 'f');
  await expect.poll(() => locks.jsonValue()).toEqual({ asked: 1, held: 0 });
  const showPage = (): Promise<boolean> =>
    page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  for (let i = 0; i < 2; i++) await showPage();
  expect(await locks.jsonValue()).toEqual({ asked: 3, held: 1 });
  await button(page, 'Leave the stage').click();
  await expect(stage(page)).toBeHidden();
  await showPage();
  expect(await locks.jsonValue()).toEqual({ asked: 3, held: 0 });
});
