/**
 * Plays a guide (a walkthrough): moves the run on screen from stop to stop, and tracks what the user does meanwhile.
 */
import { US_PER_S } from '../../../kernel/time';
import { changeBranch, createLog, currentBranch, type Branch } from '../../../run/history/log';
import { runStartOf, stopSetup, stopUs, taskInput, type Guide } from '../../../scenario/guide';
import { ENDING, type GuideLab } from '../../../scenario/guide-goal';
import type { Lab } from '../../../scenario/types';
import { inputWords } from '../../../scenario/words';
import { controller } from '../../state/run/controller';
import { runIdentity } from '../../state/run/same-run';
import { showStep } from '../../state/run/steps';
import { notify, knobAliases, select, useLab, type LabState } from '../../state/run/store';
import { useShare } from '../../state/share';
import { setOpenViews } from '../../state/open-views';
import { doJob } from './do-job';
import { awaitsCause, outcomeOf } from './on-call';
import { actionIn } from './guide-actions';
import { mayStepOn } from './steps';
import { NO_GUIDE, NO_PROGRESS, useGuide, type Knobs } from '../../state/guide';

/** The lab of each guide that was made for a scenario other than the current one. */
const labs = new WeakMap<Guide, Lab>();

/** The inputs that the guide itself has added to its run. */
let given: Branch['inputs'] = [];
/** Moves are queued and run one at a time, however fast a presenter's remote is pressed. */
let turn: Promise<void> = Promise.resolve();
let moves = 0;
/** Incremented when a guide is closed, which cancels the pending moves. */
let visit = 0;

function inTurn(move: () => Promise<void>): Promise<void> {
  const asked = visit;
  moves++;
  const moved = turn.then(() => (asked === visit ? move() : undefined)).finally(() => moves--);
  turn = moved.catch(() => undefined);
  return moved;
}

function inGuide(move: (guide: Guide, index: number) => Promise<void>): Promise<void> {
  return inTurn(async () => {
    const { guide, index } = useGuide.getState();
    if (guide) await move(guide, index);
  });
}

/**
 * Opens a guide in the lab on screen. Undo returns to the run before it.
 * @param lab the lab with the scenario for which the guide was made, if that is not the present one
 */
export function startGuide(guide: Guide, index = 0, lab?: Lab): Promise<void> {
  if (lab) labs.set(guide, lab);
  return inTurn(() => stand(guide, index));
}

/** Pauses the run exactly at a stop, wherever it is now. */
export function goToStop(index: number): Promise<void> {
  return inGuide((guide) => stand(guide, index));
}

/** Plays to the next stop, or jumps there if already playing. An on-call stop first reveals its cause and responses. */
export function nextStop(): Promise<void> {
  return inGuide(async (guide, index) => {
    const next = guide.stops[index + 1];
    const { attempt, act } = useGuide.getState();
    if (attempt?.isOver === false) return skipTry(guide, index);
    if (act?.outcome === null && useGuide.getState().phase === 'standing') return endAct(guide, index);
    if (awaitsCause(useGuide.getState())) {
      useGuide.setState({ hasSkippedCause: true });
      return;
    }
    if (!next) return;
    if (next.run || useGuide.getState().phase === 'playing') return stand(guide, index + 1);
    if (useGuide.getState().phase === 'astray' || attempt || act) await stand(guide, index);
    await playOn(guide, index);
  });
}

/** Goes back to the last stop that the run has left. */
export function previousStop(): Promise<void> {
  return inGuide((guide, index) => {
    const { phase, act } = useGuide.getState();
    return stand(guide, phase === 'standing' && !act ? index - 1 : index);
  });
}

/** Returns to the first stop, and forgets guesses and tasks. */
export function restartGuide(): Promise<void> {
  return inGuide(async (guide) => {
    await stand(guide, 0);
    useGuide.setState(NO_PROGRESS);
  });
}

