/** Navigates the run on screen through the slides of a talk. */
import { guideIds, loadGuide } from '../../../labs/guides';
import type { Guide } from '../../../scenario/guide';
import { lessonStepSentence } from '../../state/lesson/narration';
import { openLessonStep } from '../../features/lesson/player';
import { currentLessonStep, useLesson } from '../../state/lesson/store';
import { goToStop, leaveGuide, nextStop, startGuide } from '../../features/guide/player';
import { useGuide } from '../../state/guide';
import { textOf } from '../../features/narration/hold';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { defaultStartOf } from '../../state/run/place';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { setOpenViews } from '../../state/open-views';
import { talkPartsOf, indexOfStop, type TalkStop } from './stops';
import { BEFORE_START, isOver, NO_TALK, currentPhase, currentStop, useTalk } from './talk-store';

/** The tail of the queue of transitions. They run one at a time, however fast the remote is pressed. */
let queue: Promise<void> = Promise.resolve();
let pendingMoves = 0;

/**
 * A key press this soon after the run has reached a slide by itself was meant to skip to that slide, and is ignored.
 */
const LATE_PRESS_MS = 500;
let isOnTheWay = false;
let arrivedMs = -Infinity;

function noteArrival(): void {
  if (pendingMoves > 0) return;
  const phase = currentPhase();
  if (isOnTheWay && phase === 'standing') arrivedMs = performance.now();
  isOnTheWay = phase === 'playing' && (isOnTheWay || controller.playing);
}

export function enqueueMove(move: () => void | Promise<void>): Promise<void> {
  pendingMoves++;
  isOnTheWay = false;
  useTalk.setState({ isMoving: true });
  const moved = queue.then(move).finally(() => {
    syncWithGuide();
    useTalk.setState({ isMoving: --pendingMoves > 0 });
  });
  queue = moved.catch(() => undefined);
  return moved;
}

/** The lab's talk, or else its tour. */
let defaultGuide: Guide | null = null;

/** Builds the list of slides for the open lab. A guide or a lesson step that is already on screen sets the position. */
export function planTalk(): Promise<void> {
  return enqueueMove(async () => {
    const { labId } = useLab.getState();
    const load = async () => ({ guide: await loadGuide(labId, guideIds(labId).at(-1) ?? '') });
    defaultGuide = (await loadOrNotify('The guide', load, () => void planTalk()))?.guide ?? null;
    setStops(useGuide.getState().guide ?? defaultGuide);
  });
}

/** Sets the slides of the talk. Any guide other than the lab's default is the whole talk, without the lesson steps. */
function setStops(guide: Guide | null): void {
  const lesson = guide === defaultGuide ? useLesson.getState().lesson : null;
  const [stops, more] = talkPartsOf(lesson, guide);
  useTalk.setState({ lesson, guide, stops, more, at: BEFORE_START, outcomes: {} });
  setCurrentStop('lessonStep', currentLessonStep(useLab.getState())?.index ?? BEFORE_START);
}

function addSecondPart(): void {
  useTalk.setState(({ stops, more }) => ({ stops: [...stops, ...more], more: [] }));
}

/** Sets the current slide. Reaching a slide of the second part adds that part to the talk. */
function setCurrentStop(part: TalkStop['part'], index: number): void {
  if (indexOfStop(useTalk.getState().more, part, index) >= 0) addSecondPart();
  useTalk.setState(({ stops }) => ({ at: indexOfStop(stops, part, index) }));
}

/**
 * Updates the talk from the guide's state: a guide reaches slides by itself, and other shortcuts open and close guides.
 */
function syncWithGuide(): void {
  const [{ guide, index }, talk] = [useGuide.getState(), useTalk.getState()];
  if (talk.stops.length === 0 || (guide === talk.guide && isOver(talk))) return;
  if (guide ? guide !== talk.guide : currentStop(talk)?.part === 'guide') setStops(guide ?? defaultGuide);
  if (guide) setCurrentStop('guide', index);
}

