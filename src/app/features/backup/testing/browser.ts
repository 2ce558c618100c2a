/** A browser in memory, with what saving and restoring need. Each test of the calling file gets an empty one. */
import { afterEach, beforeEach, vi } from 'vitest';
import { read as readAsWorker } from '../../../../worker/reading';
import { Database, fakeStorage } from '../../share/testing/database';

interface FakeBrowser {
  database: Database;
  /** The content of `localStorage`. */
  kept: Map<string, string>;
  /** The files that the page has saved. */
  saved: Blob[];
  /** The number of writes until the storage is full, which refuses one write. */
  room: number;
  wipe: () => void;
}

function stubGlobals(browser: FakeBrowser): void {
  const storage = fakeStorage(browser.kept);
  storage.setItem = (name, text) => {
    if (browser.room-- === 0) throw new DOMException('', 'QuotaExceededError');
    browser.kept.set(name, text);
  };
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('IDBKeyRange', { bound: (from: unknown, to: unknown) => [from, to] });
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener: () => undefined }));
  vi.stubGlobal('location', { hash: '#/' });
  vi.stubGlobal('StorageEvent', function (type: string, fields: object) {
    return Object.assign(new Event(type), fields);
  });
  vi.stubGlobal('history', { state: null, replaceState: () => undefined });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', { createElement: () => ({ click: () => undefined }) });
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => String(browser.saved.push(blob as Blob)));
}

export function fakeBrowser(): FakeBrowser {
  const database = new Database();
  const kept = new Map<string, string>();
  const wipe = (): void => {
    kept.clear();
    database.drafts.clear();
  };
  const browser: FakeBrowser = { database, kept, saved: [], room: Infinity, wipe };
  beforeEach(() => {
    wipe();
    Object.assign(browser, { saved: [], room: Infinity });
    database.openError = null;
    vi.resetModules();
    vi.doMock('idb', () => database.idb);
    vi.doMock('../../open-system/file-reader', () => ({
      withFileReader: (readAll: (read: (name: string, bytes: Uint8Array) => unknown) => unknown) =>
        readAll((name, bytes) => readAsWorker({ name, bytes })),
    }));
    stubGlobals(browser);
  });
  afterEach(() => {
    vi.doUnmock('idb');
    vi.doUnmock('../../open-system/file-reader');
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
    vi.resetModules();
  });
  return browser;
}
