/** The storage format of drafts: runs that are saved automatically in this browser. Pure. */
import { revisionName } from '../../../labs/index';
import type { Moment, WrittenMoment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { fieldsOf, parseVersioned, serializeVersioned, type StorageFormat } from './storage';

export interface Draft {
  /** The run, as its setup and inputs, and a position in it. */
  moment: Moment;
  /** The time at which the run was saved, in milliseconds since 1970. */
  savedAtMs: number;
}

/** A draft as it is stored. */
export interface StoredDraft {
  id: string;
  lab: string;
  savedAtMs: number;
  /** 1 when the user has changed the run since it was opened. Unchanged runs are removed first. */
  changed?: 0 | 1;
  /** The version of the format; undefined when the text is invalid. Such drafts are never removed automatically. */
  version?: number;
  /** The user has declined to restore this draft. */
  declined?: boolean;
  text: string;
}

/** The earliest releases wrote only `savedAtMs` and `moment`. */
export const DRAFT_FORMAT: StorageFormat = { subject: 'draft', version: 1, migrations: { 0: (old) => old } };

export function randomId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/**
 * The draft of a run, ready to be stored.
 * @param known the times at which this page stored it before. They show whether another tab has stored it since
 */
export function toStoredDraft(
  moment: WrittenMoment,
  { id, changed }: { id: string; changed: boolean },
  savedAtMs: number,
  known: readonly number[],
): StoredDraft {
  const metadata = { id, lab: moment.lab, savedAtMs, changed: changed ? 1 : 0 } as const;
  const text = serializeVersioned({ ...metadata, known, moment }, DRAFT_FORMAT);
  return { ...metadata, version: DRAFT_FORMAT.version, text };
}

export function hasBookmarks(writtenMoment: unknown): boolean {
  const { bookmarks } = fieldsOf(writtenMoment);
  return Array.isArray(bookmarks) && bookmarks.length > 0;
}

export function isBookmarked({ text }: StoredDraft): boolean {
  const read = parseVersioned(text, DRAFT_FORMAT);
  return read.ok && hasBookmarks(read.value.moment);
}

/** A text that changes whenever the user's work in a run does. It ignores the playhead and the selection. */
export function workFingerprint(moment: Moment): string {
  return writtenWorkFingerprint(writeMoment(moment));
}

/** The same as `workFingerprint`, for a moment in its serialised form. */
export function writtenWorkFingerprint(moment: WrittenMoment): string {
  const { revision, scenario, knobs, seed, inputs, branches, bookmarks } = moment;
  const branchesWithoutHead = branches.map(({ headUs: _, ...branch }) => branch);
  return JSON.stringify([
    revisionName(revision),
    scenario,
    knobs,
    seed,
    // Opening an older draft adds this field, which is no change of the user's.
    inputs.map(({ switchesTo: _, ...input }) => input),
    branchesWithoutHead,
    bookmarks,
  ]);
}
