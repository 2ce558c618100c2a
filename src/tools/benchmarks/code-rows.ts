/** Rows about the Code panel: what it costs while it is closed, and how soon a step shows its code. */
import { labEntries } from '../../labs/index';
import { timeCode } from './in-page';
import type { LabPace } from './lab-case';
import { median } from './measure';
import { openLab } from './page-rows';
import { runInNode, type Stage } from './places';
import type { SingleRow } from './row';
import { FAST, figureRow } from './scale';

const MOST_SLOWDOWN = 1.05;
const STEP = { withinMs: 100, count: 21, betweenMs: 300, settleMs: 2_000 };

/** Each lab runs with and without twins, in turn, and the order alternates from lab to lab. */
function closedPanel({ setting }: Stage): SingleRow {
  const pace = async (bundle: string, id: string): Promise<number> =>
    (JSON.parse(await runInNode({ ...setting, bundle }, ['--lab', id, '1'])) as LabPace).pace;
  return {
    name: 'code panel, closed: time with twins ÷ without, median lab',
    goal: `≤ ${MOST_SLOWDOWN}`,
    measure: async () => {
      const bundles = [setting.bundle, setting.bundleWithTwins()];
      const labs: { id: string; ratio: number }[] = [];
      for (const [index, { id }] of labEntries.entries()) {
        const paces = [0, 0];
        for (const side of index % 2 === 0 ? [0, 1] : [1, 0]) paces[side] = await pace(bundles[side], id);
        labs.push({ id, ratio: paces[0] / paces[1] });
      }
      const ratio = median(labs.map((lab) => lab.ratio));
      const all = labs.map((lab) => `${lab.id} ${lab.ratio.toFixed(2)}`);
      return { says: ratio.toFixed(3), all, met: ratio <= MOST_SLOWDOWN };
    },
  };
}

/** The median time from the key for a step until its code is drawn. */
async function stepMs(stage: Stage, lab: string): Promise<number> {
  const page = await openLab(stage, lab, STEP.settleMs);
  await page.getByRole('button', { name: 'Code', exact: true }).click();
  await page.getByRole('listbox').first().waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).first().click();
  const times: number[] = [];
  while (times.length < STEP.count) {
    await page.waitForTimeout(STEP.betweenMs);
    const timed = await page.evaluateHandle(timeCode);
    await page.keyboard.press('.');
    times.push(await timed.evaluate((time) => time.ms));
  }
  await page.context().close();
  return median(times);
}

export function codeRows(stage: Stage): SingleRow[] {
  const goal = { below: STEP.withinMs, unit: 'ms', simjs: FAST };
  return [
    closedPanel(stage),
    ...['raft', 'saga', 'retries'].map((lab) =>
      figureRow(stage, `code panel: a step shows its code, ${lab}`, goal, () => stepMs(stage, lab)),
    ),
  ];
}
