/**
 * Plays a guide (a walkthrough): moves the run on screen from slide to slide, and tracks what the user does meanwhile.
 */
import { US_PER_S } from '../../../kernel/shared/time';
import { createLog, currentBranch } from '../../../run/shared/log';
import { stopSetup, stopUs, taskInput, type Guide } from '../../../scenario/formats/guides/guide';
import { ENDING, type GuideLab } from '../../../scenario/formats/guides/guide-goal';
import type { Lab } from '../../../scenario/lab/types';
import { labelOf } from '../../state/run/naming';
import { controller } from '../../state/run/controller';
import { divertSettingsTo } from '../../state/run/divert-settings';
import { runIdentity } from '../../state/run/same-run';
import { showStep } from '../../state/run/steps';
import { knobAliases, notify, select, showLabOfSlide, useLab, type LabState } from '../../state/run/store';
import { dismissBanners, useShare } from '../../state/share';
import { setOpenViews } from '../../state/open-views';
import { runJob } from './run-job';
import { awaitsCause, evaluateResponse } from './on-call';
import { attemptWith } from './goal-attempt';
import { classifyUserAction } from './guide-actions';
import { guideInputs, moveRunTo, noteGuideInputs, setInputs, type SlideRuns } from './move-run';
import { allowsStepping } from './steps';
import { NO_GUIDE, NO_PROGRESS, skipCause, useGuide, type Knobs } from '../../state/guide';
import { watchVariant } from './watch-variant';

/** The lab of each guide that was made for a scenario other than the current one. */
const labsByGuide = new WeakMap<Guide, Lab>();
const runsByGuide = new WeakMap<Guide, SlideRuns>();

/** Moves are queued and run one at a time, however fast a presenter's remote is pressed. */
let queue: Promise<void> = Promise.resolve();
let pendingMoves = 0;
/** Incremented when a guide is closed, which cancels the pending moves. */
let generation = 0;

function enqueue(move: () => Promise<void>): Promise<void> {
  const startGeneration = generation;
  pendingMoves++;
  const moved = queue
    .then(() => (startGeneration === generation ? move() : undefined))
    .finally(() => pendingMoves--);
  queue = moved.catch(() => undefined);
  return moved;
}

function enqueueForGuide(move: (guide: Guide, index: number) => Promise<void>): Promise<void> {
  return enqueue(async () => {
    const { guide, index } = useGuide.getState();
    if (guide) await move(guide, index);
  });
}

/**
 * Opens a guide in the lab on screen. Undo returns to the run before it.
 * @param lab the lab with the scenario for which the guide was made, if that is not the present one
 */
export function startGuide(guide: Guide, index = 0, lab?: Lab): Promise<void> {
  if (lab) labsByGuide.set(guide, lab);
  return enqueue(() => pauseAtSlide(guide, index));
}

/** Opens a guide whose slides bring their own labs. */
export function startTalk(guide: Guide, runs: SlideRuns, index: number): Promise<void> {
  runsByGuide.set(guide, runs);
  return startGuide(guide, index);
}

/** Pauses the run exactly at a slide, wherever it is now. */
export function goToSlide(index: number): Promise<void> {
  return enqueueForGuide((guide) => pauseAtSlide(guide, index));
}

/** Plays to the next slide, or jumps there if already playing. An on-call slide first reveals cause and responses. */
export function nextSlide(): Promise<void> {
  return enqueueForGuide(async (guide, index) => {
    const next = guide.stops[index + 1];
    const { attempt, act } = useGuide.getState();
    if (attempt?.isOver === false) return skipAttempt(guide, index);
    if (act?.outcome === null && useGuide.getState().phase === 'standing') return endResponse(guide, index);
    if (awaitsCause(useGuide.getState())) {
      skipCause();
      return;
    }
    if (!next) return;
    const { phase, card } = useGuide.getState();
    if (next.run || card || phase === 'playing') return pauseAtSlide(guide, index + 1);
    if (phase === 'astray' || attempt || act) await pauseAtSlide(guide, index);
    await playToNextSlide(guide, index);
  });
}

/** Goes back to the last slide that the run has left. */
export function previousSlide(): Promise<void> {
  return enqueueForGuide((guide, index) => {
    const { phase, act } = useGuide.getState();
    return pauseAtSlide(guide, phase === 'standing' && !act ? index - 1 : index);
  });
}

