/** Shared parts of the browser tests: the labs, and words for what users do. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import axe from 'axe-core';
import { expect, type Locator, type Page } from '@playwright/test';
import type { Guide } from '../src/scenario/formats/guides/guide';
import type { Lab } from '../src/scenario/lab/types';
import { workbench } from './workbench';

const ROOT = join(import.meta.dirname, '..');

/** Runs the command line. @returns what it printed */
export function sim(...words: string[]): string {
  return execFileSync(process.execPath, [join(ROOT, 'src', 'tools', 'sim.mjs'), ...words], {
    encoding: 'utf8',
  });
}

/** The folder of the labs, a folder each. */
export const LABS = join(ROOT, 'src', 'labs');

/** Ids of all labs. */
export const labs = readdirSync(LABS).filter((id) => existsSync(join(LABS, id, 'card.ts')));
/** All of them, or those that `FAULTLINE_LABS=raft,saga` names. */
export const testedLabs = labs.filter((id) => process.env.FAULTLINE_LABS?.split(',').includes(id) ?? true);

export async function labOf(id: string): Promise<Lab> {
  return ((await import(pathToFileURL(join(LABS, id, 'lab.ts')).href)) as { lab: Lab }).lab;
}

export async function guideOf(id: string, file: string): Promise<Guide | null> {
  const path = join(LABS, id, file);
  return existsSync(path) ? ((await import(pathToFileURL(path).href)) as { guide: Guide }).guide : null;
}

export { test } from './strict-page';
export { expect, workbench };

/** Opens a lab and waits until its system is alive. */
export async function openLab(page: Page, id: string): Promise<void> {
  await page.goto(`/#/${id}`);
  await isAlive(page);
}

/** Waits until a lab that is being opened runs. */
export async function isAlive(page: Page): Promise<void> {
  await expect(page.locator('.react-flow__node, [data-node]').first()).toBeVisible();
  await clock(page).toBeGreaterThan(0);
}

export const openTool = (page: Page, name: string): Promise<Locator> => workbench(page).openTool(name);
export const openEvents = (page: Page): Promise<Locator> => workbench(page).openInspect('Events');
export const openView = (page: Page, name: string): Promise<Locator> => workbench(page).openView(name);

/** Chooses an option of a setting in the open panel. */
export async function choose(page: Page, setting: string, option: string): Promise<void> {
  await page.locator('[data-knob]').getByRole('button', { name: setting }).click();
  await page.getByRole('menuitemradio', { name: option, exact: true }).click();
}

/** Chooses a timeline tool, such as branches or bookmarks, from the speed menu. */
export async function timeTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Speed:/ }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Opens the menu of labs, which also has what the open lab starts from, its outcomes and its invariants. */
export async function openLabs(page: Page): Promise<Locator> {
  const labs = page.getByRole('navigation', { name: 'Labs' });
  if (!(await labs.isVisible())) await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  return labs;
}

/** Lets the service worker store the whole page, as it does during a long visit. */
export async function storeAllFiles(page: Page): Promise<void> {
  await page.evaluate(async () => (await navigator.serviceWorker.ready).active?.postMessage('keep all'));
  await expect(page.getByText('Faultline now works without a network.')).toBeVisible({ timeout: 150_000 });
}

/** The simulated time on the clock, in seconds. */
export async function seconds(page: Page): Promise<number> {
  const text = await page.getByLabel('Simulated time', { exact: true }).textContent();
  return Number((text ?? '0').replace(' s', ''));
}

/** The address of a moment of a lab, with what is said of it as links say it. */
export function momentLink(id: string, said: Record<string, unknown>): string {
  const moment = { e: 1, r: '', s: 7, p: 1, ...said };
  return `/#/${id}/m/1.${deflateRawSync(JSON.stringify(moment)).toString('base64url')}`;
}

/**
 * Opens a lab where a run stands after some seconds: always the same one, and without the time it takes to play there.
 * @param inputs what was done to it, each as microseconds, action and target
 */
export async function openAt(
  page: Page,
  id: string,
  second: number,
  ...inputs: readonly [atUs: number, action: string, target: string, ...more: unknown[]][]
): Promise<void> {
  const us = second * 1_000_000;
  await page.goto(momentLink(id, { i: inputs, b: [[[0, inputs.length], us]], t: [us, 9e9] }));
  await expect(page.getByRole('button', { name: 'Play from here' })).toBeVisible();
  await clock(page).toBe(second);
}

/** Opens a lab by a link, and lets it play: it has the released knobs, and its button is the first break. */
export async function openReleased(page: Page, id: string): Promise<void> {
  await openAt(page, id, 10);
  await page.getByRole('button', { name: 'Play from here' }).click();
}

/** An expectation about the simulated time, in seconds. It is checked until it holds. */
export function clock(page: Page): ReturnType<typeof expect.poll<number>> {
  return expect.poll(() => seconds(page), { intervals: [100] });
}

/** Presses a key that the page itself hears, which it does once nothing lies over it any more. */
export async function press(page: Page, key: string): Promise<void> {
  await expect(page.locator('[role="dialog"], [role="menu"]')).toHaveCount(0);
  // A closed dialog gives the focus back a turn later, which would close the one that the key opens.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await page.keyboard.press(key);
}

/** Goes to a time, forwards or back, as fast as can be. The run stands there then, wherever it was. */
export async function goTo(page: Page, second: number): Promise<void> {
  await press(page, 'u');
  const form = page.getByRole('dialog', { name: 'Run until' });
  await form.getByLabel('What', { exact: true }).selectOption('a time');
  await form.getByLabel('Time', { exact: true }).fill(String(second));
  await page.keyboard.press('Enter');
  await expect(form).toBeHidden();
  await clock(page).toBe(second);
}

