/**
 * Plays the captioned replay of one request: seeks the paused run from caption to caption, and afterwards returns to
 * the position from which the user started it.
 */
import { create } from 'zustand';
import type { Position, Replay, ReplayAsk, WhyAsk } from '../../../protocol/messages';
import { numberAt } from '../lesson/line';
import { isOnScreen } from '../resilience/on-screen';
import { useOpenedRun } from '../resilience/opened';
import { controller } from '../run/controller';
import { notify, select, useLab, type Selection } from '../run/store';
import { lessonStepOn, useLesson } from '../lesson/store';
import { lessonStepsOf, countedOf } from '../../../scenario/lesson';
import { leaveWhy, showChain, useWhy } from './store';
import { HOLD_MS, moveMs, timeAt } from './pace';

/** The state of the page before the replay, which is restored afterwards. */
interface Left {
  position: Position;
  wasPlaying: boolean;
  selection: Selection | null;
  impact: ReplayAsk['impact'];
  /** The run was opened from a resilience report. */
  isOfReport: boolean;
}

interface PlayerState {
  /** Where to return to; null while no replay is open. */
  left: Left | null;
  /** The current caption. */
  index: number;
  atUs: number;
  isPlaying: boolean;
  /** The diagram has space for the captions. Otherwise the panel shows them. */
  isOnPicture: boolean;
}

export const usePlayer = create<PlayerState>(() => ({
  left: null,
  index: 0,
  atUs: 0,
  isPlaying: false,
  isOnPicture: false,
}));

/** The run, and so the node cards, follow at this interval. The request itself moves with every animation frame. */
const SEEK_EVERY_MS = 100;

let shown: number[] = [];
let animation = 0;
let isAsking = false;
/** The real time since the current caption has appeared. */
let sinceMs = 0;
let stopWatching = (): void => undefined;

export async function begin(about: WhyAsk | null, isPaused: boolean): Promise<void> {
  if (isAsking) return;
  isAsking = true;
  const left = usePlayer.getState().left ?? (await leave());
  const { opened } = useLab.getState();
  const { position, impact, isOfReport } = left;
  const replay = await controller.ask('replay', { about, untilUs: position.us, impact, isOfReport });
  isAsking = false;
  if (useLab.getState().opened !== opened) return;
  if (!replay) {
    if (left.wasPlaying && !usePlayer.getState().left) controller.play();
    if (about) await showChain(about);
    else notify('No request was harmed. Break something first.');
    return;
  }
  if (!usePlayer.getState().left) {
    shown = [];
    usePlayer.setState({ left });
    select(null);
    controller.comeBack = () => back();
    stopWatching = watch();
  }
  show(replay);
  if (isPaused) goTo(replay.captions.length - 1);
}

/** Pauses the run, and records its exact position. */
async function leave(): Promise<Left> {
  leaveWhy();
  const wasPlaying = controller.playing;
  controller.pause();
  // The response arrives after the frames of all pending ticks.
  await controller.look('stop', {});
  const { selection, position } = useLab.getState();
  const at = controller.frames.latest?.position ?? position;
  const isOfReport = useOpenedRun.getState().opened?.from === 'report' && isOnScreen(useLab.getState());
  return { position: at, wasPlaying, selection, impact: impactAt(at.us), isOfReport };
}

/** The impact of the lesson step on screen. */
function impactAt(us: number): ReplayAsk['impact'] {
  const [staged, { lesson }] = [lessonStepOn(useLab.getState()), useLesson.getState()];
  const lessonStep = staged && lesson && lessonStepsOf(lesson)[staged.index];
  const counted = lessonStep && countedOf(lesson, lessonStep.id, lessonStep.now.figure);
  if (!counted) return undefined;
  return { metric: counted.metric, says: counted.says, total: numberAt(staged, staged.now, 'total', us) };
}

function show(replay: Replay): void {
  if (replay.request) shown.push(replay.request.number);
  useWhy.setState({ replay, request: replay.request?.number ?? null });
  goTo(0);
  setPlaying(true);
}