/** Returns to the first slide, and forgets guesses and tasks. */
export function restartGuide(): Promise<void> {
  return enqueueForGuide(async (guide) => {
    await pauseAtSlide(guide, 0);
    useGuide.setState(NO_PROGRESS);
  });
}

/** Closes the guide. Its run stays on screen. */
export function leaveGuide(): void {
  generation++;
  if (useGuide.getState().guide) resetPace();
  useGuide.setState(NO_GUIDE);
}

function resetPace(): void {
  const { lab, trial, spec } = useLab.getState();
  if (lab && spec && !trial) controller.setSpeed(lab.scenario.pace);
}

/** Records a prediction. The run continues to the verdict, unless the slide still has a task or is an on-call slide. */
export async function guess(answer: number): Promise<void> {
  const { guide, index, phase, guesses } = useGuide.getState();
  if (phase !== 'standing' || pendingMoves > 0) return;
  useGuide.setState({ guesses: { ...guesses, [index]: answer } });
  const slide = guide?.stops[index];
  if (!slide?.task && !slide?.onCall) await nextSlide();
}

/** Marks the slide's task as done, and continues with its input applied. */
export async function doTask(): Promise<void> {
  const { index, phase, done } = useGuide.getState();
  if (phase !== 'standing' || pendingMoves > 0) return;
  useGuide.setState({ done: [...new Set([...done, index])] });
  await nextSlide();
}

/** An attempt is played within this many real seconds. */
const ATTEMPT_SEC = 5;

/** Evaluates the slide's goal with these knobs, and plays that run. A failed attempt never replaces a success. */
export function tryGoal(knobs: Knobs): Promise<void> {
  return enqueueForGuide(async (guide, index) => {
    const [lab, slide, startGeneration] = [labOf(guide), guide.stops[index], generation];
    if (!lab || !slide?.goal) return;
    const judged = await runJob('tryGoal', { lab: guideLab(lab), guide, index }, knobs);
    if (!judged || startGeneration !== generation) return;
    const hasRun = judged.figures.length > 0;
    if (hasRun) {
      const { inputs, ...setup } = stopSetup(lab, guide, index);
      const log = createLog(inputs);
      const at = {
        branch: log.current,
        us: Math.round(slide.goal.fromSec * US_PER_S),
        events: Number.MAX_SAFE_INTEGER,
      };
      const spec = { ...setup, knobs: { ...setup.knobs, ...knobs }, log };
      if (
        !(await controller.open({ spec, at, playing: false, name: 'The attempt' })) ||
        startGeneration !== generation
      )
        return;
      noteGuideInputs(inputs);
      useGuide.setState({ phase: 'standing', run: runIdentity(spec) });
    } else await pauseAtSlide(guide, index);
    useGuide.setState((state) => ({
      attempt: { knobs, judged, isOver: !hasRun },
      ...((judged.isMet || !state.judged[index]?.isMet) && {
        tries: { ...state.tries, [index]: knobs },
        judged: { ...state.judged, [index]: judged },
      }),
    }));
    if (!hasRun) return;
    controller.setSpeed(
      Number(Math.max(lab.scenario.pace, (slide.atSec - slide.goal.fromSec) / ATTEMPT_SEC).toPrecision(2)),
    );
    controller.callAt(stopUs(slide), endAttempt);
    controller.play();
  });
}

function endAttempt(): void {
  const { attempt, phase } = useGuide.getState();
  if (!attempt || phase === 'astray') return;
  controller.pause();
  useGuide.setState({ attempt: { ...attempt, isOver: true } });
}

async function skipAttempt(guide: Guide, index: number): Promise<void> {
  const slide = guide.stops[index];
  controller.pause();
  if (slide) await controller.runUntil(stopUs(slide));
  endAttempt();
}

