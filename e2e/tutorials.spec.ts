/** The four tutorials, by the names in their text. `FAULTLINE_PICTURES=1` also redoes all of `docs/pictures/`. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { target } from './fault-tools';
import { FRAME_MS, REDO_PICTURES, saveAnimation, savePng } from './pictures';
import {
  barriers,
  chart,
  clock,
  expect,
  goTo,
  isAlive,
  node,
  openLab,
  setSpeed,
  test,
  workbench,
} from './support';
import { click, follow, type Action } from './tutorial-reader';

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string): Locator => page.getByRole('heading', { name, exact: true });
const sentence = (page: Page): Locator => workbench(page).narration.getByRole('paragraph').first();

const key: Action = (page, name) => page.keyboard.press(name);
const type =
  (text: string): Action =>
  (page, name) =>
    page.getByRole('textbox', { name, exact: true }).fill(text);
/** Types a number of *Compare*, and waits for its runs. */
const enterNumber =
  (text: string): Action =>
  async (page, name) => {
    await page.getByRole('textbox', { name, exact: true }).first().fill(text);
    await page.keyboard.press('Enter');
    await expect(button(page, new RegExp(`^Reset the ${name}`, 'i')).first()).toBeVisible();
    await expect(page.getByRole('table')).toHaveAttribute('aria-busy', 'false');
  };
const scrollTo: Action = (page, name) =>
  heading(page, name).evaluate((element) => {
    element.scrollIntoView();
    window.scrollBy(0, -24);
  });
const addComponent: Action = (page, name) => button(page, new RegExp(`^Add ${name}( \\d+ €)?$`)).click();
const openVariants: Action = (page, name) =>
  workbench(page).mainChoice.getByText(name, { exact: true }).click();

const presentSlides: Action = async (page, name) => {
  await click(page, name);
  await expect(page.getByRole('main', { name: 'Stage' })).toHaveAttribute('aria-busy', 'false');
};

/** Plays a step of the lesson to its end. */
const play: Action = async (page, name) => {
  await click(page, name);
  await expect(workbench(page).mainButton).not.toHaveText(new RegExp(`${name}|Playing|Continue`));
  await expect(button(page, 'Play')).toBeVisible();
};

/** Goes to a fixed time, so that the run is always the same, and speeds it up unless a picture would show that. */
async function hurryFrom(page: Page, second: number): Promise<void> {
  await isAlive(page);
  await goTo(page, second);
  if (!REDO_PICTURES) await setSpeed(page, '5×');
}

/** Presses a button or a key until the narration has these words, and collects its sentences in `seen`. */
function repeatUntil(action: Action, words: string, seen: string[] = []): Action {
  return async (page, name) => {
    while (seen.length < 25 && !seen.at(-1)?.includes(words)) {
      const before = await sentence(page).innerText();
      await action(page, name);
      await expect(sentence(page)).not.toHaveText(before, { useInnerText: true });
      seen.push(await sentence(page).innerText());
    }
    expect(seen.at(-1)).toContain(words);
  };
}

