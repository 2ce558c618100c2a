/**
 * Tests which runs are stored as drafts, with a real engine, and with the browser's database and storage in memory.
 */
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { labRevision } from '../../../scenario/formats/revision';
import type { Experiment } from '../../../scenario/lab/types';
import { animate, lab, openPage, settle, installFakeBrowser } from '../../state/run/testing/page';
import type { StoredDraft } from '../../state/storage/drafts';
import { Database, fakeStorage } from './testing/database';
import { sampleText } from './testing/samples';

installFakeBrowser();

let database: Database;
let kept: Map<string, string>;
let listeners: Map<string, () => void>;

beforeEach(() => {
  database = new Database();
  kept = new Map();
  vi.doMock('idb', () => database.idb);
  vi.stubGlobal('localStorage', fakeStorage(kept));
  vi.stubGlobal('IDBKeyRange', { bound: (from: unknown, to: unknown) => [from, to] });
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener: () => undefined }));
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('location', { hash: '' });
});

afterEach(() => {
  vi.doUnmock('idb');
});

/** Opens the lab in a new tab. All tabs share the stored data. */
async function visit() {
  listeners = new Map();
  const listen = (name: string, action: () => void) => listeners.set(name, action);
  vi.stubGlobal('window', { addEventListener: listen, removeEventListener: () => undefined });
  vi.stubGlobal('document', {
    visibilityState: 'visible',
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  });
  const page = await openPage();
  const { useShare } = await import('../../state/share');
  useShare.setState({ home: { id: 'chain', lab, revision: labRevision(lab) } });
  const { whenDraftsSaved: allKept, draftOnScreen, startAutosave: keepDrafts } = await import('./keep');
  const list = await import('./kept');
  const end = keepDrafts();
  /** Waits until everything is stored. */
  const pass = async (): Promise<void> => {
    await animate(130);
    await allKept();
  };
  const crash = async (target: string): Promise<void> => {
    await page.done(page.controller.act({ action: 'crash', target, args: [] }));
  };
  const leave = listeners.get('pagehide') ?? (() => undefined);
  return { ...page, ...list, allKept, crash, draftOnScreen, end, leave, pass, useShare };
}

/** The user's work in the stored runs, the oldest first. */
function onShelf(): string[] {
  const drafts = [...database.drafts.values()].sort((a, b) => a.savedAtMs - b.savedAtMs);
  return drafts.map(done);
}

function done({ text }: StoredDraft): string {
  const { moment } = JSON.parse(text) as { moment: { inputs: { action: string; target: string }[] } };
  return moment.inputs.map(({ action, target }) => `${action} ${target}`).join(', ');
}

describe('a run', () => {
  it('gives a valid moment before its first frame has told how many events it has handled', async () => {
    const { controller, end } = await visit();
    const { momentAt } = await import('./take');
    const place = controller.resumePoint();
    const moment =
      place && momentAt({ ...place, position: { ...place.position, events: Number.MAX_SAFE_INTEGER } }, null);
    expect(moment && checkMoment(writeMoment(moment))).toMatchObject({ ok: true });
    end();
  });

  it('is kept from the first thing that is done to it, and goes on as the same draft', async () => {
    const { crash, draftOnScreen, end, pass, state } = await visit();
    await pass();
    expect(onShelf()).toEqual([]);
    expect(draftOnScreen()).toBeNull();
    await crash('back');
    await pass();
    expect(onShelf()).toEqual(['crash back']);
    await crash('front');
    await pass();
    expect(onShelf()).toEqual(['crash back, crash front']);
    const [draft] = database.drafts.values();
    expect(draft.id).toBe(draftOnScreen());
    const { moment } = JSON.parse(draft.text) as { moment: { us: number } };
    expect(state().position.us - moment.us).toBeLessThan(2_100_000);
    end();
  });

  it('stays when another one takes its place, and goes on when it is back', async () => {
    const { controller, crash, done: all, end, pass } = await visit();
    await crash('back');
    // So far no run has been stored.
    await all(controller.restart());
    await crash('front');
    await pass();
    expect(onShelf()).toEqual(['crash back', 'crash front']);
    const { undo } = await import('../../state/run/log-changes');
    await all(undo());
    await all(undo());
    await crash('front');
    await pass();
    expect(onShelf()).toEqual(['crash front', 'crash back, crash front']);
    end();
  });

  it('that another worker takes up is the same', async () => {
    const { crash, end, pass, worker } = await visit();
    await crash('back');
    await pass();
    worker().throws('boom');
    await animate(5);
    await crash('front');
    await pass();
    expect(onShelf()).toEqual(['crash back, crash front']);
    end();
  });

  it('of an experiment is kept once somebody changes it; the one put aside is kept at once', async () => {
    const { crash, done: all, end, pass } = await visit();
    const { startExperiment } = await import('../../state/run/experiments');
    const experiment: Experiment = {
      id: 'front',
      title: 'No front',
      expect: 'Nobody is served.',
      untilSec: 60,
      inputs: ['0s crash front'],
    };
    await crash('back');
    await all(startExperiment(experiment));
    await pass();
    expect(onShelf()).toEqual(['crash back']);
    await crash('back');
    await pass();
    expect(onShelf()).toEqual(['crash back', 'crash front, crash back']);
    end();
  });

  it('that is too long to be opened again is kept as it was before, and the page says so once', async () => {
    const { crash, end, notices, pass, state } = await visit();
    await crash('back');
    await pass();
    const { useLab } = await import('../../state/run/store');
    const { log } = state();
    if (!log) throw new Error('There is no run.');
    const ids = Array.from({ length: 201 }, (_, i) => `m${i}`);
    const bookmarks = ids.map((id) => ({ id, branch: 'b0', us: 1, events: 1, note: '' }));
    useLab.setState({ log: { ...log, bookmarks } });
    await pass();
    await pass();
    expect(notices()).toEqual([
      expect.stringMatching(/^The latest changes to this run are not saved\. .*200 bookmarks/),
    ]);
    expect([...database.drafts.values()].map(({ text }) => text.includes('m200'))).toEqual([false]);
    end();
  });
});

