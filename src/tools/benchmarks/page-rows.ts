/** Rows about the built page in Chromium: smooth animation, no long blocking, and no work while paused. */
import type { Page } from 'playwright';
import { loadLesson } from '../../labs/lessons';
import { labEntries } from '../../labs/index';
import { MESSAGE_STRIDE } from '../../protocol/messages';
import { lessonStepsOf } from '../../scenario/lab/lesson';
import { crowd, hundredParts } from './crowd';
import { pasteText, takeDoings, timeForecast, timeFrames, watch } from './in-page';
import { median } from './measure';
import type { Stage } from './places';
import type { SingleRow } from './row';
import { FAST, framesRow, scaledRow, SLOW, type Frames } from './scale';

const FRAMES_MS = 10_000;
/** A longer frame is late. */
const LATE_MS = 20;
const LONG_TASK_MS = 50;
const RUNNING_MS = 30_000;
const PAUSED_MS = 5_000;
/** The time that the browser itself spends on scripts in five idle seconds, in milliseconds. */
const SCRIPT_MS = 5;
/** Time in which a page loads everything and becomes idle. */
const SETTLE_MS = 5_000;

/**
 * Opens a lab, and waits until it has run for a short time.
 * @param otherAddress that of another build
 */
export async function openLab(
  stage: Stage,
  lab: string,
  settleMs = SETTLE_MS,
  otherAddress?: string,
): Promise<Page> {
  const address = otherAddress ?? (await stage.builtApp()).address;
  const page = await stage.newPage();
  await page.addInitScript(watch, MESSAGE_STRIDE);
  await page.goto(`${address}#/${lab}`);
  await page.locator('.react-flow__node, [data-node], [data-chart]').first().waitFor();
  await page.waitForTimeout(settleMs);
  return page;
}

/** Times the frames of a page while it is used. */
async function framesOf(
  page: Page,
  ms: number,
  use?: () => Promise<void>,
): Promise<Frames & { gaps: number[] }> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const before = await spentMs(devTools, 'TaskDuration');
  const [gaps] = await Promise.all([page.evaluate(timeFrames, ms), use?.()]);
  const busyMs = (await spentMs(devTools, 'TaskDuration')) - before;
  return { gaps, count: gaps.length, totalMs: sum(gaps), busyMs };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** 50 nodes and 500 messages, drawn one by one. */
export function smoothness(stage: Stage): SingleRow {
  return framesRow(stage, 'page: 50 nodes and 500 messages in flight', FAST, async () => {
    const page = await openLab(stage, 'load-balancing');
    const text = JSON.stringify(crowd());
    const file = { name: 'crowd.json', mimeType: 'application/json', buffer: Buffer.from(text) };
    await page.locator('#scenario-file').setInputFiles(file);
    await page.locator('.react-flow__node[data-id="lb5"]').waitFor();
    await page.waitForTimeout(SETTLE_MS);
    await page.evaluate(takeDoings);
    const frames = await framesOf(page, FRAMES_MS);
    const { inFlight, pictures } = await page.evaluate(takeDoings);
    await page.context().close();
    const late = frames.gaps.filter((ms) => ms > LATE_MS).length / frames.count;
    const fresh = (pictures * 1000) / frames.totalMs;
    const more = `${fresh.toFixed(1)} with news, ${(late * 100).toFixed(1)} % over ${LATE_MS} ms, ${inFlight} messages`;
    return { ...frames, more };
  });
}

/**
 * Measures a page whose run plays at real time, and closes it.
 * @param untilUs the measurement ends earlier if the run would pass this time
 */
export async function framesAtRealTime(page: Page, ms: number, untilUs = Infinity): Promise<Frames> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const before = await spentMs(devTools, 'TaskDuration');
  const { atUs: fromUs } = await page.evaluate(takeDoings);
  const gaps = await page.evaluate(timeFrames, Math.min(ms, (untilUs - fromUs) / 1000));
  const { atUs } = await page.evaluate(takeDoings);
  const busyMs = (await spentMs(devTools, 'TaskDuration')) - before;
  await page.context().close();
  return { count: gaps.length, totalMs: sum(gaps), busyMs, simulatedMs: (atUs - fromUs) / 1000 };
}

/** The lab on gossip with 50 members. They lose messages, so that beliefs change all the time. */
export function beliefMatrix(stage: Stage): SingleRow {
  return framesRow(stage, 'page: 50 gossiping members with their belief matrix', FAST, async () => {
    const page = await openLab(stage, 'gossip');
    const knobs = page.getByRole('button', { name: 'Settings', exact: true });
    await knobs.click();
    for (const [name, value] of Object.entries({ Members: '50', 'Gossip loss rate': '0.2' })) {
      await page.getByRole('textbox', { name, exact: true }).fill(value);
      await page.keyboard.press('Enter');
    }
    await knobs.click();
    await page.waitForTimeout(SETTLE_MS);
    return framesAtRealTime(page, FRAMES_MS);
  });
}