/** Closes the guide. Its run stays on screen. */
export function leaveGuide(): void {
  visit++;
  if (useGuide.getState().guide) resetPace();
  useGuide.setState(NO_GUIDE);
}

function resetPace(): void {
  const { lab, trial, spec } = useLab.getState();
  if (lab && spec && !trial) controller.setSpeed(lab.scenario.pace);
}

/** Records a prediction. The run continues to the verdict, unless the stop still has a task or is an on-call stop. */
export async function guess(answer: number): Promise<void> {
  const { guide, index, phase, guesses } = useGuide.getState();
  if (phase !== 'standing' || moves > 0) return;
  useGuide.setState({ guesses: { ...guesses, [index]: answer } });
  const stop = guide?.stops[index];
  if (!stop?.task && !stop?.onCall) await nextStop();
}

/** Marks the stop's task as done, and continues with its input applied. */
export async function doTask(): Promise<void> {
  const { index, phase, done } = useGuide.getState();
  if (phase !== 'standing' || moves > 0) return;
  useGuide.setState({ done: [...new Set([...done, index])] });
  await nextStop();
}

/** An attempt is played within this many real seconds. */
const TRY_SEC = 5;

/** Evaluates the stop's goal with these knobs, and plays that run. A failed attempt never replaces a successful one. */
export function tryGoal(knobs: Knobs): Promise<void> {
  return inGuide(async (guide, index) => {
    const [lab, stop, asked] = [labOf(guide), guide.stops[index], visit];
    if (!lab || !stop?.goal) return;
    const judged = await doJob('tryGoal', { lab: guideLab(lab), guide, index }, knobs);
    if (!judged || asked !== visit) return;
    const hasRun = judged.figures.length > 0;
    if (hasRun) {
      const { inputs, ...setup } = stopSetup(lab, guide, index);
      const log = createLog(inputs);
      const at = {
        branch: log.current,
        us: Math.round(stop.goal.fromSec * US_PER_S),
        events: Number.MAX_SAFE_INTEGER,
      };
      const spec = { ...setup, knobs: { ...setup.knobs, ...knobs }, log };
      if (!(await controller.open({ spec, at, playing: false, name: 'The try' })) || asked !== visit) return;
      given = inputs;
      useGuide.setState({ phase: 'standing', run: runIdentity(spec) });
    } else await stand(guide, index);
    useGuide.setState((state) => ({
      attempt: { knobs, judged, isOver: !hasRun },
      ...((judged.isMet || !state.judged[index]?.isMet) && {
        tries: { ...state.tries, [index]: knobs },
        judged: { ...state.judged, [index]: judged },
      }),
    }));
    if (!hasRun) return;
    controller.setSpeed(
      Number(Math.max(lab.scenario.pace, (stop.atSec - stop.goal.fromSec) / TRY_SEC).toPrecision(2)),
    );
    controller.callAt(stopUs(stop), endTry);
    controller.play();
  });
}

function endTry(): void {
  const { attempt, phase } = useGuide.getState();
  if (!attempt || phase === 'astray') return;
  controller.pause();
  useGuide.setState({ attempt: { ...attempt, isOver: true } });
}

async function skipTry(guide: Guide, index: number): Promise<void> {
  const stop = guide.stops[index];
  controller.pause();
  if (stop) await controller.runUntil(stopUs(stop));
  endTry();
}

/** Plays a response to an outage from its stop, replacing any earlier response. */
export function tryAct(chosen: number): Promise<void> {
  return inGuide(async (guide, index) => {
    const [lab, stop, asked] = [labOf(guide), guide.stops[index], visit];
    const act = stop?.onCall?.acts[chosen];
    if (!lab || !stop?.onCall || !act) return;
    if (useGuide.getState().act || useGuide.getState().phase !== 'standing') await stand(guide, index);
    if (!(await give(stopSetup(lab, guide, index, act).inputs)) || asked !== visit) return;
    useGuide.setState({ act: { index: chosen, outcome: null }, hasSkippedCause: true });
    select(null);
    const { untilSec } = stop.onCall;
    const least = stop.pace ?? lab.scenario.pace;
    controller.setSpeed(Number(Math.max(least, (untilSec - stop.atSec) / TRY_SEC).toPrecision(2)));
    const playing = useGuide.getState().act;
    controller.callAt(Math.round(untilSec * US_PER_S), () => {
      const isOn = (): boolean =>
        useGuide.getState().act === playing && useGuide.getState().phase !== 'astray';
      if (isOn()) void inTurn(async () => (isOn() ? endAct(guide, index) : undefined));
    });
    controller.play();
  });
}

