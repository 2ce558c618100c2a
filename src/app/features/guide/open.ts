/** Opens a lab's built-in guides, and user-made ones from a URL or a file. If that fails, the current run is kept. */
import { loadGuide } from '../../../labs/guides';
import { currentBranch } from '../../../run/shared/log';
import {
  describeOtherVersion,
  isOfOtherEngine,
  labAtRevision,
  OTHER_VERSION,
} from '../../../run/shared/saved-moment';
import { CHECK_VERSION } from '../../../run/shared/class-versions';
import {
  readAnswers,
  readFirstResult,
  versionOfLabGuide,
  versionOfOwnGuide,
  type GuideVersion,
} from '../../../run/shared/guide-versions';
import { isOutage, type Guide } from '../../../scenario/formats/guides/guide';
import { checkGuide, writeGuide, type OwnGuide } from '../../../scenario/formats/guides/guide-file';
import {
  disputedKeys,
  readResult,
  verdictsOn,
  WHY_DISPUTED,
} from '../../../scenario/formats/results/guide-result';
import { describeChanges, moveAnswers, questionsKey } from '../../../scenario/formats/results/questions';
import type { Lab } from '../../../scenario/lab/types';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { loadOrNotify } from '../../state/loading/on-demand';
import { notify, useLab } from '../../state/run/store';
import { goToLab } from '../share/go-to-lab';
import { isKnownLab } from '../share/title';
import { useShare } from '../../state/share';
import { ownGuidePath, readGuideLink } from './link';
import { goToSlide, restartGuide, startGuide } from './player';
import { isInTalk, NO_GUIDE, useGuide, type GuideState } from '../../state/guide';
import { updateEntry } from '../../state/history-entry';
import { fieldsOf } from '../../state/storage/storage';
import { noteGuideInputs } from './move-run';
import { applyWork } from './add-work';
import { resumeAutosave, resumePosition, startAutosave } from './autosave';
import { hasAnswers } from './walks';

export { leaveGuide, nextSlide, previousSlide, restartGuide } from './player';

/** In the path of a guide, this segment precedes a submitted result. */
const RESULT_SEGMENT = 'r';

/** Of all open guides but today's guides of labs. */
const versions = new WeakMap<Guide, GuideVersion>();

/** The version of a guide of the open lab; null when no lab is open. */
export function versionOf(guide: Guide): GuideVersion | null {
  const { home } = useShare.getState();
  return versions.get(guide) ?? (home && versionOfLabGuide(home.id, home.lab, guide));
}

/** The path of a guide of the open lab; null when it can only be shared as a file. */
export function guidePath(guide: Guide): string | null {
  const version = versions.get(guide);
  return version ? version.path : `/${useShare.getState().home?.id ?? ''}/guide/${guide.id}`;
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
  await beginOwnGuide(own, name, mode);
}

async function beginOwnGuide(own: OwnGuide, name: string, mode: OpenMode): Promise<void> {
  const { home } = useShare.getState();
  if (home?.id !== own.lab) return;
  const load = async () => ({ lab: await labAtRevision(own, home.lab), path: await ownGuidePath(own) });
  const loaded = await loadOrNotify(
    'The scenario of this guide',
    load,
    () => void openOwnGuide(own, name, mode),
  );
  if (!loaded || useShare.getState().home !== home) return;
  const guide = { id: 'own', title: own.title, stops: own.stops };
  versions.set(guide, versionOfOwnGuide(own, loaded.path));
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
  const { guideFile } = fieldsOf(history.state);
  if (typeof guideFile === 'string') {
    const read = checkGuide(JSON.parse(guideFile));
    if (read.ok && !before) await beginOwnGuide(read.value, 'The guide', 'goOn');
    return;
  }
  if (kind === 'guide') await showGuide(/^[a-z]*/i.exec(code)?.[0] ?? '', savesProgress ? 'goOn' : 'look');
  else {
    const read = await readGuideLink(lab, code);
    if (read.ok) await openOwnGuide(read.value, 'The link', savesProgress ? 'goOn' : 'look');
    else notify(read.problem, 'bad');
  }
  const { guide } = useGuide.getState();
  if (guide && guide !== before && !savesProgress) await openResult(guide, encodedResult);
}

