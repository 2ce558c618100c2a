/** Saves and restores the work that the page's own functions have stored, with storage and database in memory. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { checkTalk } from '../../../scenario/formats/talks/talk-file';
import { CHALLENGES } from '../../../challenges/shared/list/index';
import { writeResult } from '../../../scenario/formats/results/guide-result';
import { checkMoment, type Moment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import type { Scenario } from '../../../scenario/system/types';
import { sampleText } from '../share/testing/samples';
import { fakeBrowser } from './testing/browser';

function valueOf<T>(read: { ok: true; value: T } | { ok: false; problem: string }): T {
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

const scenario = valueOf(checkScenario(JSON.parse(sampleText('own.scenario.json'))));
const moment = valueOf(
  checkMoment({ ...(JSON.parse(sampleText('draft.json')) as { moment: object }).moment }),
);
const [challenge] = CHALLENGES as [(typeof CHALLENGES)[number]];
const BLANK = { language: 'js', source: '' } as const;
const drawing = (seed: number): Scenario => ({ ...scenario, seed });
const run = (seed: number): Moment => ({ ...moment, seed });

const browser = fakeBrowser();
const { database, kept, wipe } = browser;

const all = () => structuredClone({ kept, drafts: database.drafts });

async function visit() {
  const page = {
    ...(await import('../../state/storage/systems')),
    ...(await import('../../pages/challenges/kept')),
    ...(await import('../../pages/exercise/drafts')),
    ...(await import('../guide/draft')),
    ...(await import('../progress/answers')),
    ...(await import('../progress/store')),
    ...(await import('../../diagram/canvas/stored-positions')),
    ...(await import('../share/shelf')),
    ...(await import('../../state/storage/drafts')),
    ...(await import('../../state/storage/read-draft')),
    ...(await import('../share/left')),
    ...(await import('../../state/storage/storage')),
    ...(await import('../../state/run/store')),
    ...(await import('../resilience/latency-limit')),
    ...(await import('./save')),
    ...(await import('./restore')),
  };
  const said = (): string => page.useLab.getState().notices.at(-1)?.text ?? '';
  /** Some work of each kind. All of it differs with the number. */
  const work = async (n: number): Promise<void> => {
    page.saveSystem({ id: 'shop', scenario: drawing(n) });
    page.saveChallengeProgress(challenge, { design: drawing(10 + n), hints: n, best: 100 * n });
    page.saveCode('echo', { language: 'ts', source: `// draft ${n}` }, BLANK);
    page.saveReplacedCode('echo', { language: 'js', source: `// replaced ${n}` });
    page.saveFailure('echo', { seed: n, inputs: [] });
    page.editDraft(null).save({ title: `Guide ${n}`, choices: { 5: { caption: 'Look' } } }, moment);
    const result = writeResult({
      mark: 'ab12',
      name: '',
      atSec: 0,
      answers: n === 1 ? '1n2y0n' : '2n0n0n',
      tries: {},
    });
    page.saveFields('faultline.guides', page.PROGRESS_FORMAT, {
      name: `Ada ${n}`,
      walks: [{ mark: 'ab12', stop: n, result }],
    });
    page.savePositions('raft', { n1: { x: n, y: 0 }, [`m${n}`]: { x: 0, y: 0 } });
    page.saveSlo(`lab${n}`, { successPercent: 99, latencyMs: 100 * n });
    page.markCompleted([`lab${n}`]);
    page.saveAnswers('raft', new Map([['Why?', `Answer ${n}`]]));
    page.saveMarks('raft', new Map([['Why?', { is: 'knew', atMs: n }]]));
    await page.putDraft(page.toStoredDraft(writeMoment(run(n)), { id: 'run', changed: true }, n, []), []);
    page.writeLocalDraft(page.toStoredDraft(writeMoment(run(10 + n)), { id: 'left', changed: true }, n, []));
  };
  const save = async (): Promise<string> => {
    await page.saveBackup();
    return (await browser.saved.at(-1)?.text()) ?? '';
  };
  const restore = async (content: BlobPart): Promise<string> => {
    await page.restoreBackup(new File([content], 'b.json'));
    return said();
  };
  /** A backup from another browser. */
  const fileOf = async (n: number): Promise<string> => {
    await work(n);
    const file = await save();
    wipe();
    return file;
  };
  return { ...page, said, work, save, restore, fileOf };
}