/** A lab with a cache has the longest row of charts, and *More charts* adds all others. */
export function movingCharts(stage: Stage): SingleRow {
  return framesRow(stage, 'page: all charts moving', FAST, async () => {
    const page = await openLab(stage, 'cache-stampede');
    await page.getByRole('button', { name: 'More charts' }).click();
    await page.locator('[data-chart="in-flight"] .recharts-surface').waitFor();
    const more = `${await page.locator('[data-chart]').count()} charts`;
    return { ...(await framesAtRealTime(page, FRAMES_MS)), more };
  });
}

const FORECAST = { withinMs: 150, aheadUs: 20_000_000, settleMs: 1_500 };

/** From a press on *Traffic*, to the right of its grip, until all 20 s are drawn. Null for a lab without it. */
async function forecastMs(stage: Stage, lab: string): Promise<number | null> {
  const page = await openLab(stage, lab, FORECAST.settleMs);
  await page.locator('[data-chart] .recharts-surface').first().waitFor();
  const slider = page.getByRole('slider', { name: /^Traffic/ });
  const box = (await slider.count()) > 0 ? await slider.boundingBox() : null;
  let ms = null;
  if (box) {
    const share = await slider.evaluate(({ valueAsNumber, max }: HTMLInputElement) => valueAsNumber / +max);
    await page.mouse.move(box.x + box.width * Math.min(0.95, share + 0.15), box.y + box.height / 2);
    const timed = await page.evaluateHandle(timeForecast, FORECAST.aheadUs);
    await page.mouse.down();
    ms = await timed.evaluate((time) => time.ms);
  }
  await page.context().close();
  return ms;
}

/** The first forecast in each lab, while it plays. The median lab is judged. */
export function firstForecast(stage: Stage): SingleRow {
  return medianLabRow(stage, 'page: first forecast, median lab', FORECAST.withinMs, (id) =>
    forecastMs(stage, id),
  );
}

