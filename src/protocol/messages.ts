/**
 * The messages between page and worker. Types only. Every request has a number and gets exactly one reply; every
 * message names its run and, where it matters, the branch.
 */
import type { TrialPlan } from '../challenges/seed';
import type { Admitted, Tried } from '../challenges/types';
import type { CheckAnswer, CheckJob, CheckPlan } from '../exercises/types';
import type { Plain } from '../kernel/plain';
import type { BreakingPlan, Job, JobResult } from '../run/resilience/jobs';
import type { ChartData } from '../run/metrics/charts';
import type { Glance, NodeDetails, PictureAsk } from '../run/cards/summaries';
import type { Divergence } from '../run/steering/divergence';
import type { LogEdit } from '../run/steering/edits';
import type { DetailsAsk, DetailsView } from '../run/cards/details';
import type { InputLog } from '../run/history/log';
import type { NarrationPart } from '../run/narration/narration';
import type { JourneyAsk, JourneysView } from '../run/trace/journeys';
import type { Hit, SearchPlan } from '../run/search/search';
import type { Searched, Seeds } from '../run/search/seeds';
import type { HistoryQuery, HistoryView } from '../run/trace/operations';
import type { Act, RunSpec } from '../run/session';
import type { ShivizLog } from '../run/trace/shiviz';
import type { LetterView, StepSize, NarratedStep } from '../run/stepping/narrated-step';
import type { SweepPlan } from '../run/sweep/sweep-plan';
import type { TypedAct } from '../run/steering/typed-act';
import type { RunSummary } from '../run/metrics/view';
import type { Until } from '../run/steering/until';
import type { Replay, ReplayAsk } from '../run/why/story';
import type { Why, WhyAsk } from '../run/trace/why';
import type { TraceQuery, TraceRow } from '../run/trace/rows';
import type { AskedQuestion } from '../run/grading/questions';
import type { Fact, Guide } from '../scenario/guide';
import type { GuideLab, Judged, Rights } from '../scenario/guide-goal';
import type { ChartSpec, Scenario } from '../scenario/types';
import type { readWithKinds } from '../scenario/written/file';
import type { ChartStretch, RowRequests, Signals } from './charts';
import type { Frame, Position, RunId, Still } from './frame';
import type { Opened } from './opened';
import type { SpaceTimeData, SpaceTimeQuery } from './space-time';

export const PROTOCOL_VERSION = 1;

/** The result of one run of a sweep. */
export interface SweptRun {
  /** The figures of the charts, in their order. */
  figures: number[];
  /** Of the whole run, if the plan has a scope. */
  signals?: Signals;
  /** The lines of the charts for each requested interval; with a scope, those of the signals too. */
  lines: ChartData[][];
  /** Sentences of inputs without an effect. */
  refusals: string[];
}

/** A file from the browser. It is read by the code that needs it. */
export interface SentFile {
  name: string;
  arrayBuffer: () => Promise<ArrayBuffer>;
}

interface GuidePlan {
  lab: GuideLab;
  guide: Guide;
}

/** Work in the background, which makes runs of its own. A plan is what many jobs share. */
export interface Jobs {
  /** Tries seeds in order, for a short time or up to the first hit. */
  search: { plan: SearchPlan; job: Seeds; result: Searched<Hit> };
  shrink: { plan: SearchPlan; job: Hit; result: Hit };
  /** Makes the run with this index. */
  sweep: {
    plan: SweepPlan & { charts: readonly ChartSpec[]; lines: readonly ChartStretch[] };
    job: number;
    result: SweptRun;
  };
  /** The runs of a report, or of a search for rescues. */
  report: { plan: BreakingPlan; job: Job; result: JobResult };
  /** One run of a check of own code. */
  check: { plan: CheckPlan; job: CheckJob; result: CheckAnswer };
  /** Checks a design for a challenge, and runs its trials with one seed. */
  admit: { plan: TrialPlan; job: null; result: Admitted };
  trySeed: { plan: TrialPlan; job: number; result: Tried[] };
  /** The right answers to the questions of a guide. */
  rights: { plan: GuidePlan; job: null; result: Rights };
  /** Judges the goal of a stop with these knobs. */
  tryGoal: { plan: GuidePlan & { index: number }; job: RunSpec['knobs']; result: Judged };
  /** For each stop, the questions that have exactly one right answer at the next one. */
  questions: { plan: GuidePlan; job: null; result: AskedQuestion[][] };
}

