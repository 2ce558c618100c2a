/** Opens a lab's built-in guides, and user-made ones from a URL or a file. If that fails, the current run is kept. */
import { FIRST_REVISIONS } from '../../../labs/first-revisions';
import { loadGuide } from '../../../labs/guides';
import type { Checked } from '../../../patterns/reading/checked';
import { currentBranch } from '../../../run/shared/log';
import {
  describeOtherVersion,
  isOfOtherEngine,
  labAtRevision,
  OTHER_VERSION,
} from '../../../run/shared/saved-moment';
import { loadReleasedGuide } from '../../../run/shared/released-guide';
import { isOutage, type Guide } from '../../../scenario/formats/guides/guide';
import type { OwnGuide } from '../../../scenario/formats/guides/guide-file';
import type { Judged } from '../../../scenario/formats/guides/guide-goal';
import {
  markOf,
  migrateResult,
  readResult,
  readWork,
  type Result,
  type Work,
} from '../../../scenario/formats/results/guide-result';
import type { Lab } from '../../../scenario/lab/types';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { loadOrNotify } from '../../state/loading/on-demand';
import { notify, useLab } from '../../state/run/store';
import { goToLab } from '../share/go-to-lab';
import { isKnownLab } from '../share/title';
import { useShare } from '../../state/share';
import { runJob } from './run-job';
import { ownGuidePath, readGuideLink } from './link';
import { goToSlide, guideLab, restartGuide, startGuide } from './player';
import { isInTalk, NO_GUIDE, useGuide, type GuideState } from '../../state/guide';
import { updateEntry } from '../../state/history-entry';
import { noteGuideInputs } from './move-run';
import { autosaveProgress, progressToResume, resumeAutosave } from './walks';

export { leaveGuide, nextSlide, previousSlide, restartGuide } from './player';

/** In the path of a guide, this segment precedes a submitted result. */
const RESULT_SEGMENT = 'r';

const ownPaths = new WeakMap<Guide, string | null>();
const ownGuides = new WeakMap<Guide, OwnGuide>();

/** The digits that identify this guide in a result (its `mark`). */
export function guideFingerprint(guide: Guide): string {
  return markOf(ownGuides.get(guide) ?? guide);
}

/** The path of a guide of the open lab; null when it can only be shared as a file. */
export function guidePath(guide: Guide): string | null {
  const own = ownPaths.get(guide);
  return own === undefined ? `/${useShare.getState().home?.id ?? ''}/guide/${guide.id}` : own;
}

/** Starts a guide of the open lab. */
export async function showGuide(id: string, mode: OpenMode = 'begin'): Promise<void> {
  const { home } = useShare.getState();
  const load = async () => ({ guide: home && (await loadGuide(home.id, id)) });
  const { guide } = (await loadOrNotify('The guide', load, () => void showGuide(id, mode))) ?? {};
  if (guide === null) notify(`This lab has no guide called “${id.slice(0, 40)}”.`, 'bad');
  // A copy, so that the guesses from an earlier pass through the guide are not reused.
  if (guide && useShare.getState().home === home) await beginGuide({ ...guide }, mode);
}

/** Starts a user-made guide with the scenario that it was made for. A guide of another lab opens that lab first. */
export async function openOwnGuide(own: OwnGuide, name: string, mode: OpenMode = 'goOn'): Promise<void> {
  // A talk shows labs, but is not their page.
  const home = isInTalk(useGuide.getState()) ? null : useShare.getState().home;
  if (own.lab === OWN_LAB && own.scenario && !(home && isRunning(own.scenario))) {
    const { openSystem } = await import('../../state/own-system');
    openSystem(own.scenario, { from: { onOpen: () => void openOwnGuide(own, name, mode) } });
    return;
  }
  if (home?.id !== own.lab) {
    openInOtherLab(own, name);
    return;
  }
  const load = async () => ({ lab: await labAtRevision(own, home.lab), path: await ownGuidePath(own) });
  const loaded = await loadOrNotify(
    'The scenario of this guide',
    load,
    () => void openOwnGuide(own, name, mode),
  );
  if (!loaded || useShare.getState().home !== home) return;
  const guide = { id: 'own', title: own.title, stops: own.stops };
  ownPaths.set(guide, loaded.path);
  ownGuides.set(guide, own);
  await beginGuide(guide, mode, loaded.lab ?? home.lab);
  if (!loaded.lab || isOfOtherEngine(own))
    notify(
      describeOtherVersion(
        guide.stops.flatMap(({ run }) => run?.inputs ?? []),
        false,
      ),
      'warn',
    );
}