test('explore a pattern and its variants @quick', ({ page }) =>
  follow(page, 'explore-a-pattern.md', async (step) => {
    const { narration } = workbench(page);
    const impact = chart(page, 'lesson').locator("[data-numbers] p:not([data-ink='ink2']) b");
    await step(1, scrollTo);
    await step(2, click);
    await hurryFrom(page, 11);
    await step(3, play);
    await clock(page).toBe(18.5);
    await expect(page.getByRole('toolbar', { name: 'api' })).toBeHidden();
    const failed = Number(await impact.innerText());
    await expect(narration).toContainText(`${failed} requests failed`);

    await step(4, play);
    await expect(narration).toContainText(/has caught up.*last second: \d+ without a budget, \d+ with it/);
    await expect(narration.locator('[aria-current="step"]')).toHaveText('2Fix');
    await expect.poll(async () => Number(await impact.innerText())).toBeLessThan(failed);
    expect(await barriers(page)).toEqual([]);
    const fixed = await sentence(page).innerText();
    const link = await workbench(page).copyLink();
    await step(5, play);
    await click(page, 'Compare all variants');
    // The lesson's fault is not one of the user's.
    await expect(page.getByRole('columnheader')).toHaveCount(5);
    await page.getByRole('link', { name: 'Next lab: Cache stampede' }).click();
    await expect(page).toHaveTitle(/^Cache stampede/);
    await page.goBack();
    await click(page, 'Diagram');
    await expect(narration).toContainText('Trade-off:');

    const reset: Action = async (_, name) => {
      await click(page, name);
      await expect(narration).toContainText('Will it recover?');
      await goTo(page, 14);
    };
    await step(6, reset, openVariants, click);
    await goTo(page, 15);
    await step(7, async (_, name) => {
      await click(page, name);
      await clock(page).toBeGreaterThan(15);
      await goTo(page, 18);
    });
    await expect(chart(page, 'throughput').locator('[data-numbers]')).toContainText(/\D0\s%\s*errors/);
    await step(8, click);
    const cells = (variant: string): Locator =>
      page.getByRole('row', { name: new RegExp(`^${variant}`) }).getByRole('cell');
    await expect(cells('Exponential backoff').first()).toContainText(/^0 best/);
    await expect(cells('No retries').last()).toContainText('best');
    await step(9, enterNumber('2'));
    for (const variant of ['Immediate retries', 'Retry budget'])
      await expect(cells(variant).nth(1)).toContainText('best');
    await step(10, enterNumber('20'));
    await expect(cells('No retries').last()).toContainText('worst');
    await step(11, (_, name) => button(page, new RegExp(`^${name}`)).click());
    await expect(page.getByText(/From 50\s% .*: No retries has the fewest/)).toBeVisible();
    const saving = page.waitForEvent('download');
    await step(12, click, click, click, key);
    expect((await saving).suggestedFilename()).toBe('retries-compare-curve-overload.png');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await step(13, click, click);
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
      /20\s% busy; 2\s% of calls fail/,
    );
    await step(14, click);
    await step(15, click, click, click, presentSlides, key);
    await expect(page.getByRole('table').getByText('best').filter({ visible: true }).first()).toBeVisible();
    await page.goto(link);
    await expect(sentence(page)).toHaveText(fixed);
  }));

test('step through a Raft election @quick', ({ page }) =>
  follow(page, 'raft-election.md', async (step) => {
    await step(1, click);
    await step(2, click);
    await step(3, click);
    for (const id of ['s3', 's5']) await expect(node(page, id)).toHaveAttribute('data-mode', 'candidate');
    await step(4, click);
    await step(5, click, repeatUntil(click, 's3 rejects s5'));
    await step(6, click, repeatUntil(click, 'It is leader of term 1'));
    await expect(node(page, 's5')).toHaveAttribute('data-mode', 'leader');
    await step(7, click);
    await expect(button(page, 'Pause')).toBeVisible();
    await hurryFrom(page, 2);
    await expect(node(page, 's3')).toHaveAttribute('data-mode', 'follower');
    await step(8, play);
    await expect(node(page, 's5')).toContainText('crashed');
    const seen: string[] = [];
    const toFirstTimeout: Action = async (_, name) => {
      await click(page, name);
      await expect(sentence(page)).toContainText('s3 hears from no leader and times out');
    };
    await step(9, toFirstTimeout, repeatUntil(key, 'It is leader of term 2', seen));
    expect(seen).toContain('s1 rejects s2: it has voted for s3 in term 2.');
    expect(seen).toContain('s3 gets a yes from s1, and has 2 of the 3 votes it needs.');
    expect(await barriers(page)).toEqual([]);
  }));

