/** Drafts are runs that this browser stores as texts. Pure. */
import { revisionName } from '../../../labs/index';
import type { Moment, WrittenMoment } from '../../../scenario/moment';
import { writeMoment } from '../../../scenario/write-moment';
import { formText, type Form } from './storage';

export interface Draft {
  moment: Moment;
  /** The time at which the run was kept, in milliseconds since 1970. */
  savedAtMs: number;
}

/** A draft as it is stored. */
export interface Kept {
  id: string;
  lab: string;
  savedAtMs: number;
  /** 1 when the user has changed the run since it was opened. Unchanged runs are removed first. */
  changed?: 0 | 1;
  /** The version of the format; undefined when the text is invalid. Such drafts are never removed automatically. */
  version?: number;
  /** The user has declined the offer of this draft. */
  declined?: boolean;
  text: string;
}

/** The first pages wrote only `savedAtMs` and `moment`, and still read them. */
export const DRAFT_FORM: Form = { subject: 'draft', version: 1, migrations: { 0: (old) => old } };

export function freshId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/**
 * The draft of a run, ready to be stored.
 * @param known the times at which this page stored it before. They show whether another tab has stored it since
 */
export function keptOf(
  moment: WrittenMoment,
  { id, changed }: { id: string; changed: boolean },
  savedAtMs: number,
  known: readonly number[],
): Kept {
  const about = { id, lab: moment.lab, savedAtMs, changed: changed ? 1 : 0 } as const;
  const text = formText({ ...about, known, moment }, DRAFT_FORM);
  return { ...about, version: DRAFT_FORM.version, text };
}

/** The user's work in a run, as a text. The playhead and the selection are not part of it. */
export function workOf(moment: Moment): string {
  return workIn(writeMoment(moment));
}

/** The same as `workOf`, for a moment in its written form. */
export function workIn(moment: WrittenMoment): string {
  const { revision, scenario, knobs, seed, inputs, branches, bookmarks } = moment;
  const done = branches.map(({ headUs: _, ...branch }) => branch);
  return JSON.stringify([revisionName(revision), scenario, knobs, seed, inputs, done, bookmarks]);
}
