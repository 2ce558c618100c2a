/** Nothing is called deleted, saved or absent because the browser refuses to read or to delete. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { emptyScenario } from '../../../scenario/system/types';
import { DRAFT_FORMAT } from '../../state/storage/drafts';
import { Database, fakeStorage } from '../share/testing/database';
import { sampleText } from '../share/testing/samples';

const RUN = {
  id: 'one',
  lab: 'chain',
  version: DRAFT_FORMAT.version,
  savedAtMs: 1,
  text: sampleText('draft.json'),
};

let database: Database;
let stored: Map<string, string>;
let storage: Storage;

beforeEach(() => {
  [database, stored] = [new Database(), new Map<string, string>()];
  storage = fakeStorage(stored);
  vi.resetModules();
  vi.doMock('idb', () => database.idb);
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('IDBKeyRange', { bound: (from: unknown, to: unknown) => [from, to] });
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener: () => undefined }));
  vi.stubGlobal('location', { hash: '#/' });
  vi.stubGlobal('history', { state: null, replaceState: () => undefined });
  vi.stubGlobal('window', new EventTarget());
});

afterEach(() => {
  vi.doUnmock('idb');
  vi.unstubAllGlobals();
});

function refuse(): never {
  throw new DOMException('The disk failed.', 'UnknownError');
}

const REFUSALS = {
  'reading the storage': () => {
    vi.spyOn(storage, 'getItem').mockImplementation(refuse);
    vi.spyOn(storage, 'key').mockImplementation(refuse);
  },
  'removing from the storage': () => vi.spyOn(storage, 'removeItem').mockImplementation(refuse),
  'reading the database': () => {
    vi.spyOn(database, 'getAllFromIndex').mockImplementation(refuse);
    vi.spyOn(database, 'getAll').mockImplementation(refuse);
  },
  'deleting from the database': () => vi.spyOn(database, 'delete').mockImplementation(refuse),
};
type Refusal = keyof typeof REFUSALS;
const COMBINATIONS = (Object.keys(REFUSALS) as Refusal[]).reduce<Refusal[][]>(
  (sets, refusal) => sets.flatMap((set) => [set, [...set, refusal]]),
  [[]],
);

async function lastNotice(): Promise<string | undefined> {
  return (await import('../../state/run/store')).useLab.getState().notices.at(-1)?.text;
}

/** Each stores something, and returns a function that deletes it and tells whether the page calls it deleted. */
const WORK: Record<string, () => Promise<() => boolean | Promise<boolean>>> = {
  'a run in the database': async () => {
    const { deleteRun } = await import('../share/kept');
    database.drafts.set(RUN.id, RUN);
    return () => deleteRun(RUN);
  },
  'a run in the storage': async () => {
    const { deleteRun } = await import('../share/kept');
    (await import('../share/left')).writeLocalDraft(RUN);
    return () => deleteRun(RUN);
  },
  'a system': async () => {
    const { removeSystem, saveSystem } = await import('../../state/storage/systems');
    const system = saveSystem({ id: 'shop', scenario: emptyScenario() });
    return () => removeSystem(system);
  },
  'a talk': async () => {
    const { allTalks, deleteTalk, startTalk } = await import('../talk/store');
    startTalk();
    const [{ id }] = allTalks();
    return () => deleteTalk(id) !== null;
  },
  'the progress': async () => {
    const { resetProgress } = await import('../progress/file');
    const { MARKS_PREFIX } = await import('../progress/answers');
    stored.set(`${MARKS_PREFIX}raft`, '{}');
    return async () => {
      resetProgress();
      return (await lastNotice()) === 'Your progress is deleted.';
    };
  },
};

const workCount = (): number =>
  database.drafts.size + [...stored.keys()].filter((name) => name.split('.').length > 2).length;

describe.each(Object.entries(WORK))('%s', (_, store) => {
  it.each(COMBINATIONS.map((refusals) => ({ refusals })))(
    'is called deleted only if it is gone, when the browser refuses $refusals',
    async ({ refusals }) => {
      const remove = await store();
      expect(workCount()).toBe(1);
      for (const refusal of refusals) REFUSALS[refusal]();
      const isCalledDeleted = await remove();
      expect(isCalledDeleted && workCount() > 0).toBe(false);
      expect(isCalledDeleted || refusals.length > 0).toBe(true);
    },
  );
});

it.each(['a run in the storage', 'a system', 'a talk'])(
  '%s that the browser has never accepted can be deleted',
  async (name) => {
    vi.stubGlobal('localStorage', undefined);
    database.openError = new DOMException('', 'SecurityError');
    const remove = await WORK[name]();
    expect(await remove()).toBe(true);
  },
);

it.each(['reading the storage', 'reading the database'] as const)(
  'a browser that refuses %s is not said to have no work',
  async (refusal) => {
    const { HAS_RUNS_KEY } = await import('../../state/storage/has-work');
    stored.set(HAS_RUNS_KEY, '1');
    REFUSALS[refusal]();
    expect(await (await import('../share/kept')).readSavedRuns('chain')).toEqual({
      runs: [],
      isComplete: false,
    });
    await (await import('./save')).saveBackup();
    expect(await lastNotice()).toMatch(/^Nothing was saved\. The browser’s \w+ could not be read/);
  },
);

it('the front page looks for runs again after the database has refused reading', async () => {
  const { hasStoredWork, setHasRuns } = await import('../../state/storage/has-work');
  setHasRuns(true);
  REFUSALS['reading the database']();
  expect(await (await import('./own-work')).listOwnWork()).toEqual([]);
  expect(hasStoredWork()).toBe(true);
});
