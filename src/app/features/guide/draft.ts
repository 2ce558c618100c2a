/** The draft of a guide: what the author has typed and chosen. The browser keeps one for each lab, with its run. */
import * as v from 'valibot';
import type { InputLog } from '../../../protocol/messages';
import type { Fact } from '../../../scenario/guide';
import { checkMoment, type Moment } from '../../../scenario/moment';
import { writeMoment } from '../../../scenario/write-moment';
import { otherNames } from '../backup/others';
import { requestPersistence } from '../../state/storage/persistence';
import { watchStorage, loadFields, saveFields, type StorageFormat } from '../../state/storage/storage';
import { placesOf, type Choices } from './make';

export interface Draft {
  title: string;
  choices: Choices;
}

const FORM: StorageFormat = { subject: 'draft of a guide', version: 1, migrations: {} };

// Only the shape is checked here: a draft may be unfinished. The guide that is made of it is checked in full.
const [text, number] = [v.optional(v.string()), v.optional(v.number())];
const fact = v.custom<Fact>((content) => typeof content === 'object' && content !== null);
const answer = v.object({ text: v.string(), node: text, when: v.array(fact) });
const aim = v.object({
  says: v.string(),
  metric: v.string(),
  stat: v.picklist(['failed', 'count', 'last', 'mean', 'p95', 'broken']),
  atLeast: number,
  atMost: number,
});
const choice = v.object({
  caption: text,
  task: text,
  notes: text,
  right: number,
  question: v.optional(v.object({ asks: v.string(), answers: v.array(answer) })),
  goal: v.optional(
    v.object({ says: v.string(), aims: v.array(aim), knobs: v.optional(v.array(v.string())), most: number }),
  ),
});
const stored = v.object({ title: v.string(), choices: v.record(v.string(), choice), moment: v.unknown() });

function nameOf(lab: string): string {
  return `faultline.guide-draft.${lab}`;
}

export type KeptDraft = Draft & { moment: Moment };

export function draftIn(fields: unknown): KeptDraft | null {
  const read = v.safeParse(stored, fields);
  const moment = read.success ? checkMoment(read.output.moment) : null;
  return read.success && moment?.ok ? { ...read.output, moment: moment.value } : null;
}

export function keptDraft(lab: string): KeptDraft | null {
  return draftIn(loadFields(nameOf(lab), FORM));
}

/** Other versions of the lab's draft, which were restored from backups. */
export function otherDrafts(lab: string): { name: string; draft: KeptDraft }[] {
  return otherNames(nameOf(lab)).flatMap((name) => {
    const draft = draftIn(loadFields(name, FORM));
    return draft ? { name, draft } : [];
  });
}

/** Swaps the lab's draft with another version, so that neither is lost. */
export function swapDraft(lab: string, other: string): void {
  const [own, taken] = [loadFields(nameOf(lab), FORM), loadFields(other, FORM)];
  saveFields(other, FORM, own);
  saveFields(nameOf(lab), FORM, taken);
}

/** @returns a function that stops watching */
export const followDrafts = (lab: string, changed: () => void): (() => void) =>
  watchStorage(nameOf(lab), changed);

/** Omits captions that equal their bookmark's note, so that a later edit of the note takes effect. */
export function keepDraft({ title, choices }: Draft, moment: Moment): void {
  const rest = { ...choices };
  for (const { us, note } of moment.log.bookmarks ?? [])
    if (rest[us]?.caption === note) rest[us] = { ...rest[us], caption: undefined };
  saveFields(nameOf(moment.lab), FORM, { title, choices: rest, moment: writeMoment(moment) });
  requestPersistence();
}

/** Tells whether a draft was made for a run with this log: they have a stop in common. */
export function belongsTo(moment: Moment, log: InputLog): boolean {
  const times = new Set(placesOf(moment.log).map(({ us }) => us));
  return placesOf(log).some(({ us }) => times.has(us));
}
