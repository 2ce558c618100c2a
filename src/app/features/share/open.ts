/**
 * Opens a lab, or a moment (a run and a position in it) from a URL, a file or a draft. If opening fails, the page stays
 * unchanged.
 */
import { navigate } from 'wouter/use-hash-location';
import {
  describeOtherVersion,
  isSameRun,
  OTHER_VERSION,
  pointsAtNumber,
} from '../../../run/shared/saved-moment';
import { currentBranch } from '../../../run/shared/log';
import type { Lesson } from '../../../scenario/lab/lesson';
import type { Moment } from '../../../scenario/formats/links/moment';
import { labRevision } from '../../../scenario/formats/revision';
import type { Lab } from '../../../scenario/lab/types';
import { CODE_LAB, OUTAGE_LAB, OWN_LAB } from '../../../scenario/system/types';
import { savedVariantProblem } from '../../../scenario/lab/variant-id';
import { restoreSelectedMessage } from '../../diagram/canvas/letter/select-message';
import { restoreLessonStep } from '../lesson/player';
import { enterLesson, useLesson } from '../../state/lesson/store';
import { variantIdInUrl } from '../variants/address';
import { openVariantInUrl, variantStartInUrl } from '../variants/open-variant';
import { GuideCard } from '../guide/lazy-card';
import { pointAtSection } from '../panels/point-at';
import { withGuides } from '../guide/with-guides';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { restoreContext } from '../../state/run/experiments';
import { endNavigation } from '../../state/run/history';
import type { ErrorLocator, RunStart } from '../../state/run/run-position';
import { showStep } from '../../state/run/steps';
import { notify, restoreLabView, select, useLab } from '../../state/run/store';
import { loadWithRetry } from '../../state/run/load-with-retry';
import { restoreLinkZoom } from '../../charts/live/link-zoom';
import { followRequest, replayRequest } from '../../state/why/ask-why';
import { displayModeOf, pathOf } from '../../state/address';
import { isCompareAddress } from '../../state/compare-tab';
import { encodedMomentIn, momentLink } from './link';
import { startOfMoment, type MomentStart } from '../../state/run/start';
import { setParentSystem, useShare } from '../../state/share';
import { showPanel } from '../../state/sheet';
import { showCodeOnStage } from '../../state/stage';
import { fieldsOf } from '../../state/storage/storage';
import { openStoredViews } from './stored-views';
import { isKnownLab, labTitle } from './title';
import { describeMoment } from './words';

/** Names for lazily loaded code, for the error message if it fails to load. */
const SCENARIO_LABEL = 'The scenario of this moment';
const LINK_READER_LABEL = 'The code that reads links';

const loadReader = () => import('./read-link');
const loadExperiments = () => import('../panels/open-experiment');

/** A replay that takes longer gets a progress banner. */
const SLOW_REPLAY_MS = 600;

interface IncomingMoment {
  moment: Moment;
  /** Names the source in messages, such as "The link". */
  name: string;
  /** Adds the position in the source file to an error message. */
  placed?: ErrorLocator;
}

/** A moment of another lab, held until the navigation to that lab is complete. */
let pendingMoment: IncomingMoment | null = null;

/** What to do once the moment of this name is on screen, which may be on another page. */
let pendingCallback: { name: string; onOpen?: () => void } | null = null;

/** A lab to open. For a user-built system, it comes with the start of its run. */
export interface LabToOpen {
  lab: Lab;
  start?: RunStart;
  /** The saved moment at which the lab opens. */
  brought?: IncomingMoment;
  /** See `useShare`. */
  loadDesign?: () => Promise<Lab>;
  back?: string;
  onOpen?: () => void;
}

/**
 * Opens a lab at the moment in the URL, or otherwise at its beginning. A URL that names only the lab starts with the
 * lesson's initial knob values.
 */
