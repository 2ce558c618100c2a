/** Rows about the built page in Chromium: smooth animation, no long blocking, and no work while paused. */
import type { Page } from 'playwright';
import { MESSAGE_STRIDE } from '../protocol/messages';
import { crowd, hundredParts } from './crowd';
import { pasteText, takeDoings, timeFrames, watch } from './in-page';
import type { Stage } from './places';
import type { SingleRow } from './row';

const FRAMES_MS = 10_000;
/** 60 frames per second, minus the measurement error on a shared machine. */
const FRAMES_PER_SEC = 55;
/** A longer frame is late. */
const LATE_MS = 20;
const RUNNING_MS = 30_000;
const PAUSED_MS = 5_000;
/** The time that the browser itself spends on scripts in five idle seconds, in milliseconds. */
const SCRIPT_MS = 5;
/** Time in which a page loads everything and becomes idle. */
const SETTLE_MS = 5_000;

/** Opens a lab, and waits until it has run for a short time. */
async function openLab(stage: Stage, lab: string): Promise<Page> {
  const { address } = await stage.builtApp();
  const page = await stage.newPage();
  await page.addInitScript(watch, MESSAGE_STRIDE);
  await page.goto(`${address}#/${lab}`);
  await page.locator('.react-flow__node, [data-node]').first().waitFor();
  await page.waitForTimeout(SETTLE_MS);
  return page;
}

/** 50 nodes and 500 messages, drawn one by one. */
export function smoothness(stage: Stage): SingleRow {
  return {
    name: 'page: 50 nodes and 500 messages in flight',
    // The goal on a screen is 60. Here there is no screen, and the machine also runs the measurement.
    goal: `≥ ${FRAMES_PER_SEC} frames/s`,
    measure: async () => {
      const page = await openLab(stage, 'load-balancing');
      const text = JSON.stringify(crowd());
      const file = { name: 'crowd.json', mimeType: 'application/json', buffer: Buffer.from(text) };
      await page.locator('#scenario-file').setInputFiles(file);
      await page.locator('.react-flow__node[data-id="lb5"]').waitFor();
      await page.waitForTimeout(SETTLE_MS);
      await page.evaluate(takeDoings);
      const gaps = await page.evaluate(timeFrames, FRAMES_MS);
      const { inFlight, pictures } = await page.evaluate(takeDoings);
      await page.context().close();
      const totalMs = gaps.reduce((sum, ms) => sum + ms, 0);
      const rate = (gaps.length * 1000) / totalMs;
      const late = gaps.filter((ms) => ms > LATE_MS).length / gaps.length;
      const fresh = (pictures * 1000) / totalMs;
      const says = `${rate.toFixed(1)} frames/s (${fresh.toFixed(1)} with news), ${(late * 100).toFixed(1)} % over ${LATE_MS} ms, ${inFlight} messages`;
      return { says, met: rate >= FRAMES_PER_SEC };
    },
  };
}

/** Measures a page whose run plays at real time, and closes it. */
async function framesAtRealTime(page: Page, ms: number): Promise<{ says: string; met: boolean }> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const before = await spentMs(devTools, 'TaskDuration');
  const { atUs: fromUs } = await page.evaluate(takeDoings);
  const gaps = await page.evaluate(timeFrames, ms);
  const { atUs } = await page.evaluate(takeDoings);
  const busyMs = (await spentMs(devTools, 'TaskDuration')) - before;
  await page.context().close();
  const totalMs = gaps.reduce((sum, gap) => sum + gap, 0);
  const [rate, pace] = [(gaps.length * 1000) / totalMs, (atUs - fromUs) / 1000 / totalMs];
  const says = `${rate.toFixed(1)} frames/s, ${(busyMs / gaps.length).toFixed(1)} ms of processor time a frame, ${pace.toFixed(2)} × real time`;
  return { says, met: rate >= FRAMES_PER_SEC && pace > 0.98 };
}

/** The lab on gossip with 50 members. They lose messages, so that beliefs change all the time. */
export function beliefMatrix(stage: Stage): SingleRow {
  return {
    name: 'page: 50 gossiping members with their belief matrix',
    goal: `≥ ${FRAMES_PER_SEC} frames/s at real time`,
    measure: async () => {
      const page = await openLab(stage, 'gossip');
      const knobs = page.getByRole('button', { name: 'Knobs', exact: true });
      await knobs.click();
      for (const [name, value] of Object.entries({ Members: '50', 'Lost gossip': '0.2' })) {
        await page.getByRole('textbox', { name, exact: true }).fill(value);
        await page.keyboard.press('Enter');
      }
      await knobs.click();
      await page.waitForTimeout(SETTLE_MS);
      return framesAtRealTime(page, FRAMES_MS);
    },
  };
}