test('give a talk', ({ page }) =>
  follow(page, 'give-a-talk.md', async (step) => {
    const standsAt = (slide: number): Promise<void> =>
      expect(page.locator(`[aria-label^="Slide ${slide} of 3"]`)).toHaveAttribute('data-phase', 'standing');
    await step(1, click);
    await hurryFrom(page, 11);
    await step(2, play);
    await step(3, click, click, type('Ask who has seen this in production.'), click);
    await step(4, play);
    await step(5, click, type('A breaker fails fast.'), click);
    await step(6, type('Failing fast'), click);
    await expect(page.getByRole('list', { name: 'Slides' }).getByRole('listitem')).toHaveCount(3);
    const popup = page.waitForEvent('popup');
    await step(7, click, click);
    const notes = await popup;
    await standsAt(1);
    await step(8, key);
    await standsAt(2);
    await expect(page.getByRole('group', { name: 'Controls' })).toHaveCSS('opacity', '0');
    await expect(notes.getByRole('region', { name: 'Notes' })).toContainText('Ask who has seen this');
    await expect(notes.getByText('Next: A breaker fails fast.')).toBeVisible();
    await notes.close();
    await step(9, key);
    await standsAt(3);
    await step(10, click);
    await expect(sentence(page)).toContainText('The open breaker stops the calls');
  }));

test('build and break a system', ({ page }) =>
  follow(page, 'build-and-break.md', async (step) => {
    await step(1, click);
    await step(2, addComponent, addComponent, addComponent);
    await step(3, click, click);
    for (const link of ['clients to api', 'api to db'])
      await expect(page.getByRole('button', { name: `Link from ${link}` })).toBeVisible();
    await step(4, click);
    await hurryFrom(page, 12);
    await step(5, click, async (_, name) => {
      await target(page, `Crash ${name}`).click();
      await expect(node(page, name)).toContainText('crashed');
      await goTo(page, 17);
    });
    await expect(chart(page, 'throughput').locator('[data-numbers]')).toContainText(/100\s%/);
    await step(6, click);
    await goTo(page, 23);
    await expect(sentence(page)).toContainText('The system has recovered');
    await step(7, click);
    const fix = page.getByRole('group', { name: /instances of api/ }).first();
    await step(8, click, (_, name) => fix.getByRole('button', { name, exact: true }).click());
    await step(9, key);
  }));

if (REDO_PICTURES)
  test('the curve of the README', async ({ page }) => {
    await page.setViewportSize({ width: 1100, height: 620 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto('/#/retries/compare/curve/overload');
    const file = await workbench(page).save('Save a picture', 'Save PNG');
    await savePng(readFileSync(await file.path()), 'curve.png');
  });

if (REDO_PICTURES)
  test('the animation of the README', async ({ browser, baseURL }) => {
    // A lower window has no room for the state machine.
    const page = await browser.newPage({
      baseURL,
      colorScheme: 'dark',
      viewport: { width: 1366, height: 772 },
    });
    const shell = workbench(page);
    const frames: Buffer[] = [];
    // The page's clock moves only between screenshots, so a slow machine records at the same pace.
    const record = async (ms: number): Promise<void> => {
      for (let at = 0; at < ms; at += FRAME_MS) {
        await page.clock.runFor(FRAME_MS);
        frames.push(await page.screenshot());
      }
    };
    // A screenshot has no pointer, so an outline shows what is pressed.
    const showClick = async (control: Locator): Promise<void> => {
      const outline = await control.evaluateHandle((element) =>
        element.animate({ outline: '3px solid white', outlineOffset: '-3px' }, { fill: 'forwards' }),
      );
      await record(500);
      await outline.evaluate((animation) => {
        animation.cancel();
      });
      await control.click();
      await page.mouse.move(0, 0);
    };
    await page.clock.install();
    await openLab(page, 'circuit-breaker/variant/count-window');
    await goTo(page, 15);
    await expect(shell.machine).toBeVisible();
    await page.clock.pauseAt(Date.now() + 10_000);
    await shell.play.click();
    await page.mouse.move(0, 0);
    await record(500);
    await showClick(shell.fault('Crash'));
    await record(400);
    await showClick(target(page, 'Crash dependency'));
    await record(4000);
    await expect(shell.machine).toContainText('closed → open');
    await showClick(shell.fault('Heal'));
    await record(4600);
    await expect(shell.machine).toContainText(/half-open.*→ closed/);
    await page.close();
    await saveAnimation(frames, 'crash.gif');
  });