export async function enterLab(
  id: string,
  lab: Lab,
  isMounted: () => boolean,
  lesson: Lesson | null = null,
  ownSystem: Omit<LabToOpen, 'lab'> = {},
): Promise<void> {
  const encoded = (ownSystem.start ?? ownSystem.brought) ? null : encodedMomentIn(location.hash, id);
  const linked =
    encoded === null
      ? null
      : await (await loadWithRetry(LINK_READER_LABEL, loadReader, isMounted)).readLink(id, encoded);
  if (!isMounted()) return;
  const incoming = pendingMoment?.moment.lab === id ? pendingMoment : ownSystem.brought;
  pendingMoment = null;
  const previous = endNavigation(id);
  const moment = incoming?.moment ?? (linked?.ok ? linked.value : null);
  const home = { id, lab, revision: labRevision(lab) };
  const awaitsGuide = urlNamesGuide(id);
  useShare.setState({
    home,
    loadDesign: ownSystem.loadDesign,
    back: ownSystem.back,
    awaitsGuide,
    offer: null,
    arrival: null,
    shared: null,
  });
  const variant = moment ? null : variantStartInUrl(id, lab, lesson);
  const offersLesson = variant !== null || (!moment && isPlainLabUrl());
  enterLesson(lab, lesson, offersLesson);
  const parentSystem = incoming && useShare.getState().whole;
  setParentSystem(parentSystem?.moment.lab === id ? null : (parentSystem ?? null));
  if (previous) {
    const { spec, position } = previous.place;
    const start = { spec, at: position, name: 'Your run' };
    const isReopened = await withReplayBanner(position.us, () => controller.openLab(id, lab, start));
    if (!isReopened || !isMounted()) return;
    await restoreContext(previous.place);
    previous.arrived();
    return;
  }
  if (awaitsGuide) void GuideCard.preload();
  const start = moment && (await loadWithRetry(SCENARIO_LABEL, () => startOfMoment(moment, home), isMounted));
  if (!isMounted()) return;
  const name = incoming?.name ?? 'The link';
  const locateError = incoming?.placed;
  const opened = await withReplayBanner(moment?.us ?? ownSystem.start?.at?.us, () =>
    controller.openLab(
      id,
      lab,
      start ? { ...start, name, placed: locateError } : variant?.ok ? variant.value : ownSystem.start,
      offersLesson ? lesson?.opening : {},
    ),
  );
  if (!isMounted()) return;
  if (linked?.ok === false) notify(linked.problem, 'bad');
  if (variant?.ok === false) notify(variant.problem, 'warn');
  if (opened && moment && start) await restoreViewState(moment, start, name);
  else await openGuideFromUrl(id);
  if (opened && useShare.getState().whole) controller.play();
}

function isPlainLabUrl(): boolean {
  const displayMode = displayModeOf(location.hash);
  return (
    (displayMode.length === 0 || displayMode.includes('beats') || isCompareAddress(location.hash)) &&
    /^\/[\w-]+(\/code|\/story\/[\w-]+)?\/?$/.test(pathOf(location.hash))
  );
}

/** The path in the URL. An outage's URL without further segments is an alias for its tour. */
function currentPath(lab: string): string {
  const path = pathOf(location.hash);
  return lab.startsWith(OUTAGE_LAB) && path.replace(/\/$/, '') === `/${lab}` ? `/${lab}/guide/tour` : path;
}

/** A guide that is too large for an address is in the history entry. */
export function urlNamesGuide(lab: string): boolean {
  return (
    typeof fieldsOf(history.state).guideFile === 'string' ||
    ['guide', 'g'].some((part) => currentPath(lab).startsWith(`/${lab}/${part}/`))
  );
}

function showCode(): void {
  // An embed has no panels, and must not change those of the visitor's own page.
  if (!displayModeOf(location.hash).includes('embed')) showPanel('code');
  showCodeOnStage(true);
}

/** Opens the guide, the experiment, the Code panel or the story's section that the URL names, if any. */
async function openGuideFromUrl(lab: string): Promise<void> {
  const path = currentPath(lab);
  if (urlNamesGuide(lab)) await withGuides((code) => code.openGuidePath(path));
  else if (path.startsWith(`/${lab}/experiment/`))
    await (
      await loadOrNotify(LINK_READER_LABEL, loadExperiments, () => void openGuideFromUrl(lab))
    )?.openExperiment(path);
  else if (path.replace(/\/$/, '') === `/${lab}/code`) showCode();
  else if (path.startsWith(`/${lab}/story/`)) pointAtSection(path.split('/')[3] ?? '');
  else if (path.startsWith(`/${lab}/r/`))
    notify(
      'This result belongs to a guide in a file. Give the link and that file to “Read the results of a class”.',
      'warn',
    );
}

/** Handles a change of the URL within the current lab: opens the moment, variant, guide or experiment that it names. */
export async function handleUrlChange(): Promise<void> {
  const { home } = useShare.getState();
  const encoded = home ? encodedMomentIn(location.hash, home.id) : null;
  if (!home || home.id === OWN_LAB || home.id.startsWith(CODE_LAB)) return;
  if (variantIdInUrl(home.id) !== null) return openVariantInUrl(home.id, home.lab);
  if (encoded === null) return openGuideFromUrl(home.id);
  const reader = await loadOrNotify(LINK_READER_LABEL, loadReader, () => void handleUrlChange());
  if (!reader) return;
  const linked = await reader.readLink(home.id, encoded);
  if (linked.ok) await openMoment(linked.value, 'The link');
  else notify(linked.problem, 'bad');
}

/**
 * Opens a moment in place of the current run. If this fails, the current run stays. A moment of another lab opens that
 * lab first.
 * @param name names the source of the moment in messages, such as "The link"
 * @param locateError adds the position in a file to an error message
 */
export async function openMoment(moment: Moment, name: string, locateError?: ErrorLocator): Promise<boolean> {
  if (moment.program) {
    // The exercise page accepts external code only through its URL, so that the learner's draft is not replaced.
    pendingMoment = { moment, name, placed: locateError };
    navigate((await momentLink(moment, '')).slice(1));
    return true;
  }
  if (moment.scenario) {
    const opener = await loadOrNotify(
      SCENARIO_LABEL,
      () => import('../open-system/open'),
      () => void openMoment(moment, name),
    );
    await opener?.openOwnMoment(moment, name);
    return opener !== null;
  }
  const { home } = useShare.getState();
  if (!home) return false;
  if (moment.lab !== home.id) return openInOtherLab(moment, name, locateError);
  return reopenMoment(moment, name, locateError);
}

