/** Autosaves the runs of a lab as drafts. Each run has its own draft, from the user's first change on. */
import type { Frame, RunSpec } from '../../../protocol/messages';
import { createLog } from '../../../run/shared/log';
import type { Moment, WrittenMoment } from '../../../scenario/formats/links/moment';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { OWN_LAB } from '../../../scenario/system/types';
import { currentLessonStep, isHealthy, useLesson } from '../../state/lesson/store';
import { isGuideLeading, useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { resumePointOf } from '../../state/run/run-position';
import { runIdentity } from '../../state/run/same-run';
import { notify, useLab, type LabState } from '../../state/run/store';
import { reportStorageFailure } from '../../state/storage/storage';
import {
  randomId,
  toStoredDraft,
  writtenWorkFingerprint,
  workFingerprint,
  type StoredDraft,
} from '../../state/storage/drafts';
import { setHasRuns } from '../../state/storage/has-work';
import type * as FindDraftModule from './find-draft';
import { writeLocalDraft, localDrafts } from './left';
import { putDraft, storedDrafts } from './shelf';
import { useShare } from '../../state/share';
import { isStartOfVariant } from '../variants/open-variant';
import { momentAt } from './take';

const AUTOSAVE_MS = 2_000;

/** The autosave state of a run. */
interface AutosaveState {
  id: string;
  /** The fingerprint of the run when it was opened. */
  startFingerprint: string;
  /** The user has changed the run since then. */
  changed: boolean;
  /** When the draft was last written to IndexedDB, and when to `localStorage` on leaving the page. */
  databaseSavedMs: number;
  localSavedMs: number;
  /** The text that was stored last. */
  text: string;
  /** IndexedDB has been searched for an earlier draft of this run. */
  isLookedUp: boolean;
  /** The run failed validation, and the user has been notified. */
  isInvalid: boolean;
}

/** A run to be stored, with its position. */
interface RunSnapshot {
  /** The autosave state of the run. */
  run: AutosaveState;
  moment: WrittenMoment;
}

const autosaveStates = new WeakMap<object, AutosaveState>();

/** Serializes the writes to the database. */
let queue: Promise<void> = Promise.resolve();

/** The module that validates and finds drafts. It is loaded on the first save. */
let draftModule: typeof FindDraftModule | undefined;

/** Resolves when all requested drafts are stored. */
export function whenDraftsSaved(): Promise<void> {
  return queue;
}

/** Tells whether a lab has drafts, without reading them. */
export async function hasDrafts(lab: string): Promise<boolean> {
  await queue;
  return localDrafts(lab).length > 0 || (await storedDrafts(lab).catch(() => [])).length > 0;
}

/** The id of the draft of the current run; null when it has none. */
export function draftOnScreen(): string | null {
  const { spec } = useLab.getState();
  const run = spec && autosaveStates.get(runIdentity(spec));
  return run?.isLookedUp ? run.id : null;
}

/** Stores the current run, after all drafts that were requested before. */
export function autosaveNow(): Promise<void> {
  enqueueSave(snapshotRun(useLab.getState(), controller.frames.latest));
  return whenDraftsSaved();
}

/**
 * Starts autosaving.
 * @returns a function that stops it
 */
export function startAutosave(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = (): void => {
    clearTimeout(timer);
    timer = undefined;
    enqueueSave(snapshotRun(useLab.getState(), controller.frames.latest));
  };
  const onPageHide = (): void => {
    saveOnLeave(snapshotRun(useLab.getState(), controller.frames.latest));
  };
  const onVisibilityChange = (): void => {
    if (document.visibilityState === 'hidden') onPageHide();
  };
  const saveSoon = (): void => {
    timer ??= setTimeout(save, AUTOSAVE_MS);
  };
  saveSoon();
  const subscriptions = [useLab, useShare, useGuide, useLesson].map((store) => store.subscribe(saveSoon));
  const unsubscribe = useLab.subscribe((state, before) => {
    // Saves the previous run when another one replaces it.
    if (state.spec !== before.spec) enqueueSave(snapshotRun(before, null));
  });
  window.addEventListener('pagehide', onPageHide);
  document.addEventListener('visibilitychange', onVisibilityChange);
  return () => {
    unsubscribe();
    for (const end of subscriptions) end();
    save();
    window.removeEventListener('pagehide', onPageHide);
    document.removeEventListener('visibilitychange', onVisibilityChange);
  };
}

/** A snapshot of the run; null when it contains nothing of the user's that is worth saving. */
function snapshotRun(state: LabState, latest: Frame | null): RunSnapshot | null {
  const { home } = useShare.getState();
  const resumePoint = resumePointOf(state, latest);
  const current = resumePoint && momentAt(resumePoint, null);
  if (!home || !current || !state.spec) return null;
  // A guide can reproduce its own run.
  if (isGuideLeading(useGuide.getState()) && useGuide.getState().run === runIdentity(state.spec)) return null;
  // The same holds for a lab's initial run, its lesson steps and its variants.
  const isPrepared = isHealthy(state) || currentLessonStep(state) !== null || isStartOfVariant(state);
  if (isPrepared && hasDefaultSetup(current, home.lab.scenario.seed)) return null;
  const moment = writeMoment(current);
  const fingerprint = writtenWorkFingerprint(moment);
  const run = autosaveStates.get(runIdentity(state.spec)) ?? trackRun(state.spec, current);
  run.changed ||= fingerprint !== run.startFingerprint;
  const { seed } = home.lab.scenario;
  // A user-built system is saved separately, so its scenario does not count as a change.
  const scenario = home.id === OWN_LAB ? current.scenario : null;
  const emptyFingerprint = workFingerprint({ ...current, scenario, knobs: {}, seed, log: createLog() });
  // An unchanged experiment needs no draft, because the user can start it again.
  return fingerprint === emptyFingerprint || (resumePoint.trial && !run.changed) ? null : { run, moment };
}

/** Tells whether a run has the lab's seed, one branch and no bookmarks. */
function hasDefaultSetup({ seed, log }: Moment, labSeed: number): boolean {
  return seed === labSeed && log.branches.length === 1 && !log.bookmarks?.length;
}

function trackRun(spec: RunSpec, current: Moment): AutosaveState {
  const startFingerprint = workFingerprint({ ...current, log: spec.log });
  const times = { databaseSavedMs: 0, localSavedMs: 0 };
  const run = {
    id: randomId(),
    startFingerprint,
    ...times,
    changed: false,
    text: '',
    isLookedUp: false,
    isInvalid: false,
  };
  autosaveStates.set(runIdentity(spec), run);
  return run;
}

function enqueueSave(snapshot: RunSnapshot | null): void {
  if (!snapshot) return;
  const { run, moment } = snapshot;
  const text = JSON.stringify(moment);
  if (text === run.text) return;
  run.text = text;
  queue = queue.then(() => writeDraft(snapshot));
}

/** Writes a draft to IndexedDB. Falls back to `localStorage` if that, or loading the validation code, fails. */
async function writeDraft(snapshot: RunSnapshot): Promise<void> {
  const { run, moment } = snapshot;
  try {
    draftModule ??= await import('./find-draft');
    const { checkMoment, findDraftByFingerprint: findDraft, removeLocalCopies } = draftModule;
    const checked = checkMoment(moment);
    if (!checked.ok && !run.isInvalid)
      notify(`The latest changes to this run are not saved. ${checked.problem}`, 'bad');
    run.isInvalid = !checked.ok;
    if (run.isInvalid) return;
    // A run that was opened from a draft, or has the same content as one, continues this draft.
    const earlier = run.isLookedUp ? undefined : await findDraft(run.startFingerprint, moment.lab);
    if (earlier) Object.assign(run, { id: earlier.id, databaseSavedMs: earlier.savedAtMs });
    run.isLookedUp = true;
    const draft = draftOf(snapshot);
    run.id = await putDraft(draft, [run.databaseSavedMs, run.localSavedMs]);
    run.databaseSavedMs = draft.savedAtMs;
    removeLocalCopies(draft);
    if (run.changed) setHasRuns(true);
  } catch {
    const failure = writeLocalDraft(draftOf(snapshot));
    if (run.changed) reportStorageFailure(failure);
  }
}

function draftOf({ run, moment }: RunSnapshot): StoredDraft {
  return toStoredDraft(moment, run, Date.now(), [run.databaseSavedMs, run.localSavedMs]);
}

/** Saves synchronously when the page is hidden or unloaded, which may be the last chance. */
function saveOnLeave(snapshot: RunSnapshot | null): void {
  if (!snapshot) return;
  const draft = draftOf(snapshot);
  writeLocalDraft(draft);
  snapshot.run.localSavedMs = draft.savedAtMs;
}