/** Tells whether the page runs a user-built system with exactly these nodes. */
function isRunning({ nodes }: Scenario): boolean {
  const { home, hasArrived } = useShare.getState();
  const idsOf = (all: Scenario['nodes']): string => all.map(({ id }) => id).join();
  return hasArrived && home?.id === OWN_LAB && idsOf(home.lab.scenario.nodes) === idsOf(nodes);
}

function openInOtherLab(own: OwnGuide, name: string): void {
  if (!isKnownLab(own.lab)) {
    notify(`${name} was not opened: there is no lab called ${own.lab}.`, 'bad');
    return;
  }
  goToLab(own.lab, () => void openOwnGuide(own, name));
}

/** Opens `/raft/guide/tour` or `/raft/g/1.…`. With the suffix `/r/…`, it shows the result that somebody has sent. */
export async function openGuidePath(path: string): Promise<void> {
  const lab = useShare.getState().home?.id ?? '';
  const [, kind, code = '', segment, encodedResult = ''] = path.slice(lab.length + 1).split('/');
  const before = useGuide.getState().guide;
  const savesProgress = segment !== RESULT_SEGMENT;
  if (kind === 'guide') await showGuide(/^[a-z]*/i.exec(code)?.[0] ?? '', savesProgress ? 'goOn' : 'look');
  else {
    const read = await readGuideLink(lab, code);
    if (read.ok) await openOwnGuide(read.value, 'The link', savesProgress ? 'goOn' : 'look');
    else notify(read.problem, 'bad');
  }
  const { guide } = useGuide.getState();
  if (!guide || guide === before || savesProgress) return;
  const stored = await readResultCode(
    encodedResult,
    guide.id === 'own' ? guideFingerprint(guide) : null,
    `${lab}/${guide.id}`,
  );
  if (!stored.ok) {
    notify(`The result in the link was not opened: ${stored.problem}`, 'bad');
    return;
  }
  const result = migrateResult(stored.value, ownGuides.get(guide) ?? guide);
  const answered =
    result.mark === guideFingerprint(guide)
      ? guide
      : kind === 'guide' && (await openReleased(guide, result.mark));
  const submittedWork = answered && readWork(answered, result.answers, result.tries, result.acts);
  if (!answered && kind === 'guide')
    notify(
      `The answers in the link are for an unknown version of this ${guide.id}, so they were not judged.`,
      'warn',
    );
  else if (!submittedWork)
    notify('The answers in the link do not fit this guide, so it opens at its first slide.', 'bad');
  else {
    await goToSlide(answered.stops.length - 1);
    if (await applyWork(answered, submittedWork)) useGuide.setState({ sender: result, showsResult: true });
  }
}

/** Replaces the lab's guide with its released version that has this mark. @returns null when there is none */
async function openReleased({ id }: Guide, mark: string): Promise<Guide | null> {
  const { home } = useShare.getState();
  const released = home && (await loadReleasedGuide(home.id, id, mark));
  const lab = released && (await labAtRevision(released, home.lab));
  if (!lab || useShare.getState().home !== home) return null;
  const guide = { id, title: released.title, stops: released.stops };
  await beginGuide(guide, 'look', lab);
  notify(`This is the ${id} as the student saw it. ${OTHER_VERSION}`, 'warn');
  return guide;
}

/**
 * Reads what follows `/r/`. Version 1 has the answers, and for a lab's guide its revision.
 * @param fingerprint the fingerprint of a user-made guide, which is itself in the link
 */
