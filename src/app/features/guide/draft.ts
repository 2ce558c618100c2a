/** The draft of a guide: what the author has typed and chosen. The browser keeps one for each lab, with its run. */
import * as v from 'valibot';
import type { InputLog } from '../../../protocol/messages';
import type { Fact } from '../../../scenario/guide';
import { checkMoment, type Moment } from '../../../scenario/moment';
import { writeMoment } from '../../../scenario/write-moment';
import { otherDraftKeys } from '../backup/other-drafts';
import { requestPersistence } from '../../state/storage/persistence';
import { watchStorage, loadFields, saveFields, type StorageFormat } from '../../state/storage/storage';
import { stopCandidatesOf, type StopChoices } from './make';

export interface Draft {
  title: string;
  choices: StopChoices;
}

const DRAFT_FORMAT: StorageFormat = { subject: 'draft of a guide', version: 1, migrations: {} };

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
const storedDraftSchema = v.object({
  title: v.string(),
  choices: v.record(v.string(), choice),
  moment: v.unknown(),
});

function storageKeyOf(lab: string): string {
  return `faultline.guide-draft.${lab}`;
}

export type StoredGuideDraft = Draft & { moment: Moment };

export function parseGuideDraft(fields: unknown): StoredGuideDraft | null {
  const read = v.safeParse(storedDraftSchema, fields);
  const moment = read.success ? checkMoment(read.output.moment) : null;
  return read.success && moment?.ok ? { ...read.output, moment: moment.value } : null;
}

export function loadGuideDraft(lab: string): StoredGuideDraft | null {
  return parseGuideDraft(loadFields(storageKeyOf(lab), DRAFT_FORMAT));
}

/** Other versions of the lab's draft, which were restored from backups. */
export function otherDrafts(lab: string): { name: string; draft: StoredGuideDraft }[] {
  return otherDraftKeys(storageKeyOf(lab)).flatMap((name) => {
    const draft = parseGuideDraft(loadFields(name, DRAFT_FORMAT));
    return draft ? { name, draft } : [];
  });
}

/** Swaps the lab's draft with another version, so that neither is lost. */
export function swapDraft(lab: string, other: string): void {
  const [own, taken] = [loadFields(storageKeyOf(lab), DRAFT_FORMAT), loadFields(other, DRAFT_FORMAT)];
  saveFields(other, DRAFT_FORMAT, own);
  saveFields(storageKeyOf(lab), DRAFT_FORMAT, taken);
}

/** @returns a function that stops watching */
export const watchDrafts = (lab: string, changed: () => void): (() => void) =>
  watchStorage(storageKeyOf(lab), changed);

/** Omits captions that equal their bookmark's note, so that a later edit of the note takes effect. */
export function saveGuideDraft({ title, choices }: Draft, moment: Moment): void {
  const rest = { ...choices };
  for (const { us, note } of moment.log.bookmarks ?? [])
    if (rest[us]?.caption === note) rest[us] = { ...rest[us], caption: undefined };
  saveFields(storageKeyOf(moment.lab), DRAFT_FORMAT, { title, choices: rest, moment: writeMoment(moment) });
  requestPersistence();
}

/** Tells whether a draft was made for a run with this log: they have a slide in common. */
export function isDraftOfRun(moment: Moment, log: InputLog): boolean {
  const times = new Set(stopCandidatesOf(moment.log).map(({ us }) => us));
  return stopCandidatesOf(log).some(({ us }) => times.has(us));
}
