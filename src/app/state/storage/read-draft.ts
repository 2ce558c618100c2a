/** Parses drafts (autosaved runs). Stored texts are validated as strictly as links. */
import type { Checked } from '../../../patterns/reading/checked';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { DRAFT_FORMAT, randomId, type Draft, type StoredDraft } from './drafts';
import { isNewer, parseVersioned, type Fields } from './storage';

/** Wraps a stored text in a record, even if it is invalid. `known` lists the times at which it was saved before. */
export function parseStoredDraft(
  text: string,
  lab: string,
  nowMs: number,
): { kept: StoredDraft; known: number[] } {
  const read = parseVersioned(text, DRAFT_FORMAT);
  const { id, savedAtMs, changed, known }: Fields = read.ok ? read.value : {};
  const kept: StoredDraft = { id: randomId(), lab, savedAtMs: isTime(savedAtMs) ? savedAtMs : nowMs, text };
  if (!isTime(savedAtMs) || !readDraft(kept).ok) return { kept, known: [] };
  return {
    kept: {
      ...kept,
      // A draft without an id is from the earliest releases, which stored only changed runs.
      id: typeof id === 'string' ? id : `${lab}-${savedAtMs}`,
      changed: changed === 0 ? 0 : 1,
      version: DRAFT_FORMAT.version,
    },
    known: Array.isArray(known) ? known.filter(isTime) : [],
  };
}

/** Tells whether a text was written by a newer version of the page. */
export function isFromNewerVersion(text: string): boolean {
  return isNewer(text, DRAFT_FORMAT);
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value < 8e15;
}

/** Reads a draft of a lab. The result is the draft or one sentence about the error. */
export function readDraft({ text, lab, savedAtMs }: StoredDraft): Checked<Draft> {
  const read = parseVersioned(text, DRAFT_FORMAT);
  const checked = read.ok ? checkMoment(read.value.moment) : read;
  if (!checked.ok) return checked;
  return checked.value.lab === lab
    ? { ok: true, value: { moment: checked.value, savedAtMs } }
    : { ok: false, problem: `The run belongs to the lab ${checked.value.lab}.` };
}
