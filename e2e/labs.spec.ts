/** Every lab plays, takes clicks, and computes what Node computes. Some also keep the rules of layout. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { isInSample, isLong } from '../src/kernel/testing/effort';
import { SAMPLE } from '../src/labs/testing/sample';
import { expectFinish } from './finish/rules';
import {
  expectAccessible,
  expectFitInSmallWindows,
  expectFitOnLaptop,
  expectFitOnPhone,
  LAPTOP,
} from './lab-layout';
import { slowTagOf } from './slow-tag';
import { spoiltWords } from './spoilt-words';
import {
  command,
  expect,
  goTo,
  guideOf,
  isAlive,
  labOf,
  LABS,
  labs,
  momentLink,
  openLab,
  press,
  test,
  testedLabs,
  workbench,
} from './support';

const PHONE = { width: 375, height: 812 };

const line = (page: Page) => workbench(page).narration;
const runOf = (page: Page) => page.evaluate(() => window.faultline?.run());

/** The trace hash of a lab after half a minute to which nobody does anything, as the unit tests hold Node to it. */
function goldenHash(id: string): string {
  return readFileSync(join(LABS, id, 'golden', 'hash.txt'), 'utf8').slice(0, 16);
}

/** Runs in the page. The browser calls a button visible even when a card lies over it, or an edge cuts it off. */
function coveredActions(): string[] {
  const buttons = [...document.querySelectorAll<HTMLElement>('[data-action-bar] button')];
  if (!buttons.some(({ innerText }) => innerText.startsWith('Crash'))) return ['there is no Crash'];
  return buttons.flatMap((button) => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    const isHit = (x: number): boolean => button.contains(document.elementFromPoint(x, (top + bottom) / 2));
    return [left + 3, (left + right) / 2, right - 3].every(isHit)
      ? []
      : (button.ariaLabel ?? button.innerText);
  });
}

/** Clicks into the middle of each node that is drawn. The last one stays selected. */
async function expectActionsOfEachNode(page: Page): Promise<void> {
  const nodes = page.getByRole('main').locator('.react-flow__node, [data-node]');
  // After a change between phone and desktop the diagram is mounted again.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await expect(nodes.first()).toBeVisible();
  // The ring shows single clients only under the pointer.
  const ids = await nodes.evaluateAll((all) =>
    all
      .filter((one) => one.checkVisibility({ opacityProperty: true }))
      .map(({ dataset }) => dataset.node ?? dataset.id),
  );
  expect(ids).not.toEqual([]);
  for (const id of ids) {
    // A click on a group may have unfolded it.
    await page.keyboard.press('Escape');
    await expect(page.locator('[data-action-bar]')).toHaveCount(0);
    await nodes
      .and(page.locator(`[data-id="${id}"], [data-node="${id}"]`))
      .first()
      .click();
    const message = `the actions of ${id} at ${page.viewportSize()?.width} px`;
    await expect.poll(() => page.evaluate(coveredActions), { message, timeout: 20_000 }).toEqual([]);
  }
}

async function crashAndUndo(page: Page): Promise<void> {
  const bar = page.locator('[data-action-bar]');
  // After a key, unlike after a click, the bar stays wherever the pointer is.
  await bar.getByRole('button', { name: /^Crash/ }).press('Enter');
  await expect(bar.getByRole('button', { name: /^Restart/ })).toBeVisible();
  await press(page, 'ControlOrMeta+z');
  await expect(bar.getByRole('button', { name: /^Crash/ })).toBeVisible();
  await page.keyboard.press('Escape');
}

async function pressMainButton(page: Page): Promise<void> {
  const invitation = await line(page).locator('p').innerText();
  await line(page).getByRole('button').last().click();
  await expect(line(page).locator('p')).not.toHaveText(invitation);
  await expect(workbench(page).undo).toBeEnabled();
}