async function readResultCode(
  code: string,
  fingerprint: string | null,
  guide: string,
): Promise<Checked<Omit<Result, 'atSec'> & { atSec: number | null }>> {
  const [, version, packed = ''] = /^(\d{1,3})\.([\w-]*)/.exec(code) ?? [];
  if (version !== undefined) return readResult(Number(version), packed);
  const [, answers = '', revision = FIRST_REVISIONS[guide] ?? ''] =
    /^([\dyn]*)(?:\.([\da-f]{8}))?/.exec(code) ?? [];
  return { ok: true, value: { mark: fingerprint ?? revision, name: '', atSec: null, answers, tries: {} } };
}

/**
 * Loads these answers as the user's progress, and has the worker judge them.
 * @returns whether the guide is still open
 */
async function applyWork(guide: Guide, work: Work): Promise<boolean> {
  const { lab } = useLab.getState();
  if (!lab || useGuide.getState().guide !== guide) return false;
  useGuide.setState({ ...work, turned: work.tries });
  const plan = { lab: guideLab(lab), guide };
  const correctAnswers = await runJob('rights', plan, null);
  const judged: Record<number, Judged> = {};
  for (const [slideIndex, knobs] of Object.entries(work.tries)) {
    const verdict = await runJob('tryGoal', { ...plan, index: Number(slideIndex) }, knobs);
    if (verdict) judged[Number(slideIndex)] = verdict;
  }
  if (useGuide.getState().guide !== guide) return false;
  useGuide.setState((state) => ({
    right: { ...correctAnswers, ...state.right },
    judged: { ...judged, ...state.judged },
  }));
  return true;
}

/**
 * `begin`: start at the first slide. `goOn`: resume where this browser left the guide. `look`: view somebody else's
 * result, without saving progress.
 */
type OpenMode = 'begin' | 'goOn' | 'look';

async function beginGuide(guide: Guide, mode: OpenMode, lab?: Lab): Promise<void> {
  const fingerprint = guideFingerprint(guide);
  const saved = mode === 'goOn' ? progressToResume(guide, fingerprint, ownGuides.get(guide)) : null;
  await startGuide(guide, saved?.index ?? 0, lab);
  if (saved && (await applyWork(guide, saved.work)) && !saved.isReload)
    notify('You go on where you were, with your answers.', 'calm', {
      title: 'Start over',
      run: () => void restartGuide(),
    });
  if (mode !== 'look') autosaveProgress(guide, fingerprint);
}

/** Returns to an earlier state, whose run is on screen again. A guide that was playing no longer leads the run. */
export function restoreGuide(state: GuideState): void {
  const { guide, phase, attempt, act } = state;
  const { log } = useLab.getState();
  if (log) noteGuideInputs(currentBranch(log).inputs);
  if (guide && guide !== useGuide.getState().guide) {
    useGuide.setState({ ...NO_GUIDE, guide, phase: 'astray' });
    resumeAutosave(guide);
  }
  const wasPlaying = phase === 'playing' || attempt?.isOver === false || act?.outcome === null;
  useGuide.setState({ ...state, phase: wasPlaying ? 'astray' : phase });
}

// Keep the open guide in the URL, so that it can be copied and survives a reload. Unrelated URLs are left unchanged.
useGuide.subscribe(({ guide }, before) => {
  const lab = useShare.getState().home?.id ?? '';
  const { hash } = location;
  if (guide === before.guide) return;
  const changed = guide ?? before.guide;
  // The plain URL of an outage already implies its guide.
  if (changed && isOutage(changed) && hash === `#/${lab}`) return;
  const path = guide && guidePath(guide);
  const urlHasOldGuide = before.guide !== null && hash.startsWith(`#${guidePath(before.guide) ?? '#'}`);
  if (path !== null && hash.startsWith(`#${path}`)) return;
  const leavesVariant = guide !== null && hash.startsWith(`#/${lab}/variant/`);
  if (urlHasOldGuide || leavesVariant || hash === `#/${lab}`)
    updateEntry({ guide: undefined }, `#${path ?? `/${lab}`}`);
});
