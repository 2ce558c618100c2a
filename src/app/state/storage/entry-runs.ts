/**
 * Stores the run of each history entry in `sessionStorage`, which lasts as long as the tab's history. The entry holds
 * only an id: by the time the page learns of Back, it can no longer write to the entry that was left.
 */
import { fieldsOf } from './storage';

const PREFIX = 'entry-run.';

/** Texts that could not be stored. They serve Back and Forward until the page is reloaded. */
const unstored = new Map<string, string>();

/** The id of the current entry's run; null for a newly opened address. Ids sort by age. */
export function entryRunId(): string | null {
  const { run } = fieldsOf(history.state);
  return typeof run === 'string' ? run : null;
}

export function readEntryText(id: string): string | null {
  try {
    return unstored.get(id) ?? sessionStorage.getItem(PREFIX + id);
  } catch {
    return null;
  }
}

/** If the storage is full, the runs of the oldest entries make room. */
export function writeEntryText(id: string, text: string): void {
  unstored.set(id, text);
  try {
    // An outdated run must not pass for the one that could not be stored.
    sessionStorage.removeItem(PREFIX + id);
    const keys = Array.from({ length: sessionStorage.length }, (_, i) => sessionStorage.key(i) ?? '');
    const oldestFirst = keys.filter((key) => key.startsWith(PREFIX)).sort();
    while (!tryWrite(PREFIX + id, text)) {
      const oldest = oldestFirst.shift();
      if (oldest === undefined) return;
      sessionStorage.removeItem(oldest);
    }
    unstored.delete(id);
  } catch {
    // The storage is blocked. The user is told if the run is missing on return.
  }
}

function tryWrite(key: string, text: string): boolean {
  try {
    sessionStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