/** @returns a function that ends the talk */
export function followTalk(): () => void {
  const end = useGuide.subscribe(() => {
    if (pendingMoves === 0) syncWithGuide();
    noteArrival();
  });
  const endOfRun = useLab.subscribe(noteArrival);
  return () => {
    end();
    endOfRun();
    useTalk.setState(NO_TALK);
  };
}

/** @param shouldPlay a lesson step is played from its start; otherwise the run is paused at the step's outcome */
async function openStop(at: number, plays = false): Promise<void> {
  const { stops, guide } = useTalk.getState();
  const [stop, { home }] = [stops[at], useShare.getState()];
  if (!stop || !home) return;
  if (stop.part === 'guide' && guide) {
    await (useGuide.getState().guide === guide ? goToStop(stop.index) : startGuide(guide, stop.index));
  } else {
    leaveGuide();
    const { lesson } = useLesson.getState();
    const isOpen = await (stop.part === 'lessonStep'
      ? openLessonStep(stop.index, plays)
      : controller.openUndoable('go to the opening', defaultStartOf(home.lab, lesson?.opening ?? {})));
    if (!isOpen) return;
    useLesson.setState({ isOffered: true });
    useLab.setState({ lab: home.lab, selection: null, step: null });
    useShare.setState({ arrival: null, offer: null });
    controller.setSpeed(home.lab.scenario.pace);
    setOpenViews(home.id, []);
    noteOutcome();
  }
  useTalk.setState({ at });
}

async function skipLessonStep(): Promise<void> {
  const staged = currentLessonStep(useLab.getState());
  controller.pause();
  if (staged) await controller.runUntil(staged.toldUs);
  controller.refresh();
}

function noteOutcome(): void {
  const [{ lesson, outcomes }, staged] = [useTalk.getState(), currentLessonStep(useLab.getState())];
  const narration = lesson && staged && lessonStepSentence(lesson, staged, staged.toldUs);
  if (narration) useTalk.setState({ outcomes: { ...outcomes, [staged.index]: textOf(narration) } });
}

/** Jumps to a slide, wherever the run is. */
export function jumpToStop(at: number): Promise<void> {
  return enqueueMove(() => openStop(at));
}

export function beginSecondPart(): Promise<void> {
  return enqueueMove(() => {
    const first = useTalk.getState().stops.length;
    addSecondPart();
    return openStop(first);
  });
}

/** Plays to the next slide. If the run is already playing towards it, skips to it. */
export function advanceTalk(): Promise<void> {
  if (performance.now() - arrivedMs < LATE_PRESS_MS) return queue;
  return enqueueMove(async () => {
    const talk = useTalk.getState();
    const [stop, next] = [currentStop(talk), talk.stops[talk.at + 1]];
    if (stop?.part === 'guide' && next?.part === 'guide') await nextStop();
    else if (stop?.part === 'lessonStep' && currentPhase() === 'playing') await skipLessonStep();
    else if (next) await openStop(talk.at + 1, true);
    else if (stop) {
      controller.pause();
      useTalk.setState({ at: talk.stops.length });
    }
  });
}

/** Jumps back to the last slide that the run has left. */
export function rewindTalk(): Promise<void> {
  return enqueueMove(async () => {
    const talk = useTalk.getState();
    const phase = currentPhase();
    // While a lesson step plays, `at` is already that step. While a guide plays, `at` is the slide that it left.
    const isLeft = phase === 'astray' || (phase === 'playing' && currentStop(talk)?.part === 'guide');
    const hasAct = useGuide.getState().act !== null;
    if (talk.at !== BEFORE_START) await openStop(Math.max(0, isLeft || hasAct ? talk.at : talk.at - 1));
  });
}

/** Returns to the start of the current slide or, if the run is already there, to the first slide. */
export function restartStop(): Promise<void> {
  return enqueueMove(() => {
    const [{ at }, phase] = [useTalk.getState(), currentPhase()];
    if (at === BEFORE_START) return controller.seek(0);
    return openStop(phase === 'standing' && !useGuide.getState().act ? 0 : at, phase === 'playing');
  });
}