/** The result of an action that also loads files, which takes real time. */
async function loaded<T>(doing: Promise<T>): Promise<T> {
  const waiting = {};
  for (;;) {
    await settle();
    const end = await Promise.race([doing, setImmediate(waiting)]);
    if (end !== waiting) return doing;
  }
}

describe('a draft of the first release', () => {
  it('goes on as the same draft when it is opened, and is not offered beside itself', async () => {
    const id = 'load-balancing';
    const was = 'spike clients, crash s2, do s3, duplicate lb<->s3';
    kept.set(`faultline.draft.${id}`, sampleText('draft.json'));
    const {
      controller,
      crash,
      end,
      listSavedRuns: keptRuns,
      offerRestore: offerRun,
      openRun,
      pass,
      useShare,
    } = await visit();
    const { loadLab } = await import('../../../labs/index');
    const own = await loadLab(id);
    if (!own) throw new Error('There is no such lab.');
    await loaded(controller.openLab(id, own));
    useShare.setState({ home: { id, lab: own, revision: labRevision(own) } });
    const [{ draft }] = await keptRuns(id);
    if (!draft.ok) throw new Error(draft.problem);
    expect(await loaded(openRun(draft.value))).toBe(true);
    await pass();
    await offerRun(id);
    expect(useShare.getState().offer).toBeNull();
    expect(onShelf()).toEqual([was]);
    await crash('s3');
    await pass();
    expect(onShelf()).toEqual([`${was}, crash s3`]);
    end();
  });
});

describe('two tabs of a lab', () => {
  it('keep a run each', async () => {
    const first = await visit();
    await first.crash('back');
    await first.pass();
    const second = await visit();
    await second.crash('front');
    await second.pass();
    expect(onShelf()).toEqual(['crash back', 'crash front']);
    first.end();
    second.end();
  });

  it('that go on with the same run keep both', async () => {
    const first = await visit();
    await first.crash('back');
    await first.pass();
    const second = await visit();
    await open(second);
    await second.crash('front');
    await second.pass();
    expect(onShelf()).toEqual(['crash back, crash front']);
    await first.done(first.controller.act({ action: 'slow', target: 'front', args: [5] }));
    await first.pass();
    expect(onShelf().sort()).toEqual(['crash back, crash front', 'crash back, slow front']);
    first.end();
    second.end();
  });
});

/** Opens the newest stored run. */
async function open({ listSavedRuns: keptRuns, openRun }: Awaited<ReturnType<typeof visit>>): Promise<void> {
  const [run] = await keptRuns('chain');
  if (!run.draft.ok) throw new Error('No run is kept.');
  const opening = openRun(run.draft.value);
  await animate(5);
  expect(await opening).toBe(true);
}

describe('the shelf', () => {
  it('holds the last 30 runs that were changed: those that were only opened go first', async () => {
    const { controller, crash, done: all, end, pass } = await visit();
    // The user has changed only the knobs.
    await all(controller.restart({ 'back.workers': 7 }));
    await pass();
    expect(onShelf()).toEqual(['']);
    for (let i = 0; i < 32; i++) {
      await all(controller.restart({ 'back.workers': 1 + (i % 3) }));
      await crash(i === 1 ? 'front' : 'back');
      await animate(1);
    }
    await pass();
    expect(onShelf()).toEqual(Array.from({ length: 30 }, () => 'crash back'));
    end();
  });

  it('keeps a run with a bookmark, however many follow', async () => {
    const { controller, crash, done: all, end, pass } = await visit();
    await crash('front');
    await all((await import('../timeline/bookmark-actions')).addBookmark());
    for (let i = 0; i < 32; i++) {
      await all(controller.restart({ 'back.workers': 1 + (i % 3) }));
      await crash('back');
      await animate(1);
    }
    await pass();
    expect(onShelf()).toEqual(['crash front', ...Array.from({ length: 30 }, () => 'crash back')]);
    end();
  });

  it('gives up a run when it is deleted, and takes it back', async () => {
    const {
      crash,
      controller,
      deleteRun,
      done: all,
      end,
      listSavedRuns: keptRuns,
      pass,
      restoreRun,
    } = await visit();
    await crash('back');
    await all(controller.restart());
    await pass();
    const [run] = await keptRuns('chain');
    vi.spyOn(database, 'delete').mockRejectedValueOnce(new Error('The disk failed.'));
    expect(await deleteRun(run)).toBe(false);
    expect(await keptRuns('chain')).toEqual([run]);
    expect(await deleteRun(run)).toBe(true);
    expect(await keptRuns('chain')).toEqual([]);
    await restoreRun(run);
    expect(await keptRuns('chain')).toEqual([run]);
    end();
  });
});