/** Plays a response to an outage from its slide, replacing any earlier response. */
export function tryResponse(chosen: number): Promise<void> {
  return enqueueForGuide(async (guide, index) => {
    const [lab, slide, startGeneration] = [labOf(guide), guide.stops[index], generation];
    const act = slide?.onCall?.acts[chosen];
    if (!lab || !slide?.onCall || !act) return;
    if (useGuide.getState().act || useGuide.getState().phase !== 'standing') await pauseAtSlide(guide, index);
    if (!(await setInputs(stopSetup(lab, guide, index, act).inputs)) || startGeneration !== generation)
      return;
    useGuide.setState({ act: { index: chosen, outcome: null }, hasSkippedCause: true });
    select(null);
    const { untilSec } = slide.onCall;
    const minPace = slide.pace ?? lab.scenario.pace;
    controller.setSpeed(Number(Math.max(minPace, (untilSec - slide.atSec) / ATTEMPT_SEC).toPrecision(2)));
    const playing = useGuide.getState().act;
    controller.callAt(Math.round(untilSec * US_PER_S), () => {
      const isCurrent = (): boolean =>
        useGuide.getState().act === playing && useGuide.getState().phase !== 'astray';
      if (isCurrent()) void enqueue(async () => (isCurrent() ? endResponse(guide, index) : undefined));
    });
    controller.play();
  });
}

/** Runs the current response to its end, and records whether it has ended the outage. */
async function endResponse(guide: Guide, index: number): Promise<void> {
  const [slide, { act }] = [guide.stops[index], useGuide.getState()];
  controller.pause();
  const outcome = slide && (await evaluateResponse(slide));
  if (!outcome || !act || useGuide.getState().act !== act) return;
  useGuide.setState(({ acts = [], right }) => ({
    act: { ...act, outcome },
    acts: [...new Set([...acts, act.index])],
    right: { ...right, [ENDING]: [...(right[ENDING] ?? []), ...(outcome.hasEnded ? [act.index] : [])] },
  }));
}

/** The part of a lab that is sent to the worker. */
export function guideLab({ scenario, invariants, knobs }: Lab): GuideLab {
  return { scenario, invariants, knobs };
}

function labOf(guide: Guide): Lab | undefined {
  return labsByGuide.get(guide) ?? useShare.getState().home?.lab;
}

async function pauseAtSlide(guide: Guide, wanted: number): Promise<void> {
  const index = Math.max(0, Math.min(wanted, guide.stops.length - 1));
  const runs = runsByGuide.get(guide);
  if (runs) return runs.show(index);
  const [lab, slide, startGeneration] = [labOf(guide), guide.stops[index], generation];
  if (!lab || !slide || !(await moveRunTo(lab, guide, index, stopUs(slide)))) return;
  const answers = (slide.run ? undefined : guide.stops[index - 1]?.question?.answers) ?? [];
  // Sent even without a question, so that the worker loads all the code that the guide will need.
  const truths = await controller.request('holds', { claims: answers.map(({ when }) => when) });
  const { spec, labId } = useLab.getState();
  if (startGeneration !== generation || !spec) return;
  if (slide.step) await showStep('protocol', slide.step === true ? null : slide.step);
  if (startGeneration !== generation) return;
  showLabOfSlide(lab, Boolean(slide.step));
  dismissBanners();
  setOpenViews(labId, slide.look?.views ?? []);
  useGuide.setState((state) => {
    const progress = state.guide === guide ? state : NO_GUIDE;
    const verdict = truths?.length ? { [index - 1]: truths.flatMap((is, i) => (is ? [i] : [])) } : {};
    return {
      ...progress,
      guide,
      index,
      phase: 'standing',
      attempt: null,
      act: null,
      run: runIdentity(spec),
      right: { ...progress.right, ...verdict },
    };
  });
}

async function playToNextSlide(guide: Guide, index: number): Promise<void> {
  const lab = labOf(guide);
  if (!lab) return;
  const runs = runsByGuide.get(guide);
  const way = runs && (await runs.wayTo(index + 1));
  if (!(await setInputs(way?.inputs ?? stopSetup(lab, guide, index + 1).inputs))) return;
  if (way && way.fromUs > useLab.getState().position.us) await controller.runUntil(way.fromUs);
  if (useGuide.getState().guide !== guide) return;
  useGuide.setState({ phase: 'playing' });
  select(null);
  controller.setSpeed(way?.pace ?? guide.stops[index]?.pace ?? lab.scenario.pace, way?.hasOwnPace);
  schedulePause(guide, index);
  controller.play();
}