export type JobKind = keyof Jobs;
export type JobAsk<K extends JobKind = JobKind> = {
  [One in K]: { kind: One; plan: Jobs[One]['plan']; job?: Jobs[One]['job'] };
}[K];

/** A request without further data. */
type Nothing = { readonly nothing?: undefined };

/** The requests of the page. Each gets one answer. */
export interface Requests extends RowRequests {
  /** Starts a run, or opens it at a saved position. */
  open: { ask: { lab: string; spec: RunSpec; at: Position | null }; answer: Opened };
  close: { ask: Nothing; answer: null };
  step: { ask: { grain: 'event' | 'meaningful'; back: boolean; focus: string | null }; answer: Moved };
  /**
   * Goes to a step of the protocol: the next or the previous one of the case that is followed, or the one in which the
   * system notices what was done at a time. `narration` is null when there is none.
   */
  protocolStep: {
    ask: { to: 'next' | 'previous' | { afterUs: number }; follows: string | null };
    answer: { position: Position; narration: NarratedStep | null };
  };
  /** The words of the last step up to the playhead, and of the next one. */
  narrateStep: { ask: { size: StepSize; follows: string | null }; answer: NarratedStep };
  /** Moves to a time, or to the moment after this many events. */
  seek: { ask: { us: number; events?: number }; answer: Moved };
  /** Runs until a time without pacing, in slices. */
  runUntil: { ask: { us: number }; answer: Moved };
  act: { ask: Act; answer: Acted };
  /** Reads an input in words, as it would happen at the playhead. It does not do it. */
  typedAct: { ask: { text: string }; answer: TypedAct };
  /** Acts on a message in flight, and runs until that is done. `narration` is the step for somebody who steps. */
  meddle: {
    ask: { act: Act; step: Pick<NarratedStep, 'size' | 'follows'> | null };
    answer: Acted & { position: Position; hasInput: boolean; narration: NarratedStep | null };
  };
  switchBranch: { ask: { branch: string }; answer: Moved };
  /** Runs without pacing until a condition is true, for at most this much simulated time. */
  runTo: { ask: { until: Until; withinUs: number }; answer: RanTo };
  /** Ends a `runTo` at its current position. */
  stop: { ask: Nothing; answer: null };
  /** Loads all code of the simulator now, for a time without a network. */
  prepare: { ask: Nothing; answer: null };
  /** Advances the run of a film to a time, and sends its frame. */
  still: { ask: { us: number; speed: number; opened?: DetailsAsk }; answer: Still };
  /** Changes the log, except for new actions, which have their own request. The playhead stays where it is. */
  editLog: { ask: { edit: LogEdit }; answer: LogChanged };
  /** Replaces the log, for example to undo a change. */
  setLog: { ask: { log: InputLog }; answer: LogChanged };
  /** Finds the first difference between another branch and the one on screen. */
  diverge: { ask: { branch: string }; answer: Divergence };
  /** Finds the first difference between another run, with other knobs or inputs, and the one on screen. */
  divergeFrom: { ask: { beside: RunId }; answer: Divergence };
  charts: {
    ask: { specs: readonly ChartSpec[] } & ChartStretch;
    answer: ChartData[];
  };
  inspect: { ask: { node: string }; answer: NodeDetails };
  /**
   * The data of each node for a view of many nodes, with the picture that the view draws. `nodes` is null for all nodes
   * that give this picture; nodes that do not exist are left out.
   */
  glances: { ask: { nodes: readonly string[] | null; of: PictureAsk | null }; answer: Glance[] };
  /** What the opened cards show. */
  details: { ask: DetailsAsk; answer: DetailsView };
  /** The operations and results of clients, and whether one order explains them. */
  operations: { ask: HistoryQuery; answer: HistoryView };
  message: { ask: { link: number; number: number }; answer: MessageDetails | null };
  /** Rows of the log, newest first. */
  trace: { ask: TraceQuery; answer: TraceRow[] };
  /** The chain of causes of an event or message, back to its roots; null when it does not exist. */
  why: { ask: WhyAsk; answer: Why | null };
  replay: { ask: ReplayAsk; answer: Replay | null };
  /** Recently ended requests, and the journey of one of them. */
  journeys: { ask: { of: JourneyAsk }; answer: JourneysView };
  /** A part of the trace, packed for drawing. */
  spaceTime: { ask: SpaceTimeQuery; answer: SpaceTimeData };
  /** A part of the trace as a log for ShiViz. */
  shiviz: { ask: { fromUs: number; toUs: number }; answer: ShivizLog };
  summary: { ask: Nothing; answer: RunSummary };
  /** What the parts of the scenario lack in order to work, in a sentence each. */
  lacks: { ask: Nothing; answer: string[] };
  /** Why requests fail at the playhead; null when none does. */
  failing: { ask: Nothing; answer: NarrationPart[] | null };
  readFile: { ask: { name: string; bytes: Uint8Array }; answer: Awaited<ReturnType<typeof readWithKinds>> };
  moment: { ask: Nothing; answer: MomentFacts };
  /** The scenario with other knobs, for a file. */
  scenario: { ask: { knobs: RunSpec['knobs'] }; answer: Scenario };
  /** Checks the claim of an experiment whose runs have both ended. */
  judge: {
    ask: { lab: string; experiment: string; beside: RunId | null };
    answer: { held: boolean; says: string };
  };
  /** Tells for each list of facts whether all of them hold at the playhead. */
  holds: { ask: { claims: readonly (readonly Fact[])[] }; answer: boolean[] };
  /** Does a job. Without one it only prepares the plan, and answers null. */
  job: { ask: JobAsk; answer: Jobs[JobKind]['result'] | null };
  /**
   * Carries out one step of a view's task that does not belong to a run, for about this many milliseconds. The
   * `shown.ts` of a room declares the steps. The number of the run identifies the task.
   */
  task: {
    ask: { name: string; step: string; ask: Plain; file: SentFile | null; budgetMs: number };
    answer: Plain;
  };
}