/** These show abbreviated data, and are named by a sentence in other words. The manual lists that as a known gap. */
const NAMED_BY_SENTENCE = 'td > button, [role="gridcell"], [role="option"], button[data-end], [data-clip]';
const LABEL_IN_NAME = { id: 'label-content-name-mismatch', selector: `:not(${NAMED_BY_SENTENCE})` };

/**
 * The barriers for assistive technology, as axe finds them.
 * @param within selector of the part to look through, by default the whole page
 * @param rules only these, by default all
 * @returns a line for each violation
 */
export async function barriers(page: Page, within = 'html', rules?: string[]): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(`${axe.source}; axe.configure(${JSON.stringify({ rules: [LABEL_IN_NAME] })})`);
  return page.evaluate(
    async ([selector, only]) => {
      // Colours on their way to others are none that anybody reads.
      const changes = document.getAnimations().filter((one) => one instanceof CSSTransition);
      await Promise.allSettled(changes.map(({ finished }) => finished));
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(selector, {
        resultTypes: ['violations'],
        // The handles between panels belong to no landmark.
        ...(only ? { runOnly: only } : { rules: { region: { enabled: false } } }),
      });
      return violations.map((one) => `${one.id}, ${one.impact ?? ''}: ${one.nodes[0]?.html ?? ''}`);
    },
    [within, rules] as const,
  );
}

/** Sets the speed by its menu. */
export async function setSpeed(page: Page, title: string): Promise<void> {
  await page.getByRole('button', { name: /^Speed:/ }).click();
  await page.getByRole('menuitemradio', { name: title, exact: true }).click();
}

/** The card of a node on the canvas. */
export function node(page: Page, id: string): Locator {
  return page.locator(`:is(.react-flow__node, [data-node])[data-id="${id}"]`);
}

/** The place of a thing on screen, once it moves no more. */
export async function placeOf(
  thing: Locator,
): Promise<{ x: number; y: number; width: number; height: number }> {
  await thing.scrollIntoViewIfNeeded();
  const box = await thing.boundingBox();
  if (!box) throw new Error('It is not on screen.');
  return box;
}

/** Selects a node and shows it in the inspector. */
export async function inspect(page: Page, id: string): Promise<void> {
  await node(page, id).click({ position: { x: 20, y: 14 } });
  await openTool(page, 'Inspect');
  await expect(page.getByRole('heading', { name: id, exact: true })).toBeVisible();
}

/** Unfolds the seed, hash and command in Inspect, which has them while the run stands and nothing is selected. */
export async function openRunFacts(page: Page): Promise<Locator> {
  const panel = await workbench(page).openInspect('State');
  await panel.locator('details', { hasText: 'Seed and hash' }).evaluate((fold) => {
    fold.setAttribute('open', '');
  });
  return panel;
}

/** A fact of the run, such as its trace hash. What was true before is waited out. */
export async function fact(page: Page, name: string): Promise<string> {
  const panel = await openRunFacts(page);
  const row = panel.locator('section[aria-busy="false"] p').filter({ hasText: name });
  return (await row.locator('span').last().innerText()).trim();
}

/** The number of events, by Inspect. */
export async function events(page: Page): Promise<number> {
  return Number((await fact(page, 'events')).replace(/\D/g, ''));
}

/** A button of the inspector. */
export function action(page: Page, title: string): Locator {
  return page
    .getByRole('region', { name: 'Inspect', exact: true })
    .getByRole('button', { name: new RegExp(`^${title}\\b`) });
}

/** The link between two nodes. */
export function link(page: Page, a: string, b: string): Locator {
  return page.locator(`.react-flow__edge[data-id="${a} ${b}"]`);
}

/** Chooses from the menu that the keyboard opens for what it has focused; a right click opens the same. */
export async function menu(page: Page, on: Locator, title: string): Promise<void> {
  await on.focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: new RegExp(`^${title.replace(/[+().]/g, '\\$&')}`) }).click();
}

/** The clip of an input on the timeline, by the words that pointing at it shows. */
export function clip(page: Page, words: string): Locator {
  return page.locator(`[data-clip][title*=${JSON.stringify(words)} i]`).first();
}

/** Runs a command by the palette, with the keyboard alone. */
export async function command(page: Page, text: string): Promise<void> {
  await press(page, 'ControlOrMeta+k');
  await page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox').fill(text);
  await page.keyboard.press('Enter');
}

/** Opens a file by the palette. */
export async function openFile(page: Page, name: string, content: string | Buffer): Promise<void> {
  // Listened for early: the browser takes a while to be told that choosers are answered here.
  const chooser = page.waitForEvent('filechooser');
  await command(page, 'open scenario file or recording');
  const buffer = typeof content === 'string' ? Buffer.from(content) : content;
  await (await chooser).setFiles({ name, mimeType: 'application/json', buffer });
}

/** Drops a file on the page. */
export async function drop(page: Page, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle((content) => {
    const data = new DataTransfer();
    data.items.add(new File([content], 'mine.json'));
    return data;
  }, text);
  await page.dispatchEvent('main', 'drop', { dataTransfer });
}

/** A chart by its id: `lesson`, `throughput`, `latency`, `hit-ratio`, or one of the lab's. */
export function chart(page: Page, id: string): Locator {
  return page.locator(`[data-chart="${id}"]`);
}
