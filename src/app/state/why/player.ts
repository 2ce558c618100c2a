/**
 * Plays the captioned replay of one request: seeks the paused run from caption to caption, and afterwards returns to
 * the position from which the user started it.
 */
import { create } from 'zustand';
import type { Position, Replay, ReplayQuery, RequestResult, WhyQuery } from '../../../protocol/messages';
import { numberAt } from '../../../drawing/text/lesson-narration';
import { isReportRunOnScreen } from '../resilience/on-screen';
import { useReportRun } from '../resilience/report-run';
import { controller } from '../run/controller';
import { notify, select, storeStep, useLab, type LabState, type Selection } from '../run/store';
import { currentLessonStep, useLesson } from '../lesson/store';
import { lessonStepsOf, countedOf } from '../../../scenario/lab/lesson';
import { closeChain, showChain, storeReplay, useWhy } from './store';
import { holdMs, moveMs, nextStop, timeAt } from './pace';

/** The state of the page before the replay, which is restored afterwards. */
interface ReplayOrigin {
  position: Position;
  wasPlaying: boolean;
  selection: Selection | null;
  /** The errors that the lesson step on screen counts, if there is one. */
  impact: ReplayQuery['impact'];
  /** The run was opened from a resilience report. */
  isOfReport: boolean;
  /** False once the user has sent a request or acted on its way: the run then goes on from there. */
  returns: boolean;
}

interface PlayerState {
  /** Where to return to; null while no replay is open. */
  origin: ReplayOrigin | null;
  /** The current caption. */
  index: number;
  atUs: number;
  /** The time of the current caption, or of an action after it. The next move starts there. */
  fromUs: number;
  isPlaying: boolean;
  /** The diagram has space for the captions. Otherwise the panel shows them. */
  isOnDiagram: boolean;
}

export const usePlayer = create<PlayerState>(() => ({
  origin: null,
  index: 0,
  atUs: 0,
  fromUs: 0,
  isPlaying: false,
  isOnDiagram: false,
}));

/** The run, and so the node cards, follow at this interval. The request itself moves with every animation frame. */
const SEEK_EVERY_MS = 100;

let replayedRequests: number[] = [];
let animation = 0;
let isRequesting = false;
/** The real time since the current caption has appeared. */
let captionAgeMs = 0;
let stopWatching = (): void => undefined;

export async function startReplay(about: WhyQuery | null, isPaused: boolean): Promise<void> {
  if (isRequesting) return;
  isRequesting = true;
  if (useWhy.getState().replay?.result) await leaveReplay();
  const hasJumped = controller.watchForJump();
  const origin = usePlayer.getState().origin ?? (await pauseForReplay());
  const { opened } = useLab.getState();
  const { position, impact, isOfReport } = origin;
  const replay = await controller.request('replay', { about, untilUs: position.us, impact, isOfReport });
  isRequesting = false;
  if (useLab.getState().opened !== opened || hasJumped()) return;
  if (!replay) {
    if (origin.wasPlaying && !usePlayer.getState().origin) controller.play();
    if (about) await showChain(about);
    else notify('No request failed or was slow. Break something first.');
    return;
  }
  if (!usePlayer.getState().origin) {
    replayedRequests = [];
    beginReplay(origin, watchRun);
    controller.leaveReplay = () => leaveReplay();
  }
  showReplay(replay);
  if (isPaused) goToCaption(replay.captions.length - 1);
}