const THINGS = '1 system, 1 challenge, 1 exercise, 1 guide draft, 2 recent runs, 1 layout and your progress';
const timeless = (file: string): object => ({ ...(JSON.parse(file) as object), savedAtMs: 0, version: 0 });
const entries = (): Map<string, unknown> =>
  new Map(
    [...kept]
      .filter(([name]) => !/^faultline\.(draft\.|has-runs)/.test(name))
      .map(([name, text]) => [name, JSON.parse(text)]),
  );

/** A backup with its runs, systems and talks as their readers give them. */
function migrated(file: string): unknown {
  const readers = { moment: checkMoment, scenario: checkScenario, talk: checkTalk };
  return JSON.parse(JSON.stringify(timeless(file)), (name, value: unknown) => {
    const read = name in readers ? readers[name as keyof typeof readers](value) : null;
    return read?.ok ? read.value : value;
  });
}

describe('a backup', () => {
  it('of version 2, as it was released, is restored whole', async () => {
    const [page, file] = [await visit(), sampleText('faultline.backup.json')];
    expect(await page.restore(file)).toMatch(/^Restored 1 system, 1 talk.* 2 recent runs/);
    expect(migrated(await page.save())).toEqual(migrated(file));
  });

  it('of release 1.2.0 keeps the numbers of Compare', async () => {
    const page = await visit();
    expect(await page.restore(sampleText('numbers.backup.json'))).toMatch(/^Restored 1 recent run/);
    expect(JSON.parse(await page.save())).toMatchObject({ runs: [{ moment: { numbers: { stall: 3000 } } }] });
  });

  it('brings all work into an empty browser, and a second time changes nothing', async () => {
    const page = await visit();
    await page.work(1);
    const [before, file] = [entries(), await page.save()];
    expect(page.said()).toMatch(
      new RegExp(`^Saved ${THINGS} in faultline-[\\d-]{10}.backup.json. Drop that file`),
    );
    wipe();
    expect(await page.restore(file)).toBe(`Restored ${THINGS}.`);
    expect(entries()).toEqual(before);
    expect(timeless(await page.save())).toEqual(timeless(file));
    const once = all();
    expect(await page.restore(file)).toBe('This browser already has all that is in b.json.');
    expect(all()).toEqual(once);
  });

  it('says so when the database cannot be read', async () => {
    database.openError = new DOMException('', 'UnknownError');
    const page = await visit();
    await page.save();
    expect(page.said()).toMatch(/^Nothing was saved\. The browser’s database could not be read/);
    page.saveSystem({ id: 'shop', scenario });
    await page.save();
    expect(page.said()).toMatch(/^Saved 1 system in .* so recent runs may be missing/);
    expect(page.useLab.getState().notices.at(-1)?.tone).toBe('warn');
  });

  it.each([
    [1, 2],
    [2, 1],
  ])('of work %i loses neither version in a browser with work %i', async (theirs, ours) => {
    const page = await visit();
    const file = await page.fileOf(theirs);
    await page.work(ours);
    expect(await page.restore(file)).toMatch(/your own version of \d items stays/);
    expect(page.loadSystem('shop')?.scenario).toEqual(drawing(ours));
    const copies = page.savedSystems().filter((one) => one.scenario.title.includes('backup'));
    expect(new Set(copies.map((one) => one.scenario.seed))).toEqual(new Set([theirs, 10 + theirs]));
    expect(page.loadChallengeProgress(challenge)).toEqual({
      design: drawing(10 + ours),
      hints: 2,
      best: 100,
    });
    expect(page.loadCode('echo')?.source).toBe(`// draft ${ours}`);
    expect(page.loadCode('echo', 'replaced')?.source).toBe(`// replaced ${ours}`);
    expect(
      page
        .loadOtherVersions('echo')
        .map(({ program }) => program.source)
        .sort(),
    ).toEqual([`// draft ${theirs}`, `// replaced ${theirs}`]);
    expect(page.loadFailures('echo').map(({ seed }) => seed)).toEqual([ours, theirs]);
    expect(page.loadPositions('raft')).toMatchObject({ n1: { x: ours }, m1: {}, m2: {} });
    expect(page.doneLabs()).toEqual([`lab${ours}`, `lab${theirs}`]);
    expect(page.answersOf('raft').get('Why?')).toMatch(new RegExp(`^Answer ${ours}.*Answer ${theirs}$`, 's'));
    expect(page.marksOf('raft').get('Why?')?.atMs).toBe(2);
    expect(entries().get('faultline.guides')).toMatchObject({
      name: `Ada ${ours}`,
      walks: [{ stop: ours }, { stop: theirs }],
    });
    expect([1, 2].map((n) => page.savedSlo(`lab${n}`)?.latencyMs)).toEqual([100, 200]);
    expect(database.drafts.size).toBe(3);
    const guides = () => [
      page.loadGuideDraft(moment.lab)?.title,
      ...page.otherDrafts(moment.lab).map(({ draft }) => draft.title),
    ];
    expect(guides()).toEqual([`Guide ${ours}`, `Guide ${theirs}`]);
    page.swapDraft(moment.lab, page.otherDrafts(moment.lab)[0]?.name ?? '');
    expect(guides()).toEqual([`Guide ${theirs}`, `Guide ${ours}`]);

    const once = all();
    await page.restore(file);
    await page.restore(await page.save());
    expect(all()).toEqual(once);
    const both = await page.save();
    wipe();
    await page.restore(both);
    expect(timeless(await page.save())).toEqual(timeless(both));
  });

  it('reaches an open challenge, so that its next change does not write over it', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    const take = vi.fn();
    page.watchChallengeProgress(challenge, 'design', take);
    await page.restore(file);
    expect(take).toHaveBeenCalledExactlyOnceWith({ design: drawing(11), hints: 1, best: 100 });
  });

  it('changes nothing, at whichever write the storage is full', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    await page.work(2);
    const before = all();
    let writes = 0;
    for (browser.room = 0; /has no room/.test(await page.restore(file)); browser.room = ++writes)
      expect(all()).toEqual(before);
    expect(writes).toBeGreaterThan(8);
    expect(page.said()).toMatch(/^Restored/);
  });

  it('has the work that a full storage has refused, and names what it cannot read', async () => {
    const page = await visit();
    await page.save();
    expect([browser.saved, page.said()]).toEqual([[], 'This browser has no work to save yet.']);
    browser.room = 0;
    page.saveCode('echo', { language: 'js', source: 'not stored' }, BLANK);
    kept.set('faultline.system.bad', '{"scenario":5,"$version":1}');
    const file = await page.save();
    expect(file).toContain('not stored');
    expect(page.said()).toMatch(/Left out as unreadable: “faultline.system.bad”\.$/);
    expect(await page.restore(file)).not.toMatch(/not opened/);
  });

  it('leaves the entries of a newer page as they are', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    await page.work(2);
    const newer = [...entries().keys()].map((name) => [name, '{"$version":2}'] as const);
    for (const [name, text] of newer) kept.set(name, text);
    await page.restore(file);
    expect([...kept]).toEqual(expect.arrayContaining(newer));
  });

  it('brings the runs also into a browser without a database', async () => {
    const file = await (await visit()).fileOf(1);
    vi.resetModules();
    database.openError = new Error('blocked');
    const page = await visit();
    await page.restore(file);
    await page.restore(file);
    expect(page.localDrafts(moment.lab)).toHaveLength(2);
  });

  it('leaves out a system that a scenario file could not hold, and names the value', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    const backup = JSON.parse(file) as { stored: Record<string, { scenario: Scenario }> };
    const [, system] =
      Object.entries(backup.stored).find(([name]) => name.startsWith('faultline.system.')) ?? [];
    Object.assign(system?.scenario.nodes[0].params ?? {}, { writeRatio: 'n/a' });
    expect(await page.restore(JSON.stringify(backup))).toMatch(
      /^Restored 1 challenge.*\n.* was not restored: .*writeRatio must be a number.*"n\/a"/,
    );
    expect(page.savedSystems()).toEqual([]);
  });

  it.each([
    ['"source": "// draft 1"', '"source": 1', '“faultline.code.echo.draft”'],
    ['"faultline.guides"', '"faultline.prefs"', '“faultline.prefs”'],
    ['"faultline.guides"', '"__proto__"', '“__proto__”'],
    ['"a": "1n2y0n"', '"a": 1', '“faultline.guides.walks.0”'],
    ['"choices": {', '"choices": { "1": 1,', 'the guide draft “Guide 1”'],
    [/"seed": 11(?![^]*"seed": 11)/, '"seed": "x"', 'run 2'],
    ['"knew"', '"know"', '“progress.marks.raft.Why?”'],
    ['"lab1"\n', '7\n', '“progress.done.0”'],
    ['"runs": [\n    {', '"more": 1, "runs": [{', '“more”'],
  ])('with damage %# names that part, and restores the rest', async (from, to, name) => {
    const page = await visit();
    const notice = await page.restore((await page.fileOf(1)).replace(from, to));
    expect(notice.replace(/ \(line \d+, column \d+\)/, ' (place)')).toContain(`unknown: ${name} (place). `);
    expect(page.loadSystem('shop')?.scenario).toEqual(drawing(1));
    expect(page.answersOf('raft').get('Why?')).toBe('Answer 1');
    expect(database.drafts.size).toBeGreaterThan(0);
  });

  it('loses at most one entry, and names it, whichever value is damaged', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    const partsOf = (text: string): string[] => {
      const { stored, runs, progress } = JSON.parse(text) as Record<string, object>;
      return [stored, runs, progress].flatMap(Object.values).map((part) => JSON.stringify(part));
    };
    const values = [...file.matchAll(/(?<=^ {4}.*": )("[^"\n]*"|[\d.]+|true|false)(?=,?$)/gm)];
    const damage = fc.constantFrom('null', '[]', '{"a":1}', '-1e999', '"?"', 'true');
    const property = fc.property(fc.constantFrom(...values), damage, async ({ index, 0: value }, junk) => {
      wipe();
      const notice = await page.restore(file.slice(0, index) + junk + file.slice(index + value.length));
      const restored = partsOf(await page.save());
      expect(partsOf(file).filter((part) => !restored.includes(part)).length).toBeLessThanOrEqual(1);
      if (restored.length < partsOf(file).length) expect(notice).toMatch(/Skipped|was not restored/);
    });
    await fc.assert(property, { seed: 130, numRuns: 40 });
  });

  it('that is bad gets one sentence and changes nothing', async () => {
    const page = await visit();
    const file = await page.fileOf(1);
    await page.work(2);
    const before = all();
    const refuses = async (content: BlobPart, sentence: RegExp): Promise<void> => {
      expect(await page.restore(content)).toMatch(sentence);
      expect(page.said()).toMatch(/^b\.json was not opened: (?!.*\. )/);
      expect(all()).toEqual(before);
    };
    await refuses(file.replace('"version": 3', '"version": 4, "more": 1'), /a newer version/);
    await refuses(new Uint8Array(50_000_001), /larger than 50 MB/);
    await fc.assert(
      fc.property(fc.nat(file.length - 3), (end) => refuses(file.slice(0, end), /not JSON|is empty/)),
    );
  });
});
