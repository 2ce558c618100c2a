/** Parses drafts (autosaved runs). Stored texts are validated as strictly as links. Pure. */
import type { Checked } from '../../../patterns/reading/checked';
import { checkMoment } from '../../../scenario/moment';
import { DRAFT_FORM, freshId, type Draft, type Kept } from './drafts';
import { isNewer, readForm, type Fields } from './storage';

/** Wraps a stored text in a record, even if it is invalid. `known` lists the times at which it was saved before. */
export function keptFrom(text: string, lab: string, nowMs: number): { kept: Kept; known: number[] } {
  const read = readForm(text, DRAFT_FORM);
  const { id, savedAtMs, changed, known }: Fields = read.ok ? read.value : {};
  const kept: Kept = { id: freshId(), lab, savedAtMs: isTime(savedAtMs) ? savedAtMs : nowMs, text };
  if (!isTime(savedAtMs) || !readDraft(kept).ok) return { kept, known: [] };
  return {
    kept: {
      ...kept,
      // A draft without an id is from the earliest releases, which stored only changed runs.
      id: typeof id === 'string' ? id : `${lab}-${savedAtMs}`,
      changed: changed === 0 ? 0 : 1,
      version: DRAFT_FORM.version,
    },
    known: Array.isArray(known) ? known.filter(isTime) : [],
  };
}

/** Tells whether a text was written by a newer version of the page. */
export function isOfNewerPage(text: string): boolean {
  return isNewer(text, DRAFT_FORM);
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value < 8e15;
}

/** Reads a draft of a lab. The result is the draft or one sentence about the error. */
export function readDraft({ text, lab, savedAtMs }: Kept): Checked<Draft> {
  const read = readForm(text, DRAFT_FORM);
  const checked = read.ok ? checkMoment(read.value.moment) : read;
  if (!checked.ok) return checked;
  return checked.value.lab === lab
    ? { ok: true, value: { moment: checked.value, savedAtMs } }
    : { ok: false, problem: `The run belongs to the lab ${checked.value.lab}.` };
}