const leftRuns = (): string[] => [...kept.keys()].filter((name) => name.startsWith('faultline.draft.'));

describe('a page that is left', () => {
  it('leaves its run in storage, and the next visit takes it to the shelf', async () => {
    const first = await visit();
    await first.crash('back');
    first.leave();
    first.leave();
    expect(onShelf()).toEqual([]);
    expect([...kept.keys()]).toEqual(['faultline.draft.chain']);
    const second = await visit();
    const [run] = await second.listSavedRuns('chain');
    expect(run.draft.ok).toBe(true);
    expect(onShelf()).toEqual(['crash back']);
    expect(kept.size).toBe(0);
    second.end();
  });

  it('leaves what is newer than on the shelf, and two tabs leave a run each', async () => {
    const first = await visit();
    await first.crash('back');
    await first.pass();
    await first.crash('front');
    first.leave();
    const second = await visit();
    await second.crash('front');
    second.leave();
    expect(leftRuns()).toHaveLength(2);
    const third = await visit();
    expect(await third.listSavedRuns('chain')).toHaveLength(2);
    expect(onShelf().sort()).toEqual(['crash back, crash front', 'crash front']);
    expect(leftRuns()).toEqual([]);
  });

  it('and comes back goes on with the same draft', async () => {
    const { crash, end, leave, pass } = await visit();
    await crash('back');
    await pass();
    leave();
    expect(leftRuns()).toHaveLength(1);
    // Another tab has moved it to the database.
    const other = await visit();
    await other.listSavedRuns('chain');
    await crash('front');
    await pass();
    expect(onShelf()).toEqual(['crash back, crash front']);
    expect(leftRuns()).toEqual([]);
    end();
  });
});

describe('a run that is kept', () => {
  it('is offered at the next visit, until it is declined', async () => {
    const first = await visit();
    await first.crash('back');
    await first.pass();
    first.end();
    for (const [offered, decline] of [
      [true, false],
      [true, true],
      [false, false],
    ]) {
      const { declineRestore: declineRun, offerRestore: offerRun, useShare } = await visit();
      await offerRun('chain');
      expect(useShare.getState().offer?.line.startsWith('Your run of ') ?? false).toBe(offered);
      if (decline) declineRun();
      await animate(1);
    }
  });

  it('is not offered while it is on screen', async () => {
    const { crash, end, offerRestore: offerRun, pass, useShare } = await visit();
    await crash('back');
    await pass();
    await offerRun('chain');
    expect(useShare.getState().offer).toBeNull();
    end();
  });

  it('in a text that makes no sense is listed as it is, unless a newer page has written it', async () => {
    kept.set('faultline.draft.chain', '{{damaged');
    kept.set('faultline.draft.chain.new', '{"$version":9}');
    const { listSavedRuns: keptRuns, offerRestore: offerRun, useShare } = await visit();
    const runs = await keptRuns('chain');
    expect(runs.map(({ text, draft }) => [text, draft.ok]).sort()).toEqual([
      ['{"$version":9}', false],
      ['{{damaged', false],
    ]);
    expect([...kept]).toEqual([['faultline.draft.chain.new', '{"$version":9}']]);
    expect([...database.drafts.values()].map(({ text }) => text)).toEqual(['{{damaged']);
    await offerRun('chain');
    expect(useShare.getState().offer).toBeNull();
  });
});

describe('a browser', () => {
  it('without a database keeps runs in its storage', async () => {
    database.openError = new Error('Internal error.');
    const first = await visit();
    await first.crash('back');
    await first.pass();
    await first.done(first.controller.restart());
    await first.crash('front');
    await first.pass();
    expect(first.notices()).toEqual([]);
    first.end();
    const second = await visit();
    expect((await second.listSavedRuns('chain')).map(done).sort()).toEqual(['crash back', 'crash front']);
  });

  it('that keeps nothing runs all the same, and whoever changes a run is told once', async () => {
    database.openError = new Error('Access is denied.');
    vi.stubGlobal('localStorage', undefined);
    const { controller, crash, done: all, end, notices, pass, state } = await visit();
    await pass();
    expect(notices()).toEqual([]);
    await crash('back');
    await pass();
    await all(controller.restart());
    await crash('front');
    await pass();
    expect(notices().filter((text) => text.includes('to store data'))).toHaveLength(1);
    expect(state().life).toBe('running');
    end();
  });
});