/** Runs the current response to its end, and records whether it has ended the outage. */
async function endAct(guide: Guide, index: number): Promise<void> {
  const [stop, { act }] = [guide.stops[index], useGuide.getState()];
  controller.pause();
  const outcome = stop && (await outcomeOf(stop));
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
  return labs.get(guide) ?? useShare.getState().home?.lab;
}

function playheadUs(): number {
  return (controller.frames.latest ?? useLab.getState()).position.us;
}

async function stand(guide: Guide, wanted: number): Promise<void> {
  const index = Math.max(0, Math.min(wanted, guide.stops.length - 1));
  const [lab, stop, asked] = [labOf(guide), guide.stops[index], visit];
  if (!lab || !stop || !(await reach(lab, guide, index, stopUs(stop)))) return;
  const answers = (stop.run ? undefined : guide.stops[index - 1]?.question?.answers) ?? [];
  // Sent even without a question, so that the worker loads all the code that the guide will need.
  const held = await controller.request('holds', { claims: answers.map(({ when }) => when) });
  const { spec, labId } = useLab.getState();
  if (asked !== visit || !spec) return;
  if (stop.step) await showStep('protocol', stop.step === true ? null : stop.step);
  if (asked !== visit) return;
  useLab.setState({ lab, selection: null, ...(!stop.step && { step: null }) });
  useShare.setState({ arrival: null, offer: null });
  setOpenViews(labId, stop.look?.views ?? []);
  useGuide.setState((state) => {
    const kept = state.guide === guide ? state : NO_GUIDE;
    const verdict = held?.length ? { [index - 1]: held.flatMap((is, i) => (is ? [i] : [])) } : {};
    return {
      ...kept,
      guide,
      index,
      phase: 'standing',
      attempt: null,
      act: null,
      run: runIdentity(spec),
      right: { ...kept.right, ...verdict },
    };
  });
}

/** Moves the run to a stop. Going back reopens the run, so that no chart gives away what comes next. */
async function reach(lab: Lab, guide: Guide, index: number, us: number): Promise<boolean> {
  const now = useGuide.getState();
  const { inputs, ...setup } = stopSetup(lab, guide, index);
  const isLed = now.guide === guide && now.phase !== 'astray';
  if (
    isLed &&
    !now.attempt &&
    !now.act &&
    runStartOf(guide, index) === runStartOf(guide, now.index) &&
    playheadUs() <= us
  ) {
    controller.pause();
    if (!(await give(inputs))) return false;
    await controller.runUntil(us);
    controller.refresh();
    if (playheadUs() <= us) return true;
  }
  const log = createLog(inputs);
  const at = { branch: log.current, us, events: Number.MAX_SAFE_INTEGER };
  const start = { spec: { ...setup, log }, at, playing: false, name: 'The guide' };
  const opened = await (isLed ? controller.open(start) : controller.openUndoable('go to the guide', start));
  if (opened) given = inputs;
  return opened;
}

/** Replaces the inputs of the run. */
async function give(inputs: Branch['inputs']): Promise<boolean> {
  const log = controller.resumePoint()?.spec.log;
  if (!log) return false;
  if (JSON.stringify(currentBranch(log).inputs) !== JSON.stringify(inputs)) {
    const answer = await controller.request('setLog', { log: changeBranch(log, { inputs }) });
    if (!answer) return false;
    useLab.setState({ log: answer.log });
  }
  given = inputs;
  return true;
}