/** @param watch gets every change of the run until the replay ends */
export function beginReplay(origin: ReplayOrigin, watch: (state: LabState, before: LabState) => void): void {
  stopWatching();
  usePlayer.setState({ origin });
  select(null);
  storeStep(null);
  const subscriptions = [
    useLab.subscribe(watch),
    useWhy.subscribe(({ canReplay }) => {
      if (!canReplay) void leaveReplay();
    }),
  ];
  stopWatching = () => {
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}

/** Pauses the run, and records its exact position. */
export async function pauseForReplay(): Promise<ReplayOrigin> {
  closeChain();
  const wasPlaying = controller.playing;
  controller.pause();
  // The response arrives after the frames of all pending ticks.
  await controller.tryRequest('stop', {});
  const { selection, position } = useLab.getState();
  const at = controller.frames.latest?.position ?? position;
  const isOfReport =
    useReportRun.getState().opened?.from === 'report' && isReportRunOnScreen(useLab.getState());
  return { position: at, wasPlaying, selection, impact: impactAt(at.us), isOfReport, returns: true };
}

/** The impact of the lesson step on screen. */
function impactAt(us: number): ReplayQuery['impact'] {
  const [staged, { lesson }] = [currentLessonStep(useLab.getState()), useLesson.getState()];
  const lessonStep = staged && lesson && lessonStepsOf(lesson)[staged.index];
  const countedMetric = lessonStep && countedOf(lesson, lessonStep.id, lessonStep.now.figure);
  if (!countedMetric) return undefined;
  return {
    metric: countedMetric.metric,
    says: countedMetric.says,
    total: numberAt(staged, staged.now, 'total', us),
  };
}

function showReplay(replay: Replay): void {
  if (replay.request) replayedRequests.push(replay.request.number);
  storeReplay(replay);
  goToCaption(0);
  setPlaying(true);
}

/** Replays another request of the same period. @param wantsSuccess picks a healthy request, not a failed or slow one */
export async function replayAnother(wantsSuccess: boolean): Promise<void> {
  const { origin } = usePlayer.getState();
  if (!origin) return;
  const replay = await controller.request('replay', {
    about: null,
    untilUs: origin.position.us,
    isAnswered: wantsSuccess,
    not: replayedRequests,
    impact: origin.impact,
    isOfReport: origin.isOfReport,
  });
  if (usePlayer.getState().origin !== origin) return;
  if (replay) showReplay(replay);
  else
    notify(
      `No other request ${wantsSuccess ? 'succeeded at its usual latency' : 'failed or was slow'} in the last seconds.`,
    );
}

/** Goes to a caption, and stays there. */
export function goToCaption(index: number): void {
  const caption = useWhy.getState().replay?.captions[index];
  if (!caption) return;
  setPlaying(false);
  arriveAt(index);
}

function arriveAt(index: number): void {
  const { atUs = 0, event } = useWhy.getState().replay?.captions[index] ?? {};
  captionAgeMs = 0;
  placePlayhead(index, atUs);
  void controller.request('seek', { us: atUs, events: event });
}

export function setPlaying(isPlaying: boolean): void {
  cancelAnimationFrame(animation);
  const { replay } = useWhy.getState();
  usePlayer.setState({ isPlaying });
  if (!isPlaying || !replay) return;
  if (usePlayer.getState().index === replay.captions.length - 1) arriveAt(0);
  if (usePlayer.getState().atUs === usePlayer.getState().fromUs) captionAgeMs = 0;
  const last = nextStop(replay, usePlayer.getState().index);
  const reducesMotion = matchMedia('(prefers-reduced-motion: reduce)').matches;
  let [lastFrameMs, lastSeekMs, isSeeking] = [performance.now(), 0, false];
  const frame = (): void => {
    const nowMs = performance.now();
    // A page that was asleep skips no caption.
    captionAgeMs += Math.min(250, nowMs - lastFrameMs);
    lastFrameMs = nowMs;
    const { index, fromUs } = usePlayer.getState();
    const [movedMs, durationMs] = [captionAgeMs - holdMs(replay, index), moveMs(replay, index)];
    if (movedMs >= durationMs) arriveAt(index + 1);
    else if (movedMs > 0 && !reducesMotion) {
      const atUs = Math.max(fromUs, timeAt(replay, index, movedMs / durationMs));
      usePlayer.setState({ atUs });
      if (!isSeeking && nowMs - lastSeekMs > SEEK_EVERY_MS) {
        [lastSeekMs, isSeeking] = [nowMs, true];
        void controller.request('seek', { us: atUs }).then(() => (isSeeking = false));
      }
    }
    if (usePlayer.getState().index < last) animation = requestAnimationFrame(frame);
    else usePlayer.setState({ isPlaying: false });
  };
  animation = requestAnimationFrame(frame);
}

/** Ends the replay without moving the run. @returns where it had started */
export function endReplay(): ReplayOrigin | null {
  const { origin } = usePlayer.getState();
  setPlaying(false);
  stopWatching();
  controller.leaveReplay = null;
  usePlayer.setState({ origin: null });
  storeReplay(null);
  return origin;
}

/** Ends the replay and returns to where it started. A run that was playing resumes. */
export async function leaveReplay(resumes = false): Promise<void> {
  const origin = endReplay();
  if (!origin) return;
  if (origin.returns) await controller.seek(origin.position.us, origin.position.events);
  select(origin.selection);
  if (origin.wasPlaying || resumes) controller.play();
}

/** Ends the replay, and shows the causal chain of the request's last event. */
export async function showDetails(): Promise<void> {
  // After a jump the trace on screen may lack the request, but any event can be read again.
  const event = useWhy.getState().replay?.captions.findLast((caption) => caption.event !== undefined)?.event;
  await showChain({ about: 'event', event: event ?? usePlayer.getState().origin?.position.events ?? 0 });
}

/** Whatever else moves or changes the run ends the replay. */
function watchRun(state: LabState, before: LabState): void {
  const isOtherRun = state.opened !== before.opened || state.position.branch !== before.position.branch;
  if (isOtherRun || state.life === 'seeking' || state.life === 'loading') endReplay();
  else if (state.life === 'running') void leaveReplay(true);
  else if (state.log !== before.log) {
    // Other inputs lead to another number of events.
    const origin = endReplay();
    if (origin) void controller.seek(origin.position.us);
  }
}

/** The last caption that is true after this many events. */
export function captionAt({ captions }: Replay, events: number): number {
  return Math.max(
    0,
    captions.findLastIndex(({ event = 0 }) => event <= events),
  );
}

/** The user's own request has no critical path before its end, since they may still act on its way. */
export function showsCriticalPath(result: RequestResult, { index, origin }: PlayerState): boolean {
  return index >= result.caption || !result.isOwn || origin?.returns === true;
}

export function placePlayhead(index: number, atUs: number): void {
  usePlayer.setState({ index, atUs, fromUs: atUs });
}

export function cancelReturnToOrigin(): void {
  usePlayer.setState(({ origin }) => ({ origin: origin && { ...origin, returns: false } }));
}

export function showCaptionsOnDiagram(isOnDiagram: boolean): void {
  usePlayer.setState({ isOnDiagram });
}
