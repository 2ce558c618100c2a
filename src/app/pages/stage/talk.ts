/** Navigates the run on screen through the stops (slides) of a talk. */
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
import { partsOf, placeOf, type TalkStop } from './stops';
import { BEFORE, isOver, NO_TALK, phaseNow, stopOf, useTalk } from './talk-store';

/** The tail of the queue of transitions. They run one at a time, however fast the remote is pressed. */
let turn: Promise<void> = Promise.resolve();
let moves = 0;

/** A key press this soon after the run has reached a stop by itself was meant to skip to that stop, and is ignored. */
const LATE_MS = 500;
let isOnTheWay = false;
let arrivedMs = -Infinity;

function noteArrival(): void {
  if (moves > 0) return;
  const phase = phaseNow();
  if (isOnTheWay && phase === 'standing') arrivedMs = performance.now();
  isOnTheWay = phase === 'playing' && (isOnTheWay || controller.playing);
}

export function inTurn(move: () => void | Promise<void>): Promise<void> {
  moves++;
  isOnTheWay = false;
  useTalk.setState({ isMoving: true });
  const moved = turn.then(move).finally(() => {
    follow();
    useTalk.setState({ isMoving: --moves > 0 });
  });
  turn = moved.catch(() => undefined);
  return moved;
}

/** The lab's talk, or else its tour. */
let ownGuide: Guide | null = null;

/** Builds the list of stops for the open lab. A guide or a lesson step that is already on screen sets the position. */
export function planTalk(): Promise<void> {
  return inTurn(async () => {
    const { labId } = useLab.getState();
    const load = async () => ({ guide: await loadGuide(labId, guideIds(labId).at(-1) ?? '') });
    ownGuide = (await loadOrNotify('The guide', load, () => void planTalk()))?.guide ?? null;
    plan(useGuide.getState().guide ?? ownGuide);
  });
}

/** Sets the stops of the talk. Any guide other than the lab's default is the whole talk, without the lesson steps. */
function plan(guide: Guide | null): void {
  const lesson = guide === ownGuide ? useLesson.getState().lesson : null;
  const [stops, more] = partsOf(lesson, guide);
  useTalk.setState({ lesson, guide, stops, more, at: BEFORE, outcomes: {} });
  notePlace('lessonStep', currentLessonStep(useLab.getState())?.index ?? BEFORE);
}

function addSecondPart(): void {
  useTalk.setState(({ stops, more }) => ({ stops: [...stops, ...more], more: [] }));
}

/** Sets the current stop. Reaching a stop of the second part adds that part to the talk. */
function notePlace(part: TalkStop['part'], index: number): void {
  if (placeOf(useTalk.getState().more, part, index) >= 0) addSecondPart();
  useTalk.setState(({ stops }) => ({ at: placeOf(stops, part, index) }));
}

/**
 * Updates the talk from the guide's state: a guide reaches stops by itself, and other shortcuts open and close guides.
 */
function follow(): void {
  const [{ guide, index }, talk] = [useGuide.getState(), useTalk.getState()];
  if (talk.stops.length === 0 || (guide === talk.guide && isOver(talk))) return;
  if (guide ? guide !== talk.guide : stopOf(talk)?.part === 'guide') plan(guide ?? ownGuide);
  if (guide) notePlace('guide', index);
}

/** @returns a function that ends the talk */
export function followTalk(): () => void {
  const end = useGuide.subscribe(() => {
    if (moves === 0) follow();
    noteArrival();
  });
  const endOfRun = useLab.subscribe(noteArrival);
  return () => {
    end();
    endOfRun();
    useTalk.setState(NO_TALK);
  };
}

/** @param plays a lesson step is played from its start; otherwise the run is paused at the step's outcome */
async function open(at: number, plays = false): Promise<void> {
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

/** Jumps to a stop, wherever the run is. */
export function standAt(at: number): Promise<void> {
  return inTurn(() => open(at));
}

export function beginSecondPart(): Promise<void> {
  return inTurn(() => {
    const first = useTalk.getState().stops.length;
    addSecondPart();
    return open(first);
  });
}

/** Plays to the next stop. If the run is already playing towards it, skips to it. */
export function goOn(): Promise<void> {
  if (performance.now() - arrivedMs < LATE_MS) return turn;
  return inTurn(async () => {
    const talk = useTalk.getState();
    const [stop, next] = [stopOf(talk), talk.stops[talk.at + 1]];
    if (stop?.part === 'guide' && next?.part === 'guide') await nextStop();
    else if (stop?.part === 'lessonStep' && phaseNow() === 'playing') await skipLessonStep();
    else if (next) await open(talk.at + 1, true);
    else if (stop) {
      controller.pause();
      useTalk.setState({ at: talk.stops.length });
    }
  });
}

/** Jumps back to the last stop that the run has left. */
export function goBack(): Promise<void> {
  return inTurn(async () => {
    const talk = useTalk.getState();
    const phase = phaseNow();
    // While a lesson step plays, `at` is already that step. While a guide plays, `at` is the stop that it left.
    const isLeft = phase === 'astray' || (phase === 'playing' && stopOf(talk)?.part === 'guide');
    const hasAct = useGuide.getState().act !== null;
    if (talk.at !== BEFORE) await open(Math.max(0, isLeft || hasAct ? talk.at : talk.at - 1));
  });
}

/** Returns to the start of the current stop or, if the run is already there, to the first stop. */
export function goHome(): Promise<void> {
  return inTurn(() => {
    const [{ at }, phase] = [useTalk.getState(), phaseNow()];
    if (at === BEFORE) return controller.seek(0);
    return open(phase === 'standing' && !useGuide.getState().act ? 0 : at, phase === 'playing');
  });
}