/** Replays another request of the same period. @param wantsSuccess picks a healthy request, not a failed or slow one */
export async function another(isAnswered: boolean): Promise<void> {
  const { left } = usePlayer.getState();
  if (!left) return;
  const replay = await controller.ask('replay', {
    about: null,
    untilUs: left.position.us,
    isAnswered,
    not: shown,
    impact: left.impact,
    isOfReport: left.isOfReport,
  });
  if (usePlayer.getState().left !== left) return;
  if (replay) show(replay);
  else
    notify(
      `No other request was ${isAnswered ? 'answered in its usual time' : 'harmed'} in the last seconds.`,
    );
}

/** Goes to a caption, and stays there. */
export function goTo(index: number): void {
  const caption = useWhy.getState().replay?.captions[index];
  if (!caption) return;
  setPlaying(false);
  arriveAt(index);
}

function arriveAt(index: number): void {
  const { atUs = 0, event } = useWhy.getState().replay?.captions[index] ?? {};
  sinceMs = 0;
  usePlayer.setState({ index, atUs });
  void controller.ask('seek', { us: atUs, events: event });
}

export function setPlaying(isPlaying: boolean): void {
  cancelAnimationFrame(animation);
  const { replay } = useWhy.getState();
  usePlayer.setState({ isPlaying });
  if (!isPlaying || !replay) return;
  const last = replay.captions.length - 1;
  if (usePlayer.getState().index === last) arriveAt(0);
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  let [beforeMs, soughtMs, isSeeking] = [performance.now(), 0, false];
  const frame = (): void => {
    const nowMs = performance.now();
    // A page that was asleep skips no caption.
    sinceMs += Math.min(250, nowMs - beforeMs);
    beforeMs = nowMs;
    const { index } = usePlayer.getState();
    const [movedMs, lastsMs] = [sinceMs - HOLD_MS, moveMs(replay, index)];
    if (movedMs >= lastsMs) arriveAt(index + 1);
    else if (movedMs > 0 && !isStill) {
      const atUs = timeAt(replay, index, movedMs / lastsMs);
      usePlayer.setState({ atUs });
      if (!isSeeking && nowMs - soughtMs > SEEK_EVERY_MS) {
        [soughtMs, isSeeking] = [nowMs, true];
        void controller.ask('seek', { us: atUs }).then(() => (isSeeking = false));
      }
    }
    if (usePlayer.getState().index < last) animation = requestAnimationFrame(frame);
    else usePlayer.setState({ isPlaying: false });
  };
  animation = requestAnimationFrame(frame);
}

/** Ends the replay without moving the run. @returns where it had started */
function end(): Left | null {
  const { left } = usePlayer.getState();
  setPlaying(false);
  stopWatching();
  controller.comeBack = null;
  usePlayer.setState({ left: null });
  useWhy.setState({ replay: null, request: null });
  return left;
}

/** Ends the replay and returns to where it started. A run that was playing resumes. */
export async function back(plays = false): Promise<void> {
  const left = end();
  if (!left) return;
  await controller.seek(left.position.us, left.position.events);
  select(left.selection);
  if (left.wasPlaying || plays) controller.play();
}

/** Ends the replay, and shows the causal chain of the request's last event. */
export async function showDetails(): Promise<void> {
  // After a jump the trace on screen may lack the request, but any event can be read again.
  const event = useWhy.getState().replay?.captions.findLast((caption) => caption.event !== undefined)?.event;
  await showChain({ about: 'event', event: event ?? usePlayer.getState().left?.position.events ?? 0 });
}

/** Whatever else moves or changes the run ends the replay. */
function watch(): () => void {
  return useLab.subscribe((state, before) => {
    const isOther = state.opened !== before.opened || state.position.branch !== before.position.branch;
    if (isOther || state.life === 'seeking' || state.life === 'loading') end();
    else if (state.life === 'running') void back(true);
    else if (state.log !== before.log) {
      // Other inputs lead to another number of events.
      const left = end();
      if (left) void controller.seek(left.position.us);
    }
  });
}
