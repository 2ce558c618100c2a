/** Every lab as a talk. With `STAGE_SHOTS=folder` the test of the stops also saves a picture of each. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Guide, Stop } from '../src/scenario/guide';
import type { Lab } from '../src/scenario/types';
import { flawsOf, notePaintedWords, type Wanted } from './stage-flaws';
import { expect, LABS, test, testedLabs } from './support';

const SHOTS = process.env.STAGE_SHOTS;

const stage = (page: Page) => page.getByRole('main', { name: 'Stage' });

async function isAt(page: Page, stop: number, phase = 'standing'): Promise<void> {
  await page.waitForFunction(
    (selector) => document.querySelector(selector),
    `[aria-label^="Stop ${String(stop)} of"][data-phase="${phase}"]`,
    { timeout: 60_000 },
  );
}

async function openStage(page: Page, path: string): Promise<void> {
  await page.goto(`/#/${path}`);
  await expect(stage(page)).toHaveAttribute('aria-busy', 'false');
}

async function guideOf(id: string, file: string): Promise<Guide | null> {
  const path = join(LABS, id, file);
  return existsSync(path) ? ((await import(path)) as { guide: Guide }).guide : null;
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

interface Visit {
  name: string;
  /** The run plays on the way to it, so a second press is needed to jump there. */
  plays: boolean;
  stop?: Stop;
}

const BEATS: Visit[] = ['opening', 'break', 'cure', 'price'].map((name, i) => ({ name, plays: i > 0 }));

function visitsOf(guide: Guide | null): Visit[] {
  return (guide?.stops ?? []).map((stop, i) => ({
    name: `${guide?.id ?? ''} ${String(i + 1)}`,
    plays: i > 0 && !stop.run,
    stop,
  }));
}

for (const id of testedLabs) {
  test(`${id}: PageDown reaches every stop, and each shows what it names, whole and in 18 px`, async ({
    page,
  }) => {
    const { lab } = (await import(join(LABS, id, 'lab.ts'))) as { lab: Lab };
    const [tour, talk] = [visitsOf(await guideOf(id, 'guide.ts')), visitsOf(await guideOf(id, 'talk.ts'))];
    const found: string[] = [];
    const measure = async ({ name, stop }: Visit, place: number): Promise<void> => {
      await isAt(page, place + 1);
      const wanted = {
        names: namesOf(lab),
        nodes: stop?.look?.nodes ?? [],
        chart: lab.charts.find((chart) => chart.id === stop?.look?.chart)?.title,
      };
      if (stop) await expect(page.locator('h1')).toHaveText(stop.caption);
      await expect(stage(page).locator('[aria-busy="true"]')).toHaveCount(0);
      let flaws = await page.evaluate(flawsOf, wanted);
      // Some views ask the worker only a few times a second.
      for (let tries = SHOTS ? 2 : 20; flaws.length > 0 && tries > 0; tries--) {
        await page.waitForTimeout(250);
        flaws = await page.evaluate(flawsOf, wanted);
      }
      found.push(...flaws.map((flaw) => `${id}, ${name}: ${flaw}`));
      if (SHOTS) await page.screenshot({ path: join(SHOTS, `${id}-${name.replace(' ', '-')}.jpg`) });
    };
    const walk = async (visits: readonly Visit[], isAtFirst = false): Promise<void> => {
      for (const [place, visit] of visits.entries()) {
        if (place > 0 || !isAtFirst) await page.keyboard.press('PageDown');
        if (visit.plays) await page.keyboard.press('PageDown');
        await measure(visit, place);
      }
      await page.keyboard.press('PageDown');
      await expect(page.getByRole('img', { name: 'The end' })).toBeVisible();
    };
    await openStage(page, `${id}/stage`);
    await page.evaluate(notePaintedWords);
    await walk(talk.length > 0 ? [...talk, ...BEATS] : [...BEATS, ...tour]);
    if (talk.length > 0) {
      await page.goto(`/#/${id}/stage/guide/tour`);
      await walk(tour, true);
    }
    expect(found).toEqual([]);
  });
}
