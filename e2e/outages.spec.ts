import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { card as outage } from '../src/labs/outages/slack-2022/card';
import { facts } from '../src/labs/outages/slack-2022/facts';
import { guide } from '../src/labs/outages/slack-2022/guide';
import { GIVEAWAYS } from '../src/labs/testing/giveaways';
import { barriers, expect, openEvents, sim, test, workbench } from './support';

const ADDRESS = '/#/outages/slack-2022';
const { question, onCall } = guide.stops[3];
const cause = question?.answers.find(({ when }) => when.some((fact) => 'isRight' in fact && fact.isRight));
const [vain, cure] = [false, true].map((is) => onCall?.acts.find(({ ends }) => ends === is));
if (!cause || !vain || !cure) throw new Error('The outage lacks its cause or its acts.');

const conditions = onCall?.over.map(({ says }) => says) ?? [];

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** The first press plays on, and the second jumps to the stop. */
async function walk(
  page: Page,
  stops: number[],
  press = () => page.keyboard.press('PageDown'),
): Promise<void> {
  for (const stop of stops) {
    await press();
    await expect(page.getByRole('progressbar')).toBeVisible();
    await expect(page.locator('.outage-position b')).not.toHaveText('Healthy');
    await press();
    await expect(page.getByText(new RegExp(`${stop} of 5(?! failed)`))).toBeVisible();
  }
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expect(page.getByRole('heading', { name: guide.stops[0].caption })).toBeVisible();
  await expect(page.getByText('A model of the mechanism')).toBeVisible();
  await expect(page.getByRole('link', { name: 'The postmortem' })).toHaveAttribute('href', facts.source);
}

async function tryAct(page: Page, title: string, verdict: string): Promise<void> {
  await button(page, title).click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('heading', { name: `${title}: the outage ${verdict}.` })).toBeVisible();
  const missed = page.getByRole('list', { name: 'The goal' }).getByText('Missed:');
  await expect(missed).toHaveCount(verdict === 'is over' ? 0 : conditions.length);
}

test('a student is on call, and the table of the class has the result @slow', async ({ page }, info) => {
  test.slow();
  const card = page.getByRole('region', { name: 'Guide' });
  const copied = async (name: string): Promise<string> => {
    await button(page, name).click();
    await expect(button(page, name)).toBeHidden();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/#/class');
  await page.getByLabel('Outage').selectOption({ label: outage.title });
  await open(page, await copied('Copy its link'));
  await expect(page).toHaveTitle(`${outage.title} · Faultline`);
  await walk(page, [2, 3, 4]);
  await expect(page.getByRole('group', { name: 'Actions' })).toBeHidden();
  await button(page, cause.text).click();
  await expect(card).toContainText('You found the cause');
  await expect(card).toContainText(`Your goal: ${conditions.join(', ')}.`);
  await tryAct(page, vain.title, 'goes on');
  await expect(page.getByRole('list', { name: 'Before and after the action' })).toContainText(/\d → \d/);
  expect(await barriers(page, '[aria-label="Guide"]')).toEqual([]);
  await button(page, 'Rewind and try another').click();
  await expect(button(page, `${vain.title} did not end it`)).toBeVisible();
  await page.reload();
  await expect(button(page, `${vain.title} did not end it`)).toBeVisible();
  await tryAct(page, cure.title, 'is over');
  await expect(card).toContainText(`From the postmortem ${cure.inReport ?? ''}`);
  await walk(page, [5]);
  await expect(card).toContainText(facts.leftOut[0]);
  await button(page, 'Leave the guide').click();
  await button(page, 'Play the outage').click();
  await expect(card).toContainText('5 of 5');
  await expect(page).toHaveURL(ADDRESS);
  await button(page, 'Your result').click();
  await expect(page.getByRole('dialog')).toContainText('1 of 1 outage ended');
  await page.getByLabel('Your name').fill('Ann');
  await expect(button(page, 'Copy as text')).toBeEnabled();
  const result = await copied('Copy as text');
  await page.keyboard.press('Escape');
  await button(page, 'Edit a copy').click();
  await expect(page).toHaveTitle(new RegExp(`^Copy of ${outage.title}`));

  const tried = `${vain.title} (did not end it), then ${cure.title} (ended it)`;
  await page.goto('/#/class');
  await page.getByLabel('Results', { exact: true }).fill(`${result}\n> ${new URL(ADDRESS, page.url()).href}`);
  await expect(page.getByRole('row', { name: /Ann/ })).toContainText(tried);
  await expect(page.getByRole('region', { name: 'Not read' })).toBeHidden();
  writeFileSync(info.outputPath('mail.txt'), result);
  expect(sim('results', info.outputPath('mail.txt'))).toContain(`+ ${tried}`);
});

test('an outage plays on the stage', async ({ page }) => {
  await open(page, `${ADDRESS}/stage`);
  await walk(page, [2, 3, 4]);
  await page.keyboard.press('PageDown');
  await expect(page.getByText('The cause:')).toContainText(cause.text.replace(/\.$/, ''));
  await tryAct(page, cure.title, 'is over');
  await expect(page.getByRole('figure')).toBeInViewport({ ratio: 1 });
  expect(await barriers(page)).toEqual([]);
  await walk(page, [5]);
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('main')).toContainText(facts.leftOut[0]);
});

