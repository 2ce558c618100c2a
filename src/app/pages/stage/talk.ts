/** Navigates the run on screen through the slides of a talk. */
import { guideIds, loadGuide } from '../../../labs/guides';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { lessonStepSentence } from '../../../drawing/text/lesson-narration';
import { openLessonStep } from '../../features/lesson/player';
import { currentLessonStep, offerLesson, useLesson } from '../../state/lesson/store';
import { openGuidePath } from '../../features/guide/open';
import { goToSlide, leaveGuide, nextSlide, startGuide } from '../../features/guide/player';
import { useGuide } from '../../state/guide';
import { textOf } from '../../features/narration/hold';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { defaultStartOf } from '../../state/run/run-position';
import { showLabOfSlide, useLab } from '../../state/run/store';
import { dismissBanners, useShare } from '../../state/share';
import { setOpenViews } from '../../state/open-views';
import { savedPosition, savePosition } from './position';
import { talkPartsOf, indexOfSlide, type TalkSlide } from './slides';
import { BEFORE_START, isOver, NO_TALK, currentPhase, currentSlide, useTalk } from './talk-store';

/** The tail of the queue of transitions. They run one at a time, however fast the remote is pressed. */
let queue: Promise<void> = Promise.resolve();
let pendingMoves = 0;

/**
 * A key press this soon after the run has reached a slide by itself was meant to skip to that slide, and is ignored.
 */
const LATE_PRESS_MS = 500;
let isPlayingToSlide = false;
let arrivedMs = -Infinity;

function noteArrival(): void {
  if (pendingMoves > 0) return;
  const phase = currentPhase();
  if (isPlayingToSlide && phase === 'standing') arrivedMs = performance.now();
  isPlayingToSlide = phase === 'playing' && (isPlayingToSlide || controller.playing);
}

export function enqueueMove(move: () => void | Promise<void>): Promise<void> {
  pendingMoves++;
  isPlayingToSlide = false;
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
    if (!(await resumeTalk())) setSlides(useGuide.getState().guide ?? defaultGuide);
  });
}

/** Returns to the slide that was shown before a reload. @returns whether there was one */
async function resumeTalk(): Promise<boolean> {
  const position = savedPosition();
  if (!position) return false;
  const { slide, path, hasEnded, outcomes } = position;
  if (path && !useGuide.getState().guide) await openGuidePath(path);
  setSlides(path === undefined ? defaultGuide : useGuide.getState().guide);
  setCurrentSlide(slide.part, slide.index);
  const { at, slides } = useTalk.getState();
  if (at === BEFORE_START) return false;
  await openSlide(at);
  useTalk.setState({ outcomes, at: hasEnded ? slides.length : at });
  return true;
}

/** Sets the slides of the talk. Any guide other than the lab's default is the whole talk, without the lesson steps. */
function setSlides(guide: Guide | null): void {
  const lesson = guide === defaultGuide ? useLesson.getState().lesson : null;
  const [slides, secondPart] = talkPartsOf(lesson, guide);
  useTalk.setState({ lesson, guide, slides, secondPart, at: BEFORE_START, outcomes: {} });
  setCurrentSlide('lessonStep', currentLessonStep(useLab.getState())?.index ?? BEFORE_START);
}

function addSecondPart(): void {
  useTalk.setState(({ slides, secondPart }) => ({ slides: [...slides, ...secondPart], secondPart: [] }));
}

/** Sets the current slide. Reaching a slide of the second part adds that part to the talk. */
function setCurrentSlide(part: TalkSlide['part'], index: number): void {
  if (indexOfSlide(useTalk.getState().secondPart, part, index) >= 0) addSecondPart();
  useTalk.setState(({ slides }) => ({ at: indexOfSlide(slides, part, index) }));
}

/**
 * Updates the talk from the guide's state: a guide reaches slides by itself, and other shortcuts open and close guides.
 */