/** Opens a moment of the open lab in place of the current run. */
export async function reopenMoment(
  moment: Moment,
  name: string,
  locateError?: ErrorLocator,
): Promise<boolean> {
  const { home } = useShare.getState();
  if (!home) return false;
  const start = await loadOrNotify(
    SCENARIO_LABEL,
    () => startOfMoment(moment, home),
    () => void openMoment(moment, name, locateError),
  );
  if (!start) return false;
  const undoLabel = `open ${name.replace(/^(The|Your) /, (word) => word.toLowerCase())}`;
  const opened = await withReplayBanner(moment.us, () =>
    controller.openUndoable(undoLabel, { ...start, name, placed: locateError, playing: false }),
  );
  if (!opened) return false;
  await restoreViewState(moment, start, name);
  return true;
}

/** Opens a moment from any page, also from one that shows no lab or, like a talk, shows it under another address. */
export async function goToMoment(moment: Moment, name: string, onOpen?: () => void): Promise<boolean> {
  pendingCallback = { name, onOpen };
  const isInItsLab = `${pathOf(location.hash)}/`.startsWith(`/${moment.lab}/`);
  return isInItsLab || moment.scenario || moment.program
    ? openMoment(moment, name)
    : openInOtherLab(moment, name);
}

function openInOtherLab(moment: Moment, name: string, locateError?: ErrorLocator): boolean {
  const isKnown = isKnownLab(moment.lab);
  if (isKnown) {
    pendingMoment = { moment, name, placed: locateError };
    navigate(`/${moment.lab}`);
  } else notify(`${name} was not opened: there is no lab called ${moment.lab}.`, 'bad');
  return isKnown;
}

/** Calls `open`. If the replay up to `us` is slow, shows a banner with a button that stops it. */
export async function withReplayBanner(
  us: number | undefined,
  open: () => Promise<boolean>,
): Promise<boolean> {
  if (us === undefined) return open();
  const timer = setTimeout(() => {
    useShare.setState({ replayingUs: us });
  }, SLOW_REPLAY_MS);
  const opened = await open();
  clearTimeout(timer);
  useShare.setState({ replayingUs: null });
  return opened;
}

/** Restores the state of the page for an opened moment, and shows what was opened. */
async function restoreViewState(
  moment: Moment,
  { lab, known: isKnownRevision }: MomentStart,
  name: string,
): Promise<void> {
  restoreLabView(lab, moment.speed);
  if (moment.selection?.kind !== 'message') restoreSelection(moment.selection);
  void openStoredViews(moment.lab, moment.views);
  restoreLinkZoom(moment);
  if (moment.code) showCode();
  const problem = savedVariantProblem(moment, useLesson.getState().lesson);
  if (problem !== null) notify(problem, 'warn');
  if (pendingCallback?.name === name) pendingCallback.onOpen?.();
  pendingCallback = null;
  const actual = await controller.request('moment', {});
  const isSame = isKnownRevision && actual && isSameRun(moment, { ...actual.position, hash: actual.hash });
  const warning = isSame
    ? null
    : describeOtherVersion(currentBranch(moment.log).inputs, pointsAtNumber(moment));
  const line = `${name}: ${describeMoment(labTitle(moment.lab, moment.scenario), moment)}`;
  useShare.setState({ arrival: { line, warning: warning && OTHER_VERSION } });
  // An embed and the stage have no banner, and a banner has room for one sentence.
  const hasBanner = !displayModeOf(location.hash).some((mode) => mode === 'embed' || mode === 'stage');
  if (warning !== null && (!hasBanner || warning !== OTHER_VERSION)) notify(warning, 'warn');
  if (moment.beat !== undefined) void restoreLessonStep(moment.beat, moment.pressUs);
  if (isSame) await restorePointers(moment);
  // A step of the protocol would move the run on from its time.
  else if (moment.step) await showStep('event', null);
}

/** Restores what a moment names by number. That needs the same run. */
async function restorePointers({ selection, why, followed, step }: Moment): Promise<void> {
  if (selection?.kind === 'message') restoreSelection(selection);
  if (why !== undefined) void replayRequest(why, true);
  else if (followed !== undefined) void followRequest({ request: followed });
  else if (step) await showStep(step.size, step.follows);
}

/** Selects what a moment or a slide names. A message opens its card, as after a click. */
export function restoreSelection(saved: Moment['selection']): void {
  const selection = validSelection(saved);
  if (selection?.kind === 'message') restoreSelectedMessage(selection);
  select(selection);
}

/** Null if the selected element does not exist in this run. */
function validSelection(selection: Moment['selection']): Moment['selection'] {
  const { opened } = useLab.getState();
  if (selection?.kind === 'node')
    return opened?.nodes.some(({ id }) => id === selection.id) ? selection : null;
  if (selection?.kind === 'link') {
    const { from, to } = selection;
    return opened?.links.some((link) => link.from === from && link.to === to) ? selection : null;
  }
  return selection && opened?.links[selection.link] ? selection : null;
}