test('an outage plays in a frame, and on a phone @slow', async ({ page }) => {
  await open(page, `${ADDRESS}/embed`);
  await walk(page, [2], () => button(page, 'Next').click());
  expect(await barriers(page)).toEqual([]);

  await page.goto('about:blank');
  await page.setViewportSize({ width: 375, height: 812 });
  await open(page, ADDRESS);
  await walk(page, [2, 3, 4]);
  await button(page, 'Tell me the cause').click();
  await tryAct(page, vain.title, 'goes on');
  await expect(button(page, 'What they really did')).toBeInViewport({ ratio: 1 });
  await button(page, 'What is left out').click();
  await expect(page.getByRole('dialog')).toContainText(facts.leftOut[0]);
});

/** All that the page shows or announces, except the answers to the question for the cause. */
function wordsOn(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const causes =
      document.querySelector<HTMLElement>('[aria-label="The cause"]')?.innerText.split('\n') ?? [];
    const labels = [...document.querySelectorAll('[aria-label], [title]')].flatMap((one) =>
      ['aria-label', 'title'].map((name) => one.getAttribute(name) ?? ''),
    );
    return [document.title, ...document.body.innerText.split('\n'), ...labels].filter(
      (line) => !causes.includes(line),
    );
  });
}

/** Each button of the group is in sight and uncovered, on a laptop and on a phone, and the diagram keeps its room. */
async function expectFit(page: Page, group: string): Promise<void> {
  const buttons = page.getByRole('group', { name: group, exact: true }).getByRole('button');
  const covered = (all: Element[]) =>
    all.flatMap((one) => {
      const { x, width, top, bottom } = one.getBoundingClientRect();
      const isFree = [top + 2, bottom - 2].every((y) =>
        one.contains(document.elementFromPoint(x + width / 2, y)),
      );
      return isFree && top > innerHeight / 2.5 ? [] : [one.textContent];
    });
  for (const size of [
    { width: 375, height: 812 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await expect(async () => {
      const card = await page.getByRole('region', { name: 'Guide' }).boundingBox();
      expect(card?.width).toBeLessThanOrEqual(size.width);
      expect(await buttons.count()).toBeGreaterThan(2);
      expect(await buttons.evaluateAll(covered)).toEqual([]);
    }).toPass({ timeout: 10_000 });
  }
}

/** The chart is whole or absent, and one tap uncovers every card. */
async function expectEvidenceOnPhone(page: Page): Promise<void> {
  const chart = page.getByRole('region', { name: 'Guide' }).getByRole('figure');
  await page.setViewportSize({ width: 375, height: 812 });
  await expect(chart).toBeHidden();
  await button(page, 'Chart').click();
  await expect(chart).toBeInViewport({ ratio: 1 });
  await button(page, 'Whole diagram').click();
  await expect(async () => {
    const guideBox = await page.getByRole('region', { name: 'Guide' }).boundingBox();
    const bottoms = await page
      .locator('.react-flow__node')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().bottom));
    expect(Math.max(...bottoms)).toBeLessThanOrEqual(guideBox?.y ?? 0);
  }).toPass({ timeout: 10_000 });
  await button(page, 'Question').click();
}