function syncWithGuide(): void {
  const [{ guide, index }, talk] = [useGuide.getState(), useTalk.getState()];
  if (talk.slides.length === 0 || (guide === talk.guide && isOver(talk))) return;
  if (guide ? guide !== talk.guide : currentSlide(talk)?.part === 'guide') setSlides(guide ?? defaultGuide);
  if (guide) setCurrentSlide('guide', index);
}

/** @returns a function that ends the talk */
export function followTalk(): () => void {
  const unsubscribeGuide = useGuide.subscribe(() => {
    if (pendingMoves === 0) syncWithGuide();
    noteArrival();
  });
  const unsubscribeRun = useLab.subscribe(noteArrival);
  const stopSaving = useTalk.subscribe((talk) => {
    savePosition(talk, talk.guide === defaultGuide);
  });
  return () => {
    stopSaving();
    unsubscribeGuide();
    unsubscribeRun();
    useTalk.setState(NO_TALK);
  };
}

/** @param shouldPlay a lesson step is played from its start; otherwise the run is paused at the step's outcome */
async function openSlide(at: number, shouldPlay = false): Promise<void> {
  const { slides, guide } = useTalk.getState();
  const [slide, { home }] = [slides[at], useShare.getState()];
  if (!slide) return;
  if (slide.part === 'guide' && guide) {
    await (useGuide.getState().guide === guide ? goToSlide(slide.index) : startGuide(guide, slide.index));
  } else if (home) {
    leaveGuide();
    const { lesson } = useLesson.getState();
    const isOpen = await (slide.part === 'lessonStep'
      ? openLessonStep(slide.index, shouldPlay)
      : controller.openUndoable('go to the opening', defaultStartOf(home.lab, lesson?.opening ?? {})));
    if (!isOpen) return;
    offerLesson();
    showLabOfSlide(home.lab);
    dismissBanners();
    if (!useLab.getState().hasChosenSpeed) controller.setSpeed(home.lab.scenario.pace);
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
export function jumpToSlide(at: number): Promise<void> {
  return enqueueMove(() => openSlide(at));
}

export function beginSecondPart(): Promise<void> {
  return enqueueMove(() => {
    const first = useTalk.getState().slides.length;
    addSecondPart();
    return openSlide(first);
  });
}

/** Plays to the next slide. If the run is already playing towards it, skips to it. */
export function advanceTalk(): Promise<void> {
  if (performance.now() - arrivedMs < LATE_PRESS_MS) return queue;
  return enqueueMove(async () => {
    const talk = useTalk.getState();
    const [slide, next] = [currentSlide(talk), talk.slides[talk.at + 1]];
    if (slide?.part === 'guide' && next?.part === 'guide') await nextSlide();
    else if (slide?.part === 'lessonStep' && currentPhase() === 'playing') await skipLessonStep();
    else if (next) await openSlide(talk.at + 1, true);
    else if (slide) {
      controller.pause();
      useTalk.setState({ at: talk.slides.length });
    }
  });
}

/** Jumps back to the last slide that the run has left. */
export function rewindTalk(): Promise<void> {
  return enqueueMove(async () => {
    const talk = useTalk.getState();
    const phase = currentPhase();
    // While a lesson step plays, `at` is already that step. While a guide plays, `at` is the slide that it left.
    const hasLeftSlide = phase === 'astray' || (phase === 'playing' && currentSlide(talk)?.part === 'guide');
    const hasAct = useGuide.getState().act !== null;
    if (talk.at !== BEFORE_START)
      await openSlide(Math.max(0, hasLeftSlide || hasAct ? talk.at : talk.at - 1));
  });
}

/** Returns to the start of the current slide or, if the run is already there, to the first slide. */
export function restartSlide(): Promise<void> {
  return enqueueMove(() => {
    const [{ at }, phase] = [useTalk.getState(), currentPhase()];
    if (at === BEFORE_START) return controller.seek(0);
    return openSlide(phase === 'standing' && !useGuide.getState().act ? 0 : at, phase === 'playing');
  });
}
