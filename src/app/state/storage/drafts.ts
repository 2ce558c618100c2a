/** Drafts are runs that this browser stores as texts. Stored texts are checked as strictly as links. Pure. */
import { revisionName } from '../../../labs/index';
import type { Checked } from '../../../patterns/reading/checked';
import { checkMoment, writeMoment, type Moment, type WrittenMoment } from '../../../scenario/moment';
import { formText, isNewer, readForm, type Fields, type Form } from './storage';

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
const FORM: Form = { subject: 'draft', version: 1, migrations: { 0: (old) => old } };

export const DRAFT_VERSION = FORM.version;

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
  const text = formText({ ...about, known, moment }, FORM);
  return { ...about, version: FORM.version, text };
}

/** A stored text as a draft, even if the text is invalid, and the times at which it was stored before. */
export function keptFrom(text: string, lab: string, nowMs: number): { kept: Kept; known: number[] } {
  const read = readForm(text, FORM);
  const { id, savedAtMs, changed, known }: Fields = read.ok ? read.value : {};
  const kept: Kept = { id: freshId(), lab, savedAtMs: isTime(savedAtMs) ? savedAtMs : nowMs, text };
  if (!isTime(savedAtMs) || !readDraft(kept).ok) return { kept, known: [] };
  return {
    kept: {
      ...kept,
      // A draft without an id was written by the first pages, which stored only changed runs.
      id: typeof id === 'string' ? id : `${lab}-${savedAtMs}`,
      changed: changed === 0 ? 0 : 1,
      version: FORM.version,
    },
    known: Array.isArray(known) ? known.filter(isTime) : [],
  };
}

/** Tells whether a text was written by a newer version of the page. */
export function isOfNewerPage(text: string): boolean {
  return isNewer(text, FORM);
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value < 8e15;
}

/** Reads a draft of a lab. The result is the draft or one sentence about the error. */
export function readDraft({ text, lab, savedAtMs }: Kept): Checked<Draft> {
  const read = readForm(text, FORM);
  const checked = read.ok ? checkMoment(read.value.moment) : read;
  if (!checked.ok) return checked;
  return checked.value.lab === lab
    ? { ok: true, value: { moment: checked.value, savedAtMs } }
    : { ok: false, problem: `The run belongs to the lab ${checked.value.lab}.` };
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
