/** Autosaves the runs of a lab as drafts. Each run has its own draft, from the user's first change on. */
import type { Frame, RunSpec } from '../../../protocol/messages';
import { createLog } from '../../../run/history/log';
import type { Moment, WrittenMoment } from '../../../scenario/moment';
import { writeMoment } from '../../../scenario/write-moment';
import { OWN_LAB } from '../../../scenario/types';
import { currentLessonStep, isHealthy } from '../../state/lesson/store';
import { isGuideLeading, useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { resumePointOf } from '../../state/run/place';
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
import type * as Reading from './find-draft';
import { leaveDraft, leftDrafts } from './left';
import { shelve, shelved } from './shelf';
import { useShare } from '../../state/share';
import { momentAt } from './take';

const EVERY_MS = 2_000;

/** The autosave state of a run. */
interface Followed {
  id: string;
  /** The fingerprint of the run when it was opened. */
  start: string;
  /** The user has changed the run since then. */
  changed: boolean;
  /** When the draft was last written to IndexedDB, and when to `localStorage` on leaving the page. */
  shelvedMs: number;
  leftMs: number;
  /** The text that was stored last. */
  text: string;
  /** IndexedDB has been searched for an earlier draft of this run. */
  found: boolean;
  /** The run failed validation, and the user has been notified. */
  refused: boolean;
}

/** A run to be stored, with its position. */
interface Taken {
  run: Followed;
  moment: WrittenMoment;
}

const followed = new WeakMap<object, Followed>();

/** Serializes the writes to the database. */
let queue: Promise<void> = Promise.resolve();

/** The module that validates and finds drafts. It is loaded on the first save. */
let reading: typeof Reading | undefined;

/** Resolves when all requested drafts are stored. */
export function allKept(): Promise<void> {
  return queue;
}

/** Tells whether a lab has drafts, without reading them. */
export async function hasDrafts(lab: string): Promise<boolean> {
  await queue;
  return leftDrafts(lab).length > 0 || (await shelved(lab).catch(() => [])).length > 0;
}

/** The id of the draft of the current run; null when it has none. */
export function draftOnScreen(): string | null {
  const { spec } = useLab.getState();
  const run = spec && followed.get(runIdentity(spec));
  return run?.found ? run.id : null;
}

/** Stores the current run, after all drafts that were requested before. */
export function keepNow(): Promise<void> {
  keepRun(takeRun(useLab.getState(), controller.frames.latest));
  return allKept();
}

/**
 * Starts autosaving.
 * @returns a function that stops it
 */
export function keepDrafts(): () => void {
  const keep = (): void => {
    keepRun(takeRun(useLab.getState(), controller.frames.latest));
  };
  const leave = (): void => {
    leaveRun(takeRun(useLab.getState(), controller.frames.latest));
  };
  const hide = (): void => {
    if (document.visibilityState === 'hidden') leave();
  };
  const timer = setInterval(keep, EVERY_MS);
  const unsubscribe = useLab.subscribe((state, before) => {
    // Saves the previous run when another one replaces it.
    if (state.spec !== before.spec) keepRun(takeRun(before, null));
  });
  window.addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', hide);
  return () => {
    unsubscribe();
    keep();
    clearInterval(timer);
    window.removeEventListener('pagehide', leave);
    document.removeEventListener('visibilitychange', hide);
  };
}

/** A snapshot of the run; null when it contains nothing of the user's that is worth saving. */
function takeRun(state: LabState, latest: Frame | null): Taken | null {
  const { home } = useShare.getState();
  const place = resumePointOf(state, latest);
  const here = place && momentAt(place, null);
  if (!home || !here || !state.spec) return null;
  // A guide can reproduce its own run.
  if (isGuideLeading(useGuide.getState()) && useGuide.getState().run === runIdentity(state.spec)) return null;
  // The same holds for a lab's initial run and its lesson steps.
  if ((isHealthy(state) || currentLessonStep(state)) && isPlain(here, home.lab.scenario.seed)) return null;
  const moment = writeMoment(here);
  const work = writtenWorkFingerprint(moment);
  const run = followed.get(runIdentity(state.spec)) ?? follow(state.spec, here);
  run.changed ||= work !== run.start;
  const { seed } = home.lab.scenario;
  // A user-built system is saved separately, so its scenario does not count as a change.
  const scenario = home.id === OWN_LAB ? here.scenario : null;
  const nothing = workFingerprint({ ...here, scenario, knobs: {}, seed, log: createLog() });
  // An unchanged experiment needs no draft, because the user can start it again.
  return work === nothing || (place.trial && !run.changed) ? null : { run, moment };
}

/** Tells whether a run has the lab's seed, one branch and no bookmarks. */
function isPlain({ seed, log }: Moment, ownSeed: number): boolean {
  return seed === ownSeed && log.branches.length === 1 && !log.bookmarks?.length;
}

function follow(spec: RunSpec, here: Moment): Followed {
  const start = workFingerprint({ ...here, log: spec.log });
  const times = { shelvedMs: 0, leftMs: 0 };
  const run = { id: randomId(), start, ...times, changed: false, text: '', found: false, refused: false };
  followed.set(runIdentity(spec), run);
  return run;
}

function keepRun(taken: Taken | null): void {
  if (!taken) return;
  const { run, moment } = taken;
  const text = JSON.stringify(moment);
  if (text === run.text) return;
  run.text = text;
  queue = queue.then(() => putAway(taken));
}

/** Writes a draft to IndexedDB. Falls back to `localStorage` if that, or loading the validation code, fails. */
async function putAway(taken: Taken): Promise<void> {
  const { run, moment } = taken;
  try {
    reading ??= await import('./find-draft');
    const { checkMoment, draftWith, takeLeft } = reading;
    const checked = checkMoment(moment);
    if (!checked.ok && !run.refused)
      notify(`The latest changes to this run are not kept. ${checked.problem}`, 'bad');
    run.refused = !checked.ok;
    if (run.refused) return;
    // A run that was opened from a draft, or has the same content as one, continues this draft.
    const earlier = run.found ? undefined : await draftWith(run.start, moment.lab);
    if (earlier) Object.assign(run, { id: earlier.id, shelvedMs: earlier.savedAtMs });
    run.found = true;
    const draft = draftOf(taken);
    run.id = await shelve(draft, [run.shelvedMs, run.leftMs]);
    run.shelvedMs = draft.savedAtMs;
    takeLeft(draft);
  } catch {
    const refusal = leaveDraft(draftOf(taken));
    if (run.changed) reportStorageFailure(refusal);
  }
}

function draftOf({ run, moment }: Taken): StoredDraft {
  return toStoredDraft(moment, run, Date.now(), [run.shelvedMs, run.leftMs]);
}

/** Saves synchronously when the page is hidden or unloaded, which may be the last chance. */
function leaveRun(taken: Taken | null): void {
  if (!taken) return;
  const draft = draftOf(taken);
  leaveDraft(draft);
  taken.run.leftMs = draft.savedAtMs;
}