/** Shows the result that follows `/r/` in the address of the open guide. */
async function openResult(opened: Guide, code: string): Promise<void> {
  const linked = versionOf(opened);
  if (!linked) return;
  const [, number, packed = ''] = /^(\d{1,3})\.([\w-]*)/.exec(code) ?? [];
  const sent =
    number === undefined
      ? { ok: true as const, value: readFirstResult(code, linked) }
      : await readResult({ version: Number(number), packed });
  const read = sent.ok ? await readAnswers(sent.value, linked) : sent;
  if (!sent.ok || !read.ok) {
    notify(`The result in the link was not opened: ${read.ok ? '' : read.problem}`, 'bad');
    return;
  }
  const { version } = read.value;
  const asksTheSame = questionsKey(version.guide) === questionsKey(linked.guide);
  const guide = asksTheSame ? opened : await openAnswered(opened, { ...version, path: linked.path });
  if (!guide) return;
  const { work, claims } = moveAnswers(read.value, version.guide, guide);
  await goToSlide(guide.stops.length - 1);
  if (!(await applyWork(guide, work))) return;
  const { right, judged } = useGuide.getState();
  const changes = version.origin === 'result' ? describeChanges(version.guide, linked.guide) : [];
  const remarks = [
    changes.length > 0 && `It answers another version of this guide: ${changes.join('; ')}. ${CHECK_VERSION}`,
    linked.id === null &&
      'The questions are those in the student’s link. “Teach a class” compares them with yours.',
    disputedKeys(verdictsOn(work, right, judged), claims).length > 0 &&
      `The result claims another verdict. ${WHY_DISPUTED}`,
  ].filter((remark) => remark !== false);
  const { name, atSec } = sent.value;
  useGuide.setState({ sender: { name, atSec, remarks }, showsResult: true });
}

/** Replaces the open guide with the version that a result answers. @returns null when it was not opened */
async function openAnswered({ id }: Guide, version: GuideVersion): Promise<Guide | null> {
  const { home } = useShare.getState();
  if (home?.id !== version.guide.lab) {
    notify(
      `The result in the link was not opened: its guide belongs to the lab ${version.guide.lab}.`,
      'bad',
    );
    return null;
  }
  const lab = await labAtRevision(version.guide, home.lab);
  if (useShare.getState().home !== home) return null;
  const guide = { id, title: version.guide.title, stops: version.guide.stops };
  versions.set(guide, version);
  await beginGuide(guide, 'look', lab ?? home.lab);
  if (version.origin === 'released' || !lab)
    notify(`This is the ${version.id ?? 'guide'} as the student saw it. ${OTHER_VERSION}`, 'warn');
  return guide;
}

/**
 * `begin`: start at the first slide. `goOn`: resume where this browser left the guide. Both keep the stored answers.
 * `look`: show somebody else's result, or a talk, and neither load nor save progress.
 */
type OpenMode = 'begin' | 'goOn' | 'look';

async function beginGuide(guide: Guide, mode: OpenMode, lab?: Lab): Promise<void> {
  const own = versions.get(guide)?.guide;
  const position = mode === 'goOn' ? resumePosition(guide, own) : null;
  await startGuide(guide, position?.index ?? 0, lab);
  if (mode === 'look') return;
  await startAutosave(guide, own);
  const state = useGuide.getState();
  if (state.guide === guide && hasAnswers(state) && !position?.isReload)
    notify(
      position?.index ? 'You go on where you were, with your answers.' : 'Your earlier answers are kept.',
      'calm',
      { title: 'Start over', run: () => void restartGuide() },
    );
}

/** Returns to an earlier state, whose run is on screen again. A guide that was playing no longer leads the run. */
export function restoreGuide(state: GuideState): void {
  const { guide, phase, attempt, act } = state;
  const { log } = useLab.getState();
  if (log) noteGuideInputs(currentBranch(log).inputs);
  if (guide && guide !== useGuide.getState().guide) {
    useGuide.setState({ ...NO_GUIDE, guide, phase: 'astray' });
    void resumeAutosave(guide);
  }
  const wasPlaying = phase === 'playing' || attempt?.isOver === false || act?.outcome === null;
  useGuide.setState({ ...state, phase: wasPlaying ? 'astray' : phase });
}

// Keep the open guide in the URL, so that it can be copied and survives a reload. Unrelated URLs are left unchanged.
useGuide.subscribe(({ guide }, before) => {
  const lab = useShare.getState().home?.id ?? '';
  const { hash } = location;
  if (guide === before.guide) return;
  const version = guide && versions.get(guide);
  const guideFile = version?.origin === 'file' ? JSON.stringify(writeGuide(version.guide)) : undefined;
  updateEntry({ guideFile });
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