function schedulePause(guide: Guide, from: number): void {
  const next = guide.stops[from + 1];
  const isOnTheWay = (): boolean => {
    const now = useGuide.getState();
    return now.guide === guide && now.index === from && now.phase === 'playing';
  };
  if (!next) return;
  controller.callAt(stopUs(next), () => {
    if (!isOnTheWay()) return;
    controller.pause();
    void enqueue(async () => {
      if (isOnTheWay()) await pauseAtSlide(guide, from + 1);
    });
  });
}

/** Reacts to the user's actions, whether they come from keys, menus, knobs or the diagram. */
function watchRun(state: LabState, before: LabState): void {
  const { guide, index, phase, run, attempt, act, card, openedSlide } = useGuide.getState();
  if ((!state.spec && before.spec) || (state.trial && !before.trial)) leaveGuide();
  else if (openedSlide && state.spec && runIdentity(state.spec) !== run) useGuide.setState(NO_GUIDE);
  else if (!guide || card || !state.spec || pendingMoves > 0 || phase === 'astray') return;
  else if (runIdentity(state.spec) !== run || state.spec.variant !== before.spec?.variant)
    useGuide.setState({ phase: 'astray' });
  // The worker has been replaced.
  else if (state.opened !== before.opened) {
    if (attempt ?? act) void goToSlide(index);
    else schedulePause(guide, index);
  } else if (state.log !== before.log)
    watchInputs(state, phase === 'standing' ? taskInput(guide, index) : null);
  else if (phase === 'standing' && attempt?.isOver !== false && act?.outcome !== null)
    watchSlide(state, before, guide, index);
}

function watchInputs(state: LabState, task: ReturnType<typeof taskInput>): void {
  const inputs = state.log ? currentBranch(state.log).inputs : [];
  const action = classifyUserAction(inputs, guideInputs(), task, knobAliases(state, task?.target ?? ''));
  if (action === 'other') {
    const wasAtSlide = useGuide.getState().phase === 'standing' && !state.step;
    useGuide.setState({ phase: 'astray' });
    resetPace();
    // Resume, so that the user sees the effect. A run that the user has paused, or is stepping through, stays paused.
    if (wasAtSlide) controller.play();
  } else if (action === 'task' && task) {
    if (inputs.at(-1)?.args[0] !== task.args[0]) notify(`The guide goes on with “${labelOf(task)}”.`);
    void doTask();
  }
}

/** Each input to a paused run advances it by a microsecond, which does not count as leaving the slide. */
const SLIDE_TOLERANCE_US = 500;

function watchSlide(state: LabState, before: LabState, guide: Guide, index: number): void {
  const slide = guide.stops[index];
  const { selection, life, position, step } = state;
  if (!slide) return;
  const us = useGuide.getState().act && slide.onCall ? slide.onCall.untilSec * US_PER_S : stopUs(slide);
  const next = guide.stops[index + 1];
  // Where a talk would cut, *Play* lets the run go on.
  if (life === 'running' && next && !(next.slide && next.run)) {
    void nextSlide();
    controller.pause();
  } else if (slide.slide && step && position.events !== before.position.events)
    useGuide.setState({ phase: 'astray' });
  else if (!slide.slide && step && allowsStepping(slide) && position.us >= stopUs(slide)) {
    if (next && !next.run && position.us >= stopUs(next)) void goToSlide(index + 1);
  } else if ((step && !slide.step) || Math.abs(position.us - us) > SLIDE_TOLERANCE_US)
    useGuide.setState({ phase: 'astray' });
  else if (selection !== before.selection && selection?.kind === 'node') {
    const answer = slide.question?.answers.findIndex(({ node }) => node === selection.id) ?? -1;
    // After the guess, a click belongs to the task.
    if (answer < 0 || (slide.task && index in useGuide.getState().guesses)) return;
    select(null);
    void guess(answer);
  }
}

useLab.subscribe(watchRun);
divertSettingsTo((values) => {
  const knobs = attemptWith(values);
  if (!knobs) return false;
  useGuide.setState(({ turned, index }) => ({ turned: { ...turned, [index]: knobs } }));
  void tryGoal(knobs);
  return true;
});
watchVariant();
