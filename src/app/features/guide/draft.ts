/** The draft of a guide: what the author has typed and chosen. The browser keeps it with its run. */
import * as v from 'valibot';
import { canonical } from '../../../challenges/shared/fairness';
import type { InputLog } from '../../../protocol/messages';
import type { Fact } from '../../../scenario/formats/guides/guide';
import { checkMoment, type Moment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { workFingerprint } from '../../state/storage/drafts';
import { requestPersistence } from '../../state/storage/persistence';
import {
  watchStorage,
  loadFields,
  removeText,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';
import { otherVersionKeys, saveVersion, swapVersions } from '../../state/storage/versions';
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
  savedAtMs: optionalNumber,
});

function storageKeyOf(lab: string): string {
  return `faultline.guide-draft.${lab}`;
}

export type StoredGuideDraft = Draft & { moment: Moment; savedAtMs?: number };

export function parseGuideDraft(fields: unknown): StoredGuideDraft | null {
  const parsed = v.safeParse(storedDraftSchema, fields);
  const moment = parsed.success ? checkMoment(parsed.output.moment) : null;
  return parsed.success && moment?.ok ? { ...parsed.output, moment: moment.value } : null;
}

export function loadGuideDraft(lab: string): StoredGuideDraft | null {
  return parseGuideDraft(loadFields(storageKeyOf(lab), DRAFT_FORMAT));
}

/** The same text for drafts with the same work in them. */
export function draftContent(draft: StoredGuideDraft | null): string {
  return canonical(draft && [draft.title, draft.choices, workFingerprint(draft.moment)]);
}

/** The lab's other drafts, the newest first: earlier ones, and those of other tabs and backups. */
export function otherDrafts(lab: string): { name: string; draft: StoredGuideDraft }[] {
  return otherVersionKeys(storageKeyOf(lab))
    .flatMap((name) => {
      const draft = parseGuideDraft(loadFields(name, DRAFT_FORMAT));
      return draft ? { name, draft } : [];
    })
    .sort((a, b) => (b.draft.savedAtMs ?? 0) - (a.draft.savedAtMs ?? 0));
}

export function swapDraft(lab: string, otherName: string): void {
  swapVersions(storageKeyOf(lab), otherName, DRAFT_FORMAT);
}

/** @returns a function that brings the draft back, or null if the browser refuses */
export function deleteOtherDraft(name: string): (() => void) | null {
  const fields = loadFields(name, DRAFT_FORMAT);
  if (!removeText(name)) return null;
  return () => {
    saveFields(name, DRAFT_FORMAT, fields);
  };
}

/** @returns a function that stops watching */
export const watchDrafts = (lab: string, onChange: () => void): (() => void) =>
  watchStorage(storageKeyOf(lab), onChange);

/**
 * Omits captions that equal their bookmark's note, so that a later edit of the note takes effect.
 * @param before the stored draft that this one continues; null for a new one. Any other draft of the lab stays
 * @returns the draft as it is stored
 */
function saveGuideDraft(
  { title, choices }: Draft,
  moment: Moment,
  before: StoredGuideDraft | null,
): StoredGuideDraft | null {
  const storedChoices = { ...choices };
  for (const { us, note } of moment.log.bookmarks ?? [])
    if (storedChoices[us]?.caption === note) storedChoices[us] = { ...storedChoices[us], caption: undefined };
  const fields = { title, choices: storedChoices, moment: writeMoment(moment), savedAtMs: Date.now() };
  const saved = parseGuideDraft(JSON.parse(JSON.stringify(fields)));
  if (saved && draftContent(saved) === draftContent(before)) return before;
  const superseded = [before, saved].filter((draft) => draft !== null).map(draftContent);
  saveVersion(storageKeyOf(moment.lab), DRAFT_FORMAT, fields, (stored) =>
    superseded.includes(draftContent(parseGuideDraft(stored))),
  );
  requestPersistence();
  return saved;
}

/** A draft in an editor. */
export interface EditedDraft extends Draft {
  /** Stores the next state of this draft. */
  save: (draft: Draft, moment: Moment) => void;
}

/** Begins to edit a stored draft, or a new one. */
export function editDraft(stored: StoredGuideDraft | null): EditedDraft {
  let before = stored;
  const save = (draft: Draft, moment: Moment): void => {
    before = saveGuideDraft(draft, moment, before);
  };
  return { title: stored?.title ?? '', choices: stored?.choices ?? {}, save };
}

/** Tells whether a draft was made for a run with this log: they have a slide in common. */
export function isDraftOfRun(moment: Moment, log: InputLog): boolean {
  const times = new Set(slideCandidatesOf(moment.log).map(({ us }) => us));
  return slideCandidatesOf(log).some(({ us }) => times.has(us));
}
