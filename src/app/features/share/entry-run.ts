/** Reads and restores the run of the current history entry. Loaded only after a reload, Back or Forward. */
import * as v from 'valibot';
import type { Lesson } from '../../../scenario/lab/lesson';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { labRevision } from '../../../scenario/formats/revision';
import { OWN_LAB } from '../../../scenario/system/types';
import { withholdCauseIn } from '../../state/cause';
import { openSavedRuns, selectSlide, useDialogs } from '../../state/dialogs';
import { useGuide } from '../../state/guide';
import { enterLesson, restoreSeenSteps, useLesson } from '../../state/lesson/store';
import { loadAndRun } from '../../state/loading/on-demand';
import { openBaseline, unpinBaseline } from '../../state/run/baseline';
import { controller } from '../../state/run/controller';
import { restoreContext } from '../../state/run/experiments';
import { compareWith } from '../../state/run/overlay';
import { startOfMoment } from '../../state/run/start';
import { notify, setAdaptiveSpeed } from '../../state/run/store';
import { setParentSystem, useShare } from '../../state/share';
import { entryRunId, readEntryText } from '../../state/storage/entry-runs';
import { withGuides } from '../guide/with-guides';
import { enterLab, handleUrlChange, reopenMoment, type LabToOpen } from './open';

const RUN_NAME = 'Your run';

const momentSchema = v.pipe(
  v.unknown(),
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const checked = checkMoment(dataset.value);
    if (checked.ok) return checked.value;
    addIssue();
    return NEVER;
  }),
);

const entryRunSchema = v.nullable(
  v.object({
    moment: momentSchema,
    adaptive: v.boolean(),
    seenSteps: v.array(v.number()),
    /** The guide in the address is open, but the user has departed from its run. */
    hasGuide: v.boolean(),
    isCauseOpen: v.boolean(),
    experiment: v.nullable(
      v.object({ id: v.string(), verdict: v.nullable(v.object({ held: v.boolean(), says: v.string() })) }),
    ),
    aside: v.nullable(momentSchema),
    baseline: v.nullable(v.object({ moment: momentSchema, shared: v.boolean() })),
    comparedBranch: v.nullable(v.string()),
    /** The selected slide of the user's talk. `isOpened`: the run is that of a slide, and has its look. */
    slide: v.optional(v.object({ id: v.string(), isOpened: v.boolean() })),
  }),
);

export type StoredEntryRun = v.InferInput<typeof entryRunSchema>;
type EntryRun = NonNullable<v.InferOutput<typeof entryRunSchema>>;

/** `isLost`: the entry had a run, which is missing or damaged. */
export function readEntryRun(labId: string): { run: EntryRun | null; isLost: boolean } {
  const id = entryRunId();
  try {
    const run = id === null ? null : v.parse(entryRunSchema, JSON.parse(readEntryText(id) ?? ''));
    return { run: run?.moment.lab === labId ? run : null, isLost: false };
  } catch {
    return { run: null, isLost: true };
  }
}

/**
 * Opens a lab at the entry's run, or else as its address says.
 * @returns whether a run with faults or changes was restored
 */
export async function returnToLab(
  labId: string,
  toOpen: LabToOpen,
  isMounted: () => boolean,
  lesson: Lesson | null,
): Promise<boolean> {
  const { run, isLost } = readEntryRun(labId);
  // The page of a user-built system has loaded the run's scenario already, together with its layout.
  const loaded = labId === OWN_LAB && { scenario: null, revision: labRevision(toOpen.lab) };
  const brought =
    run && !run.hasGuide ? { moment: { ...run.moment, ...loaded }, name: RUN_NAME } : toOpen.brought;
  setParentSystem(null);
  await enterLab(labId, toOpen.lab, isMounted, lesson, { ...toOpen, brought });
  if (run?.hasGuide && isMounted()) await reopenMoment(run.moment, RUN_NAME);
  if (isLost && isMounted()) reportLoss();
  // Without the banner the run was rejected, or the user has stopped its replay.
  if (!run || !isMounted() || !useShare.getState().arrival) return false;
  await restoreSurroundings(run);
  return run.moment.log.branches.some(({ inputs }) => inputs.length > 0);
}

/** Replaces the run on screen with that of another entry of the same lab. */
export async function returnWithinLab(labId: string): Promise<void> {
  const { run, isLost } = readEntryRun(labId);
  if (!run || run.hasGuide) await handleUrlChange();
  else if (useGuide.getState().guide)
    await withGuides((code) => {
      code.leaveGuide();
    });
  if (isLost) reportLoss();
  const { lab, lesson } = useLesson.getState();
  if (!run || !lab) return;
  unpinBaseline();
  enterLesson(lab, lesson, false);
  if (await reopenMoment(run.moment, RUN_NAME)) await restoreSurroundings(run);
}

function reportLoss(): void {
  notify('Your run was not restored: the browser’s storage is full, blocked or damaged.', 'warn', {
    title: 'Recent runs',
    run: openSavedRuns,
  });
}

function restoreSlideLook(id: string): Promise<void> {
  return loadAndRun(
    'The code for talks',
    () => import('../talk/open-slide'),
    (code) => code.restoreLook(id),
    'The slide could not be restored.',
  );
}

/** Restores what a moment does not hold: progress, the experiment and comparisons. */
async function restoreSurroundings(run: EntryRun): Promise<void> {
  const { home } = useShare.getState();
  const point = controller.resumePoint();
  if (!home || !point) return;
  if (run.slide && useDialogs.getState().slideId === '') selectSlide(run.slide.id);
  if (run.slide?.isOpened) void restoreSlideLook(run.slide.id);
  setAdaptiveSpeed(run.adaptive);
  restoreSeenSteps(run.seenSteps);
  withholdCauseIn(run.isCauseOpen ? home.id : null);
  const experiment = run.experiment && point.lab.experiments.find(({ id }) => id === run.experiment?.id);
  if (experiment && run.aside) {
    const { lab, spec, at } = await startOfMoment(run.aside, home);
    await restoreContext({
      ...point,
      trial: { experiment, verdict: run.experiment?.verdict ?? null, beside: null },
      aside: { ...point, lab, spec, position: at, speed: run.aside.speed },
    });
  }
  if (run.baseline)
    await openBaseline((await startOfMoment(run.baseline.moment, home)).spec, run.baseline.shared);
  if (run.comparedBranch !== null) void compareWith(run.comparedBranch);
}
