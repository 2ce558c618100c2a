/**
 * Collects and deduplicates the saved runs of a backup. The browser stores runs in its database, and the latest ones
 * also in `localStorage`.
 */
import { checkMoment } from '../../../scenario/moment';
import { writeMoment } from '../../../scenario/write-moment';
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
  for (const kept of [...databaseRuns, ...localRuns].sort((a, b) => b.savedAtMs - a.savedAtMs)) {
    const draft = readDraft(kept);
    const key = draft.ok ? kept.lab + workFingerprint(draft.value.moment) : '';
    if (!draft.ok) unreadable++;
    else if (!runs.has(key)) {
      const moment = { ...writeMoment(draft.value.moment) };
      runs.set(key, { savedAtMs: kept.savedAtMs, changed: kept.changed !== 0, moment });
    }
  }
  return { runs, unreadable };
}

/** The runs of a backup that the browser lacks. Each gets a new id, so it replaces none. */
export function newRuns(theirs: readonly BackupRun[], databaseRuns: readonly StoredDraft[]): StoredDraft[] {
  const known = new Set(storedRuns(databaseRuns).runs.keys());
  return theirs.flatMap(({ moment, changed, savedAtMs }) => {
    const read = checkMoment(moment);
    const key = read.ok ? read.value.lab + workFingerprint(read.value) : '';
    if (!read.ok || known.has(key)) return [];
    known.add(key);
    return toStoredDraft(writeMoment(read.value), { id: randomId(), changed }, savedAtMs, []);
  });
}