/** @param timeIn gives the milliseconds that something takes in a lab, or null if the lab does not have it */
export function medianLabRow(
  stage: Stage,
  name: string,
  withinMs: number,
  timeIn: (id: string) => Promise<number | null>,
): SingleRow {
  return scaledRow(stage, {
    name,
    goal: `< ${withinMs} ms`,
    simjs: FAST,
    measure: async () => {
      const labs: { id: string; ms: number }[] = [];
      for (const { id } of labEntries) {
        const ms = await timeIn(id).catch((cause: unknown) => {
          throw new Error(`In ${id}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
        });
        if (ms !== null) labs.push({ id, ms });
      }
      return labs.sort((a, b) => b.ms - a.ms);
    },
    judge: (labs, faster) => {
      const all = labs.map(({ id, ms }) => `${id} ${ms.toFixed(0)} ms`);
      const ms = median(labs.map((lab) => lab.ms));
      return {
        says: `${ms.toFixed(0)} ms of ${labs.length} labs; slowest: ${all[0]}`,
        scaled: `${(ms * faster).toFixed(0)} ms`,
        all,
        met: ms * faster < withinMs,
      };
    },
  });
}

/** A hundred linked parts, all in sight. Cards are carried to other lanes, one a second, and the others make room. */
export function manyParts(stage: Stage): SingleRow {
  return framesRow(stage, 'page: builder with 100 parts, while cards are moved', FAST, async () => {
    const page = await stage.newPage();
    await page.goto(`${(await stage.builtApp()).address}#/build`);
    await page.locator('[data-canvas]').waitFor();
    await page.evaluate(pasteText, JSON.stringify(hundredParts()));
    await page.getByRole('button', { name: 'Fit to screen' }).click();
    await page.keyboard.press('Escape');
    const frames = await framesOf(page, FRAMES_MS, async () => {
      for (let card = 1, end = Date.now() + FRAMES_MS; Date.now() < end; card++) {
        await page
          .locator('[data-card]')
          .nth(card)
          .hover({ position: { x: 20, y: 8 } });
        await page.mouse.down();
        await page.mouse.move(800 - card * 20, 300, { steps: 60 });
        await page.mouse.up();
      }
    });
    await page.context().close();
    return { ...frames, more: `longest ${Math.max(...frames.gaps).toFixed(0)} ms` };
  });
}

/** Labs whose opened cards have, together, every widget. */
const OPENED = ['retries', 'cache-stampede', 'idempotency', 'distributed-lock', 'zero-trust', 'chat'];
const LESSON_STEP_MS = 2_000;
/** A lesson step pauses the run to tell its outcome. The measurement ends this long before. */
const MARGIN_SEC = 0.1;
/** Time for the last frame of a paused run to come. */
const LAST_FRAME_MS = 500;
const MOST_PRESSES = 4;

/** The frames of a lab's first lesson step, as long as its picture moves. */
async function firstLessonStep(stage: Stage, lab: string): Promise<Frames> {
  const lesson = await loadLesson(lab);
  const atSec = (lesson && lessonStepsOf(lesson).at(0)?.words?.atSec) ?? Infinity;
  const page = await openLab(stage, lab);
  await page.locator('[data-inside]').first().waitFor();
  // With a chosen speed, the step has no slow motion.
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitemradio', { name: '1×', exact: true }).click();
  // The lesson step begins where the run stands.
  await page.getByRole('button', { name: 'Pause', exact: true }).first().click();
  await page.waitForTimeout(LAST_FRAME_MS);
  const { atUs } = await page.evaluate(takeDoings);
  await page.getByRole('region', { name: 'What happens' }).getByRole('button').last().click();
  await page.locator('[aria-current="step"]').waitFor();
  await page.waitForFunction((pressUs) => globalThis.doings.atUs > pressUs, atUs);
  return framesAtRealTime(page, LESSON_STEP_MS, atUs + (atSec - MARGIN_SEC) * 1e6);
}

/** Opened cards, while the lab's own trouble goes on. A short beat is played several times. */
export function openedCards(stage: Stage): SingleRow[] {
  return OPENED.map((lab) =>
    framesRow(stage, `page: opened cards of ${lab}`, SLOW, async () => {
      const all: Frames[] = [];
      const total = (of: Exclude<keyof Frames, 'more'>): number => sum(all.map((one) => one[of] ?? 0));
      while (total('totalMs') < LESSON_STEP_MS && all.length < MOST_PRESSES)
        all.push(await firstLessonStep(stage, lab));
      return {
        count: total('count'),
        totalMs: total('totalMs'),
        busyMs: total('busyMs'),
        simulatedMs: total('simulatedMs'),
      };
    }),
  );
}

/** A running lab never blocks the main thread for long. The browser reports no task below 50 ms of its own time. */
export function longTasks(stage: Stage): SingleRow {
  const told = (found: number[]): string =>
    `${found.length}${found.length > 0 ? `, longest ${Math.max(...found).toFixed(0)} ms` : ''}`;
  return scaledRow(stage, {
    name: `page: tasks over ${LONG_TASK_MS} ms in 30 s of a running lab`,
    goal: 'none',
    simjs: FAST,
    measure: async () => {
      const page = await openLab(stage, 'load-balancing');
      await page.evaluate(takeDoings);
      await page.waitForTimeout(RUNNING_MS);
      const { longTasks: found } = await page.evaluate(takeDoings);
      await page.context().close();
      return found;
    },
    judge: (found, faster) => {
      const scaled = found.map((ms) => ms * faster).filter((ms) => ms >= LONG_TASK_MS);
      return { says: told(found), scaled: told(scaled), met: scaled.length === 0 };
    },
  });
}

/** While a lab is paused, the page draws nothing, sends nothing and runs no script. */
export function workWhilePaused(stage: Stage): SingleRow {
  return scaledRow(stage, {
    name: 'page: work while paused, 5 s',
    goal: 'none',
    simjs: FAST,
    measure: async () => {
      const page = await openLab(stage, 'load-balancing');
      await page.getByRole('button', { name: 'Pause', exact: true }).first().click();
      await page.waitForTimeout(SETTLE_MS);
      const devTools = await page.context().newCDPSession(page);
      await devTools.send('Performance.enable');
      await page.evaluate(takeDoings);
      const before = await spentMs(devTools, 'ScriptDuration');
      await page.waitForTimeout(PAUSED_MS);
      const script = (await spentMs(devTools, 'ScriptDuration')) - before;
      const { frames, messages } = await page.evaluate(takeDoings);
      await page.context().close();
      return { frames, messages, script };
    },
    judge: ({ frames, messages, script }, faster) => ({
      says: `${frames} frames, ${messages} messages, ${script.toFixed(1)} ms of script`,
      scaled: `${(script * faster).toFixed(1)} ms of script`,
      met: frames === 0 && messages === 0 && script * faster < SCRIPT_MS,
    }),
  });
}

type DevTools = Awaited<ReturnType<ReturnType<Page['context']>['newCDPSession']>>;

/** The time that the page has spent so far, in scripts or in all its tasks. */
async function spentMs(devTools: DevTools, on: 'ScriptDuration' | 'TaskDuration'): Promise<number> {
  const { metrics } = await devTools.send('Performance.getMetrics');
  return (metrics.find(({ name }) => name === on)?.value ?? 0) * 1000;
}
