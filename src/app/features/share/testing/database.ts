/** In-memory fakes of IndexedDB and `localStorage`, with only the functions that drafts need. */
import type { StoredDraft } from '../../../state/storage/drafts';

type Range = readonly [from: readonly unknown[], to: readonly unknown[]];

export class Database {
  readonly drafts = new Map<string, StoredDraft>();
  /** If set, opening the database fails with this error. */
  openError: Error | null = null;

  /** Replaces the exports of the package `idb`. */
  readonly idb = {
    openDB: (): Promise<Database> =>
      this.openError ? Promise.reject(this.openError) : Promise.resolve(this),
  };

  get store() {
    return {
      get: (id: string) => Promise.resolve(structuredClone(this.drafts.get(id))),
      put: (kept: StoredDraft) => Promise.resolve(void this.drafts.set(kept.id, structuredClone(kept))),
      delete: (id: string) => this.delete('drafts', id),
      index: () => ({ getAllKeys: (range: Range) => Promise.resolve(this.byAge(range)) }),
    };
  }

  /** The ids of the drafts of a version and a lab, in the order of the index `age`. */
  private byAge([[version, lab]]: Range): string[] {
    const own = [...this.drafts.values()].filter((one) => one.version === version && one.lab === lab);
    const rank = ({ changed = 0, savedAtMs }: StoredDraft): number => changed * 1e15 + savedAtMs;
    return own.sort((a, b) => rank(a) - rank(b)).map(({ id }) => id);
  }

  transaction(): { store: Database['store']; done: Promise<void> } {
    return { store: this.store, done: Promise.resolve() };
  }

  getAll(): Promise<StoredDraft[]> {
    return Promise.resolve([...this.drafts.values()]);
  }

  getAllFromIndex(_store: string, _index: string, lab: string): Promise<StoredDraft[]> {
    return Promise.resolve([...this.drafts.values()].filter((one) => one.lab === lab));
  }

  delete(_store: string, id: string): Promise<void> {
    this.drafts.delete(id);
    return Promise.resolve();
  }
}

/** A fake `localStorage` backed by a map. */
export function fakeStorage(kept: Map<string, string>): Storage {
  return {
    get length() {
      return kept.size;
    },
    key: (index) => [...kept.keys()][index] ?? null,
    getItem: (name) => kept.get(name) ?? null,
    setItem: (name, text) => void kept.set(name, text),
    removeItem: (name) => void kept.delete(name),
    clear: () => {
      kept.clear();
    },
  };
}
