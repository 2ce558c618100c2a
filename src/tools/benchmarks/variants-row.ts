/// <reference lib="dom" />
/** The row about *Compare all*: the time from the click until the table is full, with the start of its workers. */
import { loadLesson } from '../../labs/lessons';
import { medianLabRow } from './page-rows';
import type { Stage } from './places';
import type { SingleRow } from './row';

/** Runs in the page. */
async function timeTable(item: HTMLElement): Promise<number> {
  const fromMs = performance.now();
  item.click();
  do await new Promise(requestAnimationFrame);
  while (!document.querySelector('table[aria-label="Variants"][aria-busy="false"], dialog[open]'));
  if (!document.querySelector('tr[data-ranked]:last-child')) throw new Error('The table was not filled.');
  return performance.now() - fromMs;
}

export function variantTables(stage: Stage): SingleRow {
  return medianLabRow(stage, 'page: compare all variants, median lab', 2_000, async (id) => {
    if (!(await loadLesson(id))?.variants) return null;
    const page = await stage.newPage();
    await page.goto(`${(await stage.builtApp()).address}#/${id}`);
    await page.getByRole('group', { name: 'Main settings' }).getByRole('button').first().click();
    const ms = await page.getByRole('menuitem', { name: 'Compare all' }).evaluate(timeTable);
    await page.context().close();
    return ms;
  });
}