export type RequestType = keyof Requests;
export type Answer<T extends RequestType> = Requests[T]['answer'];

export type RequestMessage = {
  [T in RequestType]: { type: T; request: number; run: RunId } & Requests[T]['ask'];
}[RequestType];

/**
 * The messages of the page. A tick lets real time pass for a run and is answered by a frame. A follow message is
 * answered by a frame, too.
 */
export type ToWorker = RequestMessage | TickMessage | FollowMessage;

export interface TickMessage {
  type: 'tick';
  run: RunId;
  /** Real milliseconds since the last tick; 0 while paused, to get a frame only. */
  elapsedMs: number;
  /** Simulated seconds per real second. */
  speed: number;
  /** The speed adapts: slow while many events happen, fast while few happen. */
  adaptive?: boolean;
  /** The tick does not take the run beyond this time. */
  untilUs?: number;
}

/** Moves a run to the position of another one, forward or back. */
export interface FollowMessage {
  type: 'follow';
  run: RunId;
  us: number;
  /** Speed of the other run, in simulated seconds per real second; 0 while it is paused. */
  speed: number;
}

export type FromWorker =
  | { type: 'ready'; version: number }
  | { type: 'answer'; request: number; ok: true; value: unknown }
  /**
   * `fatal`: the run itself is broken, not only the request. `missing`: code for the request could not be loaded.
   * `path`: the place of the problem in the scenario.
   */
  | {
      type: 'answer';
      request: number;
      ok: false;
      problem: string;
      fatal: boolean;
      missing?: boolean;
      path?: readonly PropertyKey[];
    }
  | Frame
  /** A sign of life while a run is being opened, or while a step of a task takes long. */
  | { type: 'busy'; run: RunId }
  /** Own code runs; this is sent repeatedly between its events. With false, the worker is free again. */
  | { type: 'guest'; isRunning: boolean }
  /** Code is being loaded for some time; this is sent repeatedly. With false, the loading has ended. */
  | { type: 'loading'; loading: boolean }
  | { type: 'failed'; run: RunId; problem: string };

