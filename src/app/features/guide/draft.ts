/** The draft of a guide: what the author has typed and chosen. The browser keeps one for each lab, with its run. */
import * as v from 'valibot';
import type { InputLog } from '../../../protocol/messages';
import type { Fact } from '../../../scenario/formats/guides/guide';
import { checkMoment, type Moment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { otherDraftKeys } from '../backup/other-drafts';
import { requestPersistence } from '../../state/storage/persistence';
import { watchStorage, loadFields, saveFields, type StorageFormat } from '../../state/storage/storage';
import { slideCandidatesOf, type SlideChoices } from './make';

export interface Draft {
  title: string;
  choices: SlideChoices;
}

const DRAFT_FORMAT: StorageFormat = { subject: 'draft of a guide', version: 1, migrations: {} };

// Only the shape is checked here: a draft may be unfinished. The guide that is made of it is checked in full.
const [optionalText, optionalNumber] = [v.optional(v.string()), v.optional(v.number())];
const factSchema = v.custom<Fact>((content) => typeof content === 'object' && content !== null);
const answerSchema = v.object({ text: v.string(), node: optionalText, when: v.array(factSchema) });
const aimSchema = v.object({
  says: v.string(),
  metric: v.string(),
  stat: v.picklist(['failed', 'count', 'last', 'mean', 'p95', 'broken']),
  atLeast: optionalNumber,
  atMost: optionalNumber,
});
const choiceSchema = v.object({
  caption: optionalText,
  task: optionalText,
  notes: optionalText,
  right: optionalNumber,
  question: v.optional(v.object({ asks: v.string(), answers: v.array(answerSchema) })),
  goal: v.optional(
    v.object({
      says: v.string(),
      aims: v.array(aimSchema),
      knobs: v.optional(v.array(v.string())),
      most: optionalNumber,
    }),
  ),
});
const storedDraftSchema = v.object({
  title: v.string(),
  choices: v.record(v.string(), choiceSchema),
  moment: v.unknown(),
});

function storageKeyOf(lab: string): string {
  return `faultline.guide-draft.${lab}`;
}

export type StoredGuideDraft = Draft & { moment: Moment };

export function parseGuideDraft(fields: unknown): StoredGuideDraft | null {
  const parsed = v.safeParse(storedDraftSchema, fields);
  const moment = parsed.success ? checkMoment(parsed.output.moment) : null;
  return parsed.success && moment?.ok ? { ...parsed.output, moment: moment.value } : null;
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
  const [current, swappedIn] = [loadFields(storageKeyOf(lab), DRAFT_FORMAT), loadFields(other, DRAFT_FORMAT)];
  saveFields(other, DRAFT_FORMAT, current);
  saveFields(storageKeyOf(lab), DRAFT_FORMAT, swappedIn);
}

/** @returns a function that stops watching */
export const watchDrafts = (lab: string, onChange: () => void): (() => void) =>
  watchStorage(storageKeyOf(lab), onChange);

/** Omits captions that equal their bookmark's note, so that a later edit of the note takes effect. */
export function saveGuideDraft({ title, choices }: Draft, moment: Moment): void {
  const storedChoices = { ...choices };
  for (const { us, note } of moment.log.bookmarks ?? [])
    if (storedChoices[us]?.caption === note) storedChoices[us] = { ...storedChoices[us], caption: undefined };
  saveFields(storageKeyOf(moment.lab), DRAFT_FORMAT, {
    title,
    choices: storedChoices,
    moment: writeMoment(moment),
    savedAtMs: Date.now(),
  });
  requestPersistence();
}

/** Tells whether a draft was made for a run with this log: they have a slide in common. */
export function isDraftOfRun(moment: Moment, log: InputLog): boolean {
  const times = new Set(slideCandidatesOf(moment.log).map(({ us }) => us));
  return slideCandidatesOf(log).some(({ us }) => times.has(us));
}
