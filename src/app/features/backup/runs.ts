/**
 * Collects and deduplicates the saved runs of a backup. The browser stores runs in its database, and the latest ones
 * also in `localStorage`.
 */
import { checkMoment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { randomId, toStoredDraft, workFingerprint, type StoredDraft } from '../../state/storage/drafts';
import { parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { allLocalDrafts } from '../share/left';
import type { BackupRun } from './file';

/** The readable runs, newest first and keyed by lab and fingerprint, and the number of unreadable ones. */
export function storedRuns(databaseRuns: readonly StoredDraft[]): {
  runs: Map<string, BackupRun>;
  unreadable: number;
} {
  const localRuns = allLocalDrafts().map(({ lab, text }) => parseStoredDraft(text, lab, 0).kept);
  const runs = new Map<string, BackupRun>();
  let unreadable = 0;
  for (const stored of [...databaseRuns, ...localRuns].sort((a, b) => b.savedAtMs - a.savedAtMs)) {
    const draft = readDraft(stored);
    const key = draft.ok ? stored.lab + workFingerprint(draft.value.moment) : '';
    if (!draft.ok) unreadable++;
    else {
      const moment = { ...writeMoment(draft.value.moment) };
      const newest = runs.get(key) ?? { savedAtMs: stored.savedAtMs, changed: false, moment };
      runs.set(key, { ...newest, changed: newest.changed || stored.changed !== 0 });
    }
  }
  return { runs, unreadable };
}

/** The runs of a backup that the browser lacks. Each gets a new id, so it replaces none. */
export function newRuns(theirs: readonly BackupRun[], databaseRuns: readonly StoredDraft[]): StoredDraft[] {
  const knownKeys = new Set(storedRuns(databaseRuns).runs.keys());
  return theirs.flatMap(({ moment, changed, savedAtMs }) => {
    const parsed = checkMoment(moment);
    const key = parsed.ok ? parsed.value.lab + workFingerprint(parsed.value) : '';
    if (!parsed.ok || knownKeys.has(key)) return [];
    knownKeys.add(key);
    return toStoredDraft(writeMoment(parsed.value), { id: randomId(), changed }, savedAtMs, []);
  });
}