/** The data needed to return to a moment, and the trace hash that proves that the run is the same. */
export interface MomentFacts {
  log: InputLog;
  position: Position;
  hash: string;
}

export interface Moved {
  position: Position;
  /** False when there was no event for the step. */
  moved: boolean;
}

/** The result of `runTo`. */
export interface RanTo {
  position: Position;
  /**
   * `missed`: the condition was not met in time, and the run has returned to its old position. `stopped`: another
   * request ended it.
   */
  outcome: 'there' | 'missed' | 'stopped';
  /** The event that met the condition, in words. */
  says: string;
}

export interface LogChanged {
  before: InputLog;
  log: InputLog;
  position: Position;
}

export interface Acted {
  /** The log before, to return to. */
  before: InputLog;
  log: InputLog;
  /** The past was changed. This opened a branch, and the old future was kept. */
  forked: boolean;
}

export interface MessageDetails {
  name: string;
  type: string;
  letter: Pick<LetterView, 'title' | 'fields'>;
  role: string;
  status: string;
  from: string;
  to: string;
  request: number;
  sentAtUs: number;
  arrivesAtUs: number;
  bytes: number;
  body: Plain;
  /** In place of the body. */
  text?: string;
  /** The journey of the message's request so far. */
  spans: { node: string; name: string; fromUs: number; toUs: number }[];
}

/** Types of lower layers that the page needs to display the data. */
export type { ClusterWords } from '../kernel/cluster-words';
export type {
  ChartEdge,
  Glyph,
  MachineView,
  StateChange,
  StateChart,
  NodeView,
  Tone,
} from '../kernel/contract';
export type { NumberSpec, ParamSpec, ParamValue } from '../kernel/params';
export type { Opened, OpenedNode } from './opened';
export type * from './charts';
export type { Plain } from '../kernel/plain';
export type { ChartData } from '../run/metrics/charts';
export type { Glance, NodeDetails, SummaryView } from '../run/cards/summaries';
export type { Divergence, DifferingEvents } from '../run/steering/divergence';
export type { LogEdit } from '../run/steering/edits';
export type { Bookmark, Branch, Clip, InputLog } from '../run/history/log';
export type {
  Arrow,
  CardDetail,
  DetailsAsk,
  Widget,
  Item,
  LabelledValue,
  DetailsView,
  Stress,
} from '../run/cards/details';
export type { Hop, HopEnd } from '../run/trace/hop';
export type { EndedRequest, Journey, JourneyAsk, JourneysView } from '../run/trace/journeys';
export type { AskedQuestion } from '../run/grading/questions';
export type { Mark } from '../run/history/marks';
export type { Hit, SearchPlan } from '../run/search/search';
export type { HistoryQuery, HistoryView, OperationView } from '../run/trace/operations';
export type { Act, RunSpec } from '../run/session';
export type { ShivizLog } from '../run/trace/shiviz';
export type { LetterView, StepSize, NarratedStep } from '../run/stepping/narrated-step';
export type { SweepPlan } from '../run/sweep/sweep-plan';
export type { Narration, NarrationLink, NarrationPart } from '../run/narration/narration';
export type { RunSummary } from '../run/metrics/view';
export type { Awaited, Until } from '../run/steering/until';
export type { Bar, Caption, Leg, Replay, ReplayAsk } from '../run/why/story';
export type { EntryName, Why, WhyAsk, WhyStep } from '../run/trace/why';
export type { EntryRow, TraceQuery, TraceRow } from '../run/trace/rows';
export * from './frame';
