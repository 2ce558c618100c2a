/// <reference lib="dom" />
/** The rows about *Compare*: the time from the click until its cells are filled, with the start of its workers. */
import type { Page } from 'playwright';
import { declaredNumbersOf } from '../../compare/shared/numbers';
import { loadLesson } from '../../labs/lessons';
import { medianLabRow } from './page-rows';
import type { Stage } from './places';
import type { SingleRow } from './row';

/** Runs in the page. A cell becomes a button with its first run. */
async function timeTable(tab: HTMLElement, needsAllSeeds: boolean): Promise<number> {
  const fromMs = performance.now();
  const isFilled = (): boolean => {
    if (document.querySelector('main [role="alert"]')) throw new Error('The comparison has stopped.');
    if (performance.now() - fromMs > 120_000)
      throw new Error('The comparison was not filled in two minutes.');
    const table = document.querySelector('table[aria-busy]');
    if (!table) return false;
    return table.ariaBusy === 'false' || (!needsAllSeeds && !table.querySelector('tbody td > span'));
  };
  tab.click();
  do await new Promise(requestAnimationFrame);
  while (!isFilled());
  return performance.now() - fromMs;
}

function compareRow(stage: Stage, name: string, withinMs: number, needsAllSeeds: boolean): SingleRow {
  return medianLabRow(stage, `page: compare, ${name}, median lab`, withinMs, async (id) => {
    if (!(await loadLesson(id))?.variants) return null;
    const page = await stage.newPage();
    await page.goto(`${(await stage.builtApp()).address}#/${id}`);
    const tab = page.getByRole('button', { name: 'Compare', exact: true });
    const ms = await tab.evaluate(timeTable, needsAllSeeds);
    await page.context().close();
    return ms;
  });
}

/**
 * Runs in the page: from Enter in a field until every cell has a value for the new number. That number is one step
 * lower, or one step higher if it is at the bottom of its range.
 */
async function timeChange(field: HTMLInputElement): Promise<number> {
  const press = (key: string) => field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  const before = field.value;
  for (const key of ['ArrowDown', 'ArrowUp']) {
    if (field.value === before) press(key);
    await new Promise(requestAnimationFrame);
  }
  const fromMs = performance.now();
  press('Enter');
  // The field is marked in the same render that empties the cells.
  while (!field.closest('[data-changed="true"]') || document.querySelector('tbody td > span')) {
    if (performance.now() - fromMs > 120_000)
      throw new Error('The comparison was not filled in two minutes.');
    await new Promise(requestAnimationFrame);
  }
  return performance.now() - fromMs;
}

const FILLED = 'table[aria-busy="false"]';

/** Null in a lab without numbers. */
async function matrixWithNumbers(stage: Stage, id: string): Promise<Page | null> {
  if (declaredNumbersOf((await loadLesson(id)) ?? {}).length === 0) return null;
  const page = await stage.newPage();
  await page.goto(`${(await stage.builtApp()).address}#/${id}/compare`);
  return page;
}

/** Changes the first field of each lab. */
function changedNumberRow(stage: Stage): SingleRow {
  return medianLabRow(
    stage,
    'page: compare, first values after a number changes, median lab',
    1_000,
    async (id) => {
      const page = await matrixWithNumbers(stage, id);
      if (!page) return null;
      const ms = await page
        .locator(`${FILLED} input`)
        .first()
        .evaluate(timeChange, undefined, { timeout: 120_000 });
      await page.context().close();
      return ms;
    },
  );
}

/** Runs in the page: from the click on a heading until every line has its first values, or the sentence is there. */
async function timeCurve(heading: HTMLElement, needsSentence: boolean): Promise<number> {
  const fromMs = performance.now();
  const isDrawn = (): boolean => {
    const curve = document.querySelector('div[aria-busy]');
    const cells = [...(curve?.querySelectorAll('td') ?? [])];
    return (
      curve?.ariaBusy === 'false' ||
      (!needsSentence && cells.length > 0 && cells.every((one) => one.textContent !== 'Running'))
    );
  };
  heading.click();
  while (!isDrawn()) {
    if (performance.now() - fromMs > 120_000) throw new Error('The curve was not drawn in two minutes.');
    await new Promise(requestAnimationFrame);
  }
  return performance.now() - fromMs;
}

/** The curve of a lab's first column with a number. */
function curveRow(stage: Stage, name: string, withinMs: number, needsSentence: boolean): SingleRow {
  return medianLabRow(stage, `page: curve, ${name}, median lab`, withinMs, async (id) => {
    const page = await matrixWithNumbers(stage, id);
    if (!page) return null;
    const ms = await page
      .locator(`${FILLED} th:has(input) button`)
      .first()
      .evaluate(timeCurve, needsSentence, { timeout: 120_000 });
    await page.context().close();
    return ms;
  });
}

export function compareRows(stage: Stage): SingleRow[] {
  return [
    compareRow(stage, 'a value in every cell', 1_500, false),
    compareRow(stage, 'all seeds', 5_000, true),
    changedNumberRow(stage),
    curveRow(stage, 'all lines', 2_000, false),
    curveRow(stage, 'finished', 8_000, true),
  ];
}