for (const [id, giveaways] of Object.entries(GIVEAWAYS)) {
  test(`${id} shows symptoms first, and all its answers fit @slow`, async ({ page }) => {
    const telling = async () => (await wordsOn(page)).filter((line) => giveaways.test(line));
    await page.goto(`/#/outages/${id}`);
    await expect(page.getByText('1 of 5')).toBeVisible();
    for (const slide of [2, 3, 4]) {
      expect(await telling()).toEqual([]);
      if (slide === 4) await expectFit(page, 'Prediction');
      await walk(page, [slide]);
    }
    expect(await telling()).toEqual([]);
    await expectEvidenceOnPhone(page);
    await expectFit(page, 'The cause');
    await page.getByRole('group', { name: 'The cause' }).getByRole('button').first().click();
    await expect.poll(telling).not.toEqual([]);
    await expectFit(page, 'Actions');
  });
}

for (const form of ['stage', 'embed']) {
  const tag = form === 'embed' ? ' @slow' : '';
  test(`the ${form} does not tell the cause before the question${tag}`, async ({ page }) => {
    const telling = async () => (await wordsOn(page)).filter((line) => GIVEAWAYS['slack-2022'].test(line));
    const next = page.getByRole('button', { name: /^(Next|Skip ahead|Go on without a guess)$/ });
    await open(page, `${ADDRESS}/${form}`);
    for (const slide of [2, 3, 4]) {
      await walk(page, [slide], form === 'embed' ? () => next.click() : undefined);
      expect(await telling()).toEqual([]);
    }
    await button(page, cause.text).click();
    await expect.poll(telling).toContainEqual(expect.stringContaining('to refill it'));
  });
}

test('the cause stays untold outside the guide, until the user asks for it @slow', async ({ page }) => {
  const telling = async () => (await wordsOn(page)).filter((line) => GIVEAWAYS['slack-2022'].test(line));
  await page.goto('/');
  await page.getByRole('navigation', { name: 'Real outages' }).getByText(outage.symptom).click();
  await expect(page.getByText('1 of 5')).toBeVisible();
  await walk(page, [2, 3, 4]);
  await button(page, 'Leave the guide').click();
  const narration = workbench(page).narration;
  await expect(narration).toContainText('until you have named the cause');
  await expect(button(page, 'What is left out')).toBeHidden();
  await openEvents(page);
  await expect(page.getByText('The events would give the cause away')).toBeVisible();
  await button(page, 'Settings').click();
  await expect(page.getByText('The settings would give the cause away')).toBeVisible();
  await expect(page.getByText('Throttle boots')).toHaveCount(0);
  await page.keyboard.press('w');
  await expect(page.getByText('The answer to “Why?” would give the cause away').first()).toBeVisible();
  expect(await telling()).toEqual([]);
  await button(page, 'Tell me the cause').click();
  await expect(page.getByText(outage.summary)).toBeVisible();
  await expect(page.getByText('Throttle boots').first()).toBeVisible();
  await expect(narration).not.toContainText('until you have named the cause');
  await expect.poll(telling).toContainEqual(expect.stringContaining('to refill it'));
});