/** A hundred linked parts, all in sight. Cards are carried to other lanes, one a second, and the others make room. */
export function manyParts(stage: Stage): SingleRow {
  return {
    name: 'page: builder with 100 parts, while cards are moved',
    goal: `≥ ${FRAMES_PER_SEC} frames/s`,
    measure: async () => {
      const page = await stage.newPage();
      await page.goto(`${(await stage.builtApp()).address}#/build`);
      await page.locator('[data-canvas]').waitFor();
      await page.evaluate(pasteText, JSON.stringify(hundredParts()));
      await page.getByRole('button', { name: 'Show all' }).click();
      await page.keyboard.press('Escape');
      const devTools = await page.context().newCDPSession(page);
      await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
      const before = await spentMs(devTools, 'TaskDuration');
      const frames = page.evaluate(timeFrames, FRAMES_MS);
      for (let card = 1, end = Date.now() + FRAMES_MS; Date.now() < end; card++) {
        await page
          .locator('[data-card]')
          .nth(card)
          .hover({ position: { x: 20, y: 8 } });
        await page.mouse.down();
        await page.mouse.move(800 - card * 20, 300, { steps: 60 });
        await page.mouse.up();
      }
      const gaps = await frames;
      const busyMs = (await spentMs(devTools, 'TaskDuration')) - before;
      await page.context().close();
      const rate = (gaps.length * 1000) / gaps.reduce((sum, ms) => sum + ms, 0);
      const says = `${rate.toFixed(1)} frames/s, ${(busyMs / gaps.length).toFixed(1)} ms of processor time a frame, longest ${Math.max(...gaps).toFixed(0)} ms`;
      return { says, met: rate >= FRAMES_PER_SEC };
    },
  };
}

/** Labs whose opened cards have, together, every instrument. */
const OPENED = ['retries', 'cache-stampede', 'idempotency', 'distributed-lock', 'zero-trust', 'chat'];
/** The measurement ends before the first beat pauses the run. */
const BEAT_MS = 2_000;

/** Opened cards, while the lab's own trouble goes on. */
export function openedCards(stage: Stage): SingleRow[] {
  return OPENED.map((lab) => ({
    name: `page: opened cards of ${lab}`,
    goal: `≥ ${FRAMES_PER_SEC} frames/s at real time`,
    measure: async () => {
      const page = await openLab(stage, lab);
      await page.locator('[data-inside]').first().waitFor();
      await page.getByRole('region', { name: 'What happens' }).getByRole('button').last().click();
      await page.locator('[aria-current="step"]').waitFor();
      return framesAtRealTime(page, BEAT_MS);
    },
  }));
}

/** A running lab never blocks the main thread for long. */
export function longTasks(stage: Stage): SingleRow {
  return {
    name: 'page: tasks over 50 ms in 30 s of a running lab',
    goal: 'none',
    measure: async () => {
      const page = await openLab(stage, 'load-balancing');
      await page.evaluate(takeDoings);
      await page.waitForTimeout(RUNNING_MS);
      const { longTasks: found } = await page.evaluate(takeDoings);
      await page.context().close();
      const longest = found.length > 0 ? `, longest ${Math.max(...found).toFixed(0)} ms` : '';
      return { says: `${found.length}${longest}`, met: found.length === 0 };
    },
  };
}

/** While a lab is paused, the page draws nothing, sends nothing and runs no script. */
export function workWhilePaused(stage: Stage): SingleRow {
  return {
    name: 'page: work while paused, 5 s',
    goal: 'none',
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
      const says = `${frames} frames, ${messages} messages, ${script.toFixed(1)} ms of script`;
      return { says, met: frames === 0 && messages === 0 && script < SCRIPT_MS };
    },
  };
}

type DevTools = Awaited<ReturnType<ReturnType<Page['context']>['newCDPSession']>>;

/** The time that the page has spent so far, in scripts or in all its tasks. */
async function spentMs(devTools: DevTools, on: 'ScriptDuration' | 'TaskDuration'): Promise<number> {
  const { metrics } = await devTools.send('Performance.getMetrics');
  return (metrics.find(({ name }) => name === on)?.value ?? 0) * 1000;
}