async function playOn(guide: Guide, index: number): Promise<void> {
  const lab = labOf(guide);
  if (!lab || !(await give(stopSetup(lab, guide, index + 1).inputs))) return;
  if (useGuide.getState().guide !== guide) return;
  useGuide.setState({ phase: 'playing' });
  select(null);
  controller.setSpeed(guide.stops[index]?.pace ?? lab.scenario.pace);
  awaitStop(guide, index);
  controller.play();
}

function awaitStop(guide: Guide, from: number): void {
  const next = guide.stops[from + 1];
  const isOnTheWay = (): boolean => {
    const now = useGuide.getState();
    return now.guide === guide && now.index === from && now.phase === 'playing';
  };
  if (!next) return;
  controller.callAt(stopUs(next), () => {
    if (!isOnTheWay()) return;
    controller.pause();
    void inTurn(async () => {
      if (isOnTheWay()) await stand(guide, from + 1);
    });
  });
}

/** Reacts to the user's actions, whether they come from keys, menus, knobs or the diagram. */
function watch(state: LabState, before: LabState): void {
  const { guide, index, phase, run, attempt, act } = useGuide.getState();
  if ((!state.spec && before.spec) || (state.trial && !before.trial)) leaveGuide();
  else if (!guide || !state.spec || moves > 0 || phase === 'astray') return;
  else if (runIdentity(state.spec) !== run) useGuide.setState({ phase: 'astray' });
  // The worker has been replaced.
  else if (state.opened !== before.opened) {
    if (attempt ?? act) void goToStop(index);
    else awaitStop(guide, index);
  } else if (state.log !== before.log)
    watchInputs(state, phase === 'standing' ? taskInput(guide, index) : null);
  else if (phase === 'standing' && attempt?.isOver !== false && act?.outcome !== null)
    watchStop(state, before, guide, index);
}

function watchInputs(state: LabState, task: ReturnType<typeof taskInput>): void {
  const inputs = state.log ? currentBranch(state.log).inputs : [];
  const action = actionIn(inputs, given, task, knobAliases(state, task?.target ?? ''));
  if (action === 'other') {
    const hasWaited = useGuide.getState().phase === 'standing' && !state.step;
    useGuide.setState({ phase: 'astray' });
    resetPace();
    // Resume, so that the user sees the effect. A run that the user has paused, or is stepping through, stays paused.
    if (hasWaited) controller.play();
  } else if (action === 'task' && task) {
    if (inputs.at(-1)?.args[0] !== task.args[0]) notify(`The guide goes on with ${inputWords(task)}.`);
    void doTask();
  }
}

/** Each input to a paused run advances it by a microsecond, which does not count as leaving the stop. */
const NEAR_US = 500;

function watchStop(state: LabState, before: LabState, guide: Guide, index: number): void {
  const stop = guide.stops[index];
  const { selection, life, position, step } = state;
  if (!stop) return;
  const us = useGuide.getState().act && stop.onCall ? stop.onCall.untilSec * US_PER_S : stopUs(stop);
  if (life === 'running' && index + 1 < guide.stops.length) {
    void nextStop();
    controller.pause();
  } else if (step && mayStepOn(stop) && position.us >= stopUs(stop)) {
    const next = guide.stops[index + 1];
    if (next && !next.run && position.us >= stopUs(next)) void goToStop(index + 1);
  } else if ((step && !stop.step) || Math.abs(position.us - us) > NEAR_US)
    useGuide.setState({ phase: 'astray' });
  else if (selection !== before.selection && selection?.kind === 'node') {
    const answer = stop.question?.answers.findIndex(({ node }) => node === selection.id) ?? -1;
    // After the guess, a click belongs to the task.
    if (answer < 0 || (stop.task && index in useGuide.getState().guesses)) return;
    select(null);
    void guess(answer);
  }
}

useLab.subscribe(watch);
