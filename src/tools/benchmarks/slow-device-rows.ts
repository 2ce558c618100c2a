/** Rows about a slow device, and about the main thread's time for a frame compared with that of another build. */
import type { Page } from 'playwright';
import { takeDoings, timeEffect, timeFrames } from './in-page';
import { median } from './measure';
import { framesAtRealTime, openLab, sum } from './page-rows';
import type { Stage } from './places';
import type { SingleRow } from './row';

/** Each lab with its speed, and a node to crash. */
const LABS = [
  { id: 'load-balancing', speed: 1, node: 'lb' },
  { id: 'retries', speed: 1, node: 'api' },
  { id: 'raft', speed: 0.2, node: 's1' },
];
type Lab = (typeof LABS)[number];

/** Chromium's processor is throttled to one on which simjs does this many million events a second. */
const DEVICE_SIMJS = 0.13;
const SETTLE_MS = 2_000;
const FRAMES_MS = 8_000;
const LEAST_SPEED = 0.95;
const MOST_FRAMES = 2;
const PRESSES = 3;
const PAIRS = 5;
const MOST_FRAME_RATIO = 0.5;

/** A lab that plays under a spike. */
async function openBusyLab(stage: Stage, { id }: Lab, throttle: number, address?: string): Promise<Page> {
  const page = await openLab(stage, id, SETTLE_MS, address);
  await page.locator('.recharts-surface').first().waitFor();
  await page
    .getByRole('button', { name: /^Spike/ })
    .first()
    .click();
  await page.mouse.move(0, 0);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: throttle });
  await page.waitForTimeout(SETTLE_MS);
  return page;
}

/** Long frames begin and end outside the measurement, so the speed is taken from one tick to another. */
async function speedOf(page: Page, lab: Lab): Promise<{ share: number; says: string }> {
  const from = await page.evaluate(takeDoings);
  const gaps = await page.evaluate(timeFrames, FRAMES_MS);
  const to = await page.evaluate(takeDoings);
  await page.context().close();
  const share = (to.atUs - from.atUs) / 1000 / (to.tickMs - from.tickMs) / lab.speed;
  return {
    share,
    says: `${share.toFixed(2)} of its speed, ${((gaps.length * 1000) / sum(gaps)).toFixed(1)} frames/s`,
  };
}

async function throttleOf(stage: Stage): Promise<number> {
  return Math.max(1, Math.round((await stage.simjs()) / DEVICE_SIMJS));
}

function keepsTime(stage: Stage, lab: Lab): SingleRow {
  return {
    name: `slow device: simulated time in ${lab.id}`,
    goal: `≥ ${LEAST_SPEED} of its speed`,
    simjs: DEVICE_SIMJS,
    measure: async () => {
      const [throttle, baseline] = [await throttleOf(stage), await stage.baselineApp()];
      const ours = await speedOf(await openBusyLab(stage, lab, throttle), lab);
      return {
        says: `${ours.says}, throttled ${throttle}×`,
        peer: baseline && (await speedOf(await openBusyLab(stage, lab, throttle, baseline), lab)).says,
        met: ours.share >= LEAST_SPEED,
      };
    },
  };
}

async function crashTime(stage: Stage, lab: Lab, throttle: number): Promise<{ frames: number; ms: number }> {
  const page = await openBusyLab(stage, lab, throttle);
  await page.getByRole('button', { name: 'Crash', exact: true }).first().click();
  const targets = page.getByRole('group', { name: 'Nodes to choose' });
  const target = targets.getByRole('button', { name: `Crash ${lab.node}`, exact: true }).first();
  await target.hover();
  const timed = await page.evaluateHandle(timeEffect, lab.node);
  await target.click();
  const result = await timed.evaluate(({ effect }) => effect);
  await page.context().close();
  return result;
}

function showsPress(stage: Stage, lab: Lab): SingleRow {
  return {
    name: `slow device: a crash shows in ${lab.id}`,
    goal: `≤ ${MOST_FRAMES} frames`,
    simjs: DEVICE_SIMJS,
    measure: async () => {
      const [throttle, presses] = [await throttleOf(stage), [] as Awaited<ReturnType<typeof crashTime>>[]];
      while (presses.length < PRESSES) presses.push(await crashTime(stage, lab, throttle));
      const [frames, ms] = [presses.map((one) => one.frames), presses.map((one) => one.ms)].map(median);
      return { says: `${frames} frames, ${ms.toFixed(0)} ms`, met: frames <= MOST_FRAMES };
    },
  };
}

/** Not throttled, since a throttled page saves most by drawing fewer snapshots. */
function frameTime(stage: Stage, lab: Lab): SingleRow {
  const frameMs = async (address?: string): Promise<number> => {
    const { busyMs, count } = await framesAtRealTime(await openBusyLab(stage, lab, 1, address), FRAMES_MS);
    return busyMs / count;
  };
  return {
    name: `main thread for a frame ÷ baseline: ${lab.id}`,
    goal: `≤ ${MOST_FRAME_RATIO}`,
    measure: async () => {
      const baseline = await stage.baselineApp();
      const pairs: { ours: number; theirs: number }[] = [];
      while (pairs.length < PAIRS) {
        // The two take turns, so that neither is always the first.
        const first = pairs.length % 2 === 0 ? await frameMs() : null;
        const theirs = await frameMs(baseline);
        pairs.push({ ours: first ?? (await frameMs()), theirs });
      }
      const ratio = median(pairs.map(({ ours, theirs }) => ours / theirs));
      return {
        says: `${median(pairs.map(({ ours }) => ours)).toFixed(1)} ms, ratio ${ratio.toFixed(2)}`,
        peer: `${median(pairs.map(({ theirs }) => theirs)).toFixed(1)} ms`,
        met: ratio <= MOST_FRAME_RATIO,
      };
    },
  };
}

export function slowDeviceRows(stage: Stage): SingleRow[] {
  const rows = [keepsTime, showsPress, ...(stage.setting.baseline === undefined ? [] : [frameTime])];
  return rows.flatMap((row) => LABS.map((lab) => row(stage, lab)));
}
