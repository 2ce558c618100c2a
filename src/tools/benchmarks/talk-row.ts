/// <reference lib="dom" />
/** The row about a talk across labs: the time from PageDown until the next lab is in sight. */
import type { Page } from 'playwright';
import { talk } from '../../labs/talks/how-systems-fail';
import type { TalkSlide } from '../../scenario/formats/talks/talk';
import type { Stage } from './places';
import type { SingleRow } from './row';
import { FAST, figureRow } from './scale';

/** Less than anybody speaks about a slide. */
const SPEAKING_MS = 1_000;

/** Runs in the page. It ends when the slide with this number stands uncovered. */
async function timeCut(slide: number): Promise<number> {
  const fromMs = performance.now();
  dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  const selector = `[aria-label^="Slide ${slide} of"][data-phase="standing"]`;
  do {
    if (performance.now() - fromMs > 60_000) throw new Error(`Slide ${slide} does not appear.`);
    await new Promise(requestAnimationFrame);
  } while (!document.querySelector(selector) || document.querySelector('[data-cover]'));
  return performance.now() - fromMs;
}

/** Before it leaves a slide, the key reveals its curve, or each column of its matrix. */
async function revealAll(page: Page, slide: TalkSlide): Promise<void> {
  const hiddenCells = page.locator('[data-screen] tbody tr:first-child [data-hidden="true"]');
  const presses = 'curve' in slide ? 1 : await hiddenCells.count();
  for (let press = 0; press < presses; press++) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(SPEAKING_MS);
  }
}

export function talkCuts(stage: Stage): SingleRow {
  const goal = { below: 300, unit: 'ms', simjs: FAST };
  return figureRow(stage, 'page: cut to another lab in the example talk, slowest', goal, async () => {
    const page = await stage.newPage();
    await page.goto(`${(await stage.builtApp()).address}#/talk/guide/how-systems-fail`);
    await page.locator('[aria-label="Stage"][aria-busy="false"]').waitFor();
    const labs = talk.slides.map((slide) => ('lab' in slide ? slide.lab : null));
    const times: number[] = [];
    for (const [index, lab] of labs.entries()) {
      if (lab === null || index === 0 || lab === labs[index - 1]) continue;
      await page
        .locator('[data-screen] [data-phase] > i')
        .nth(index - 1)
        .click();
      await page.locator(`[data-screen] [aria-label^="Slide ${index} of"][data-phase="standing"]`).waitFor();
      await page.waitForTimeout(SPEAKING_MS);
      await revealAll(page, talk.slides[index - 1]);
      times.push(await page.evaluate(timeCut, index + 1));
    }
    await page.context().close();
    return Math.max(...times);
  });
}
