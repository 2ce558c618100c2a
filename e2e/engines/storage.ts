/** Journeys through the browser's storage. They run in all three engines. */
import { expect } from '@playwright/test';
import { ownGuidePath } from '../../src/app/features/guide/link';
import { lab } from '../../src/labs/load-balancing/lab';
import { guide as outage } from '../../src/labs/outages/github-2018/guide';
import { checkGuide } from '../../src/scenario/formats/guides/guide-file';
import { ENGINE_REVISION, labRevision } from '../../src/scenario/formats/revision';
import type { Tab } from './tab';

async function assignmentAddress(): Promise<string> {
  const aims = [{ says: 'requests failed', metric: '*', stat: 'failed', atMost: 0 }];
  const guide = checkGuide({
    faultline: 'guide',
    version: 1,
    lab: 'load-balancing',
    engine: ENGINE_REVISION,
    revision: labRevision(lab),
    title: 'Homework',
    stops: [
      { atSec: 5, caption: 'All is well.', task: { says: 'Slow s3', does: 'slow s3 3' } },
      {
        atSec: 20,
        caption: 'Requests fail.',
        goal: { says: 'Lose none.', fromSec: 5, aims, knobs: ['lb.strategy'] },
      },
    ],
  });
  if (!guide.ok) throw new Error(guide.problem);
  return `/#${(await ownGuidePath(guide.value)) ?? ''}`;
}

/** The first press plays on, and the second jumps to the slide. */
async function nextSlide(tab: Tab, position: string): Promise<void> {
  await tab.press('PageDown', 2);
  await tab.shows(position);
}

async function attempt(tab: Tab, policy: string, verdict: string): Promise<void> {
  await tab.shows('1 of 2');
  await nextSlide(tab, '2 of 2');
  await tab.click('Change settings');
  await tab.click(/^round robin$/);
  await tab.click(new RegExp(`^${policy}$`));
  await tab.click('Try it');
  await tab.shows(verdict);
}

async function hasResult(tab: Tab, score: string | RegExp): Promise<void> {
  await tab.click('Your result');
  await tab.shows(score);
}

/** Saves all work, and empties the browser. These drivers cannot download, so the file is read where it is made. */
async function moveOut(tab: Tab): Promise<string> {
  await tab.open('/#/challenges');
  await tab.driver.evaluate(() => {
    HTMLAnchorElement.prototype.click = () => undefined;
    URL.createObjectURL = (blob) => {
      if (blob instanceof Blob) void blob.text().then((text) => (document.body.dataset.saved = text));
      return '';
    };
  }, null);
  await tab.click('Save all work');
  const saved = (): Promise<string> => tab.driver.evaluate(() => document.body.dataset.saved ?? '', null);
  await expect.poll(saved).not.toBe('');
  await tab.driver.evaluate(() => {
    localStorage.clear();
  }, null);
  return saved();
}

export const STORAGE_JOURNEYS: Record<string, (tab: Tab) => Promise<void>> = {
  'a backup brings the met goal into a started assignment, in spite of a damaged entry': async (tab) => {
    const address = await assignmentAddress();
    await tab.open(address);
    await attempt(tab, 'least connections', 'Goal met');
    const backup = await moveOut(tab);
    await tab.open(address);
    await attempt(tab, 'random', 'Goal missed');
    await tab.drop(backup.replace('"stored": {', '"stored": { "faultline.system.1": { "scenario": 5 },'));
    await tab.shows(/Restored .*your progress[^]*Skipped as damaged or unknown: “faultline.system.1”/);
    await tab.open(address);
    await tab.shows('You go on where you were');
    await hasResult(tab, '1 of 1 goal met');
  },

  'a goal that a second tab has met stays met @slow': async (tab) => {
    const address = await assignmentAddress();
    await tab.open(address);
    await tab.shows('1 of 2');
    const second = await tab.openSecond(address);
    await attempt(second, 'least connections', 'Goal met');
    await second.driver.close();
    await nextSlide(tab, '2 of 2');
    await tab.reload();
    await hasResult(tab, '1 of 1 goal met');
  },

  'a backup brings the tried responses into an open outage @slow': async (tab) => {
    const cure = outage.stops.flatMap(({ onCall }) => onCall?.acts ?? []).find(({ ends }) => ends);
    await tab.open('/#/outages/github-2018');
    await tab.shows('1 of 5');
    for (const slide of [2, 3, 4]) await nextSlide(tab, `${slide} of 5`);
    await tab.click('Tell me the cause');
    await tab.click(cure?.title ?? '');
    await tab.shows('the outage is over');
    const backup = await moveOut(tab);
    await tab.open('/#/outages/github-2018');
    await tab.click('Isolate the East');
    await tab.drop(backup);
    await tab.shows(/Restored .*your progress/);
    for (const slide of [2, 3, 4, 5]) await nextSlide(tab, `${slide} of 5`);
    await hasResult(tab, '1 of 1 outage ended');
  },

  'a run with a bookmark outlasts thirty newer ones @slow': async (tab) => {
    const run = (seed: number, bookmarks: object[]) => ({
      savedAtMs: seed,
      changed: true,
      moment: {
        ...{
          version: 1,
          lab: 'load-balancing',
          engine: ENGINE_REVISION,
          revision: labRevision(lab),
          knobs: {},
          seed,
        },
        ...{
          inputs: [],
          current: 'b0',
          us: 0,
          events: 0,
          selection: null,
          views: [],
          speed: 1,
          hash: null,
          bookmarks,
        },
        branches: [{ id: 'b0', title: 'main', parentId: null, forkAtUs: 0, headUs: 0, inputs: [] }],
      },
    });
    const runs = [
      run(1001, [{ id: 'm1', branch: 'b0', us: 0, events: 0, note: 'Keep me' }]),
      ...Array.from({ length: 31 }, (_, i) => run(1002 + i, [])),
    ];
    await tab.open('/#/load-balancing');
    await tab.isAlive();
    await tab.drop(JSON.stringify({ faultline: 'backup', version: 3, runs }));
    await tab.shows('Restored 32 recent runs');
    await tab.click('Spike');
    await tab.isAlive();
    await tab.driver.evaluate(() => (location.hash = '#/'), null);
    await tab.shows('Your work');
    const saved = JSON.parse(await moveOut(tab)) as { runs: typeof runs };
    const seeds = saved.runs.map(({ moment }) => moment.seed);
    expect(seeds).toContain(1001);
    expect(seeds).not.toContain(1002);
  },
};