/** The bare address has the opening knobs, and a link those that were released. */
async function expectHashOfNode(page: Page, id: string, seed: number): Promise<void> {
  await page.goto(momentLink(id, { s: seed, i: [], b: [[[], 30e6]], t: [30e6, 9e9] }));
  await expect(page.getByRole('button', { name: 'Play from here' })).toBeVisible();
  await expect.poll(() => runOf(page)).toMatchObject({ us: 30e6, hash: goldenHash(id) });
}

async function runExperimentByKeys(page: Page): Promise<void> {
  await command(page, 'experiment');
  await expect(page.getByRole('status').filter({ hasText: ': running, with a result' })).toBeVisible();
  await command(page, 'skip to the result');
  await expect(page.getByRole('status').filter({ hasText: /: (held|did not hold)\./ })).toContainText(
    ': held.',
  );
}

for (const id of testedLabs) {
  const checksLayout = isInSample(id, SAMPLE);

  // The short visit stands in for the whole one where CI leaves that out.
  if (slowTagOf(id) !== '' && !isLong)
    test(`${id} opens, fits a laptop, and is true to Node`, async ({ page }) => {
      await page.setViewportSize(LAPTOP);
      await openLab(page, id);
      await page.keyboard.press('k');
      await expect(page.getByRole('main')).not.toContainText('Loading');
      await expectFitOnLaptop(page, workbench(page).mainChoice, workbench(page).mainButton);
      await expectFinish(page);
      await expectHashOfNode(page, id, (await labOf(id)).scenario.seed);
    });

  test(`${id} plays, can be broken by clicks, and is true to Node${checksLayout ? ', in any window' : ''}${slowTagOf(id)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    if (checksLayout) {
      await page.goto('/#/');
      // The search opens the route of the lab, if that is folded.
      await page.getByRole('searchbox').fill(id);
      await page.getByRole('navigation', { name: 'All labs' }).locator(`li a[href="#/${id}"]`).click();
    } else await page.goto(`/#/${id}`);
    await isAlive(page);
    await page.keyboard.press('k');
    await expect(page.getByRole('main')).not.toContainText('Loading');
    await expectFinish(page);
    await expectActionsOfEachNode(page);
    await crashAndUndo(page);
    if (isLong) {
      await page.setViewportSize(PHONE);
      await expectActionsOfEachNode(page);
      await page.keyboard.press('Escape');
    }
    await expectFitOnLaptop(page, workbench(page).mainChoice, workbench(page).mainButton);
    if (checksLayout) await expectFitInSmallWindows(page);

    await page.setViewportSize({ width: 1280, height: 720 });
    await goTo(page, 30);
    const first = page
      .locator('.react-flow__node, [aria-label="Cluster"] button:has(small)')
      .filter({ hasText: /req\/s|errors|records\/s|launches|queries\/s/ })
      .or(page.locator('[data-inside], [data-node]'))
      .first();
    await expect(first).not.toContainText('–');
    expect(await spoiltWords(page)).toEqual([]);
    if (checksLayout) await expectAccessible(page);

    await pressMainButton(page);
    await expectHashOfNode(page, id, (await labOf(id)).scenario.seed);
    if (!checksLayout) return;
    // Unit tests judge every experiment, and the keys are the same in each lab.
    await runExperimentByKeys(page);
    await expectFitOnPhone(page);
  });
}

test('the sample of labs has every view, and shows each that any lab shows by itself', async () => {
  const viewsOf = async (ids: readonly string[]) => {
    const all = await Promise.all(ids.map(labOf));
    const guides = await Promise.all(ids.flatMap((id) => [guideOf(id, 'guide.ts'), guideOf(id, 'talk.ts')]));
    return {
      offered: new Set(all.flatMap(({ views }) => views)),
      opening: new Set(all.map(({ opening }) => opening?.view?.id)),
      shown: new Set([
        ...all.map(({ opening }) => opening?.view?.id),
        ...guides.flatMap((guide) => guide?.stops.flatMap(({ look }) => look?.views ?? []) ?? []),
      ]),
    };
  };
  expect(await viewsOf(SAMPLE)).toEqual(await viewsOf(labs));
});
