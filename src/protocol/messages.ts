/**
 * The messages between page and worker. Every request has a number and gets exactly one response; every message names
 * its run and, where it matters, the branch. Pages import the types of lower layers from here too.
 */
import type { ComparedLab, ComparisonJob, ComparisonAnswer } from '../compare/shared/comparison';
import type { TrialPlan } from '../challenges/runs/seed';
import type { Admitted, Tried } from '../challenges/shared/types';
import type { SyntaxMark } from '../exercises/runs/editor-help';
import type { CheckAnswer, CheckJob, CheckPlan } from '../exercises/shared/types';
import type { Plain } from '../kernel/plain';
import type { ResiliencePlan, Job, JobResult } from '../report/shared/jobs';
import type { ChartData } from '../run/metrics/charts';
import type { NodeSnapshot, NodeDetails, ViewRequest } from '../run/cards/summaries';
import type { Divergence } from '../run/steering/divergence';
import type { LogEdit } from '../run/steering/edits';
import type { DetailsRequest, DetailsView } from '../run/cards/details';
import type { CodeCounts, CodeEvent, CodeTarget, NextRun } from '../run/code/types';
import type { InputLog } from '../run/shared/log';
import type { NarrationPart } from '../run/narration/narration';
import type { JourneyQuery, JourneysView } from '../run/trace/journeys';
import type { SearchHit, SearchPlan } from '../run/search/search';
import type { SeedBlockResult, Seeds } from '../run/shared/seeds';
import type { HistoryQuery, HistoryView } from '../run/trace/operations';
import type { ActionRequest, RunSpec } from '../run/session';
import type { ShivizLog } from '../run/trace/shiviz';
import type { MessageLabel, StepSize, NarratedStep } from '../run/shared/narrated-step';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import type { ParsedAction } from '../run/steering/typed-action';
import type { RunSummary } from '../run/metrics/view';
import type { StopCondition } from '../run/steering/until';
import type { FollowRequest, Replay, ReplayQuery } from '../run/why/types';
import type { CausalChain, WhyQuery } from '../run/trace/why';
import type { TraceQuery, TraceRow } from '../run/trace/rows';
import type { SuggestedQuestion } from '../run/grading/questions';
import type { Fact, Guide } from '../scenario/formats/guides/guide';
import type { GuideLab, Judged, Rights } from '../scenario/formats/guides/guide-goal';
import type { ChartSpec } from '../scenario/lab/chart-spec';
import type { Scenario } from '../scenario/system/types';
import type { readWithKinds } from '../scenario/written/file';
import type { ChartRange, RowRequests, Signals } from './charts';
import type { Frame, Position, RunId, Still } from './frame';
import type { RunDescription } from './opened';
import type { SpaceTimeData, SpaceTimeQuery } from './space-time';

export const PROTOCOL_VERSION = 1;

/** The result of one run of a sweep. */
export interface SweptRun {
  /** The summary values of the charts, in their order. */
  figures: number[];
  /** Throughput, latency and errors of the whole run, if the plan has a scope. */
  signals?: Signals;
  /** The lines of the charts for each requested interval; with a scope, those of the signals too. */
  lines: ChartData[][];
  /** A sentence for each input that was rejected. */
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

/** Background jobs, which simulate their own runs. `plan` is the configuration that many jobs share. */
export interface Jobs {
  compare: { plan: ComparedLab; job: ComparisonJob; result: ComparisonAnswer };
  /** Tries seeds in order, for a short time or up to the first hit. */
  search: { plan: SearchPlan; job: Seeds; result: SeedBlockResult<SearchHit> };
  /** Minimises the faults of a hit. */
  shrink: { plan: SearchPlan; job: SearchHit; result: SearchHit };
  /** Simulates the run with this index of a parameter sweep. */
  sweep: {
    plan: SweepPlan & { charts: readonly ChartSpec[]; lines: readonly ChartRange[] };
    job: number;
    result: SweptRun;
  };
  /** The runs of a resilience report, or of a search for actions that would have saved a run. */
  report: { plan: ResiliencePlan; job: Job; result: JobResult };
  /** One test run of a learner's solution to an exercise. */
  check: { plan: CheckPlan; job: CheckJob; result: CheckAnswer };
  /** For the editor: the first syntax error of a source, and the properties of a global of the guest. */
  syntax: { plan: CheckPlan['program']['language']; job: string; result: SyntaxMark | null };
  members: { plan: null; job: string; result: string[] };
  /** `admit` checks that a design obeys a challenge's rules, and `trySeed` tests it with one seed. */
  admit: { plan: TrialPlan; job: null; result: Admitted };
  trySeed: { plan: TrialPlan; job: number; result: Tried[] };
  /** The correct answers to the questions of a guide. */
  rights: { plan: GuidePlan; job: null; result: Rights };
  /** Grades an attempt, with these knobs, at the goal of a guide's stop (slide). */
  tryGoal: { plan: GuidePlan & { index: number }; job: RunSpec['knobs']; result: Judged };
  /** For each stop, the questions that have exactly one right answer at the next one. */
  questions: { plan: GuidePlan; job: null; result: SuggestedQuestion[][] };
}

export type JobKind = keyof Jobs;
export type JobRequest<K extends JobKind = JobKind> = {
  [One in K]: { kind: One; plan: Jobs[One]['plan']; job?: Jobs[One]['job'] };
}[K];

/** A request without further data. */
type NoPayload = { readonly nothing?: undefined };

/** The requests of the page, by type. `ask` is the payload of the request, and `answer` that of the response. */
export interface Requests extends RowRequests {
  /** Starts a run, or opens it at a saved position. */
  open: { ask: { lab: string; spec: RunSpec; at: Position | null }; answer: RunDescription };
  close: { ask: NoPayload; answer: null };
  step: { ask: { grain: 'event' | 'meaningful'; back: boolean; focus: string | null }; answer: MoveResult };
  /**
   * Goes to a step of the protocol: the next or the previous one, or the one in which the system reacts to an input at
   * a time. `follows` names the case to follow, such as `trip 42`. `narration` is null when there is no such step.
   */
  protocolStep: {
    ask: { to: 'next' | 'previous' | { afterUs: number }; follows: string | null };
    answer: { position: Position; narration: NarratedStep | null };
  };
  /** Describes the last step up to the playhead, and the next one. */
  narrateStep: { ask: { size: StepSize; follows: string | null }; answer: NarratedStep };
  /** Moves to a time, or to the moment after this many events. */
  /** With `isStored`, the position may be of another version's run, and its time decides. */
  seek: { ask: { us: number; events?: number; isStored?: boolean }; answer: MoveResult };
  /** Fast-forwards to a time, in slices. */
  runUntil: { ask: { us: number }; answer: MoveResult };
  /** Adds an input, such as a fault or a knob change, at the playhead. */
  act: { ask: ActionRequest; answer: ActionResult };
  /** Parses an input that the user has typed, as it would apply at the playhead. It is not applied. */
  typedAct: { ask: { text: string }; answer: ParsedAction };
  /** Acts on a message in flight, and runs until that takes effect. `step` is set while the user single-steps. */
  meddle: {
    ask: { act: ActionRequest; step: Pick<NarratedStep, 'size' | 'follows'> | null };
    answer: ActionResult & { position: Position; hasInput: boolean; narration: NarratedStep | null };
  };
  switchBranch: { ask: { branch: string }; answer: MoveResult };
  /** Fast-forwards until a condition is true, for at most this much simulated time. */
  runTo: { ask: { until: StopCondition; withinUs: number }; answer: RunToResult };
  /** Ends a `runTo` at its current position. */
  stop: { ask: NoPayload; answer: null };
  /** Loads the simulator's code in advance, for offline use. */
  prepare: { ask: { systems?: readonly SystemToLoad[] }; answer: null };
  /** For a video export: advances the run to a time, and sends its frame. */
  still: { ask: { us: number; speed: number; opened?: DetailsRequest }; answer: Still };
  /** Changes the log, except for new actions, which have their own request. The playhead stays where it is. */
  editLog: { ask: { edit: LogEdit }; answer: LogChangeResult };
  /** Replaces the log, for example to undo a change. */
  setLog: { ask: { log: InputLog }; answer: LogChangeResult };
  /** Finds the first difference between another branch and the one on screen. */
  diverge: { ask: { branch: string }; answer: Divergence };
  /** Finds the first difference between another run, with other knobs or inputs, and the one on screen. */
  divergeFrom: { ask: { beside: RunId }; answer: Divergence };
  charts: {
    ask: { specs: readonly ChartSpec[] } & ChartRange;
    answer: ChartData[];
  };
  inspect: { ask: { node: string; operations?: readonly string[] }; answer: NodeDetails };
  /** The state machines with which the scenario starts when no setting is changed. */
  defaultMachines: { ask: NoPayload; answer: { node: string; machine: NodeDetails['machines'][number] }[] };
  /**
   * A snapshot of each node, with the data set (`picture`) that a view draws. `nodes` is null for all nodes that
   * provide this data set; nodes that do not exist are left out.
   */
  glances: { ask: { nodes: readonly string[] | null; of: ViewRequest | null }; answer: NodeSnapshot[] };
  /** The detail views of the expanded cards. */
  details: { ask: DetailsRequest; answer: DetailsView };
  /** The history of client operations, and whether one sequential order explains it. */
  operations: { ask: HistoryQuery; answer: HistoryView };
  message: { ask: { link: number; number: number }; answer: MessageDetails | null };
  /** Rows of the log, newest first. */
  trace: { ask: TraceQuery; answer: TraceRow[] };
  /** The chain of causes of an event or message, back to its roots; null when it does not exist. */
  why: { ask: WhyQuery; answer: CausalChain | null };
  /** The path of one request with captions, for an animated replay. */
  replay: { ask: ReplayQuery; answer: Replay | null };
  followRequest: { ask: FollowRequest; answer: Replay | null };
  /** Recently ended requests, and the journey of one of them. */
  journeys: { ask: { of: JourneyQuery }; answer: JourneysView };
  /** A part of the trace, packed for drawing. */
  spaceTime: { ask: SpaceTimeQuery; answer: SpaceTimeData };
  /** A part of the trace as a log for ShiViz. */
  shiviz: { ask: { fromUs: number; toUs: number }; answer: ShivizLog };
  /** The latest event, up to `upTo` or the playhead, that called one of these shown functions, and what they did. */
  codeEvent: {
    ask: { keys: readonly string[]; upTo?: number; of?: string; among?: readonly number[] };
    answer: { latest: CodeEvent | null };
  };
  /** How often their branches were taken since the first request of this `round`, or since the last jump. */
  codeCounts: { ask: { keys: readonly string[]; round: number }; answer: CodeCounts };
  /** The next event, after `after` or the playhead, that reaches a place in one of them. The run does not move. */
  codeNext: { ask: CodeTarget & { after?: number }; answer: NextRun };
  summary: { ask: NoPayload; answer: RunSummary };
  /** Warnings about what the scenario's components lack in order to work, a sentence each. */
  lacks: { ask: NoPayload; answer: string[] };
  /** Why requests fail at the playhead; null when none does. */
  failing: { ask: NoPayload; answer: NarrationPart[] | null };
  readFile: { ask: { name: string; bytes: Uint8Array }; answer: Awaited<ReturnType<typeof readWithKinds>> };
  /** What a link or a recording needs to return to this position. */
  moment: { ask: NoPayload; answer: MomentFacts };
  /** The scenario with other knobs, for a file. */
  scenario: { ask: { knobs: RunSpec['knobs'] }; answer: Scenario };
  /** Checks the prediction of an experiment whose runs have both ended. */
  judge: {
    ask: { lab: string; experiment: string; beside: RunId | null };
    answer: { held: boolean; says: string };
  };
  /** Tells for each list of facts whether all of them hold at the playhead. */
  holds: { ask: { claims: readonly (readonly Fact[])[] }; answer: boolean[] };
  /** Runs a background job. Without `job` it only prepares the plan, and responds with null. */
  job: { ask: JobRequest; answer: Jobs[JobKind]['result'] | null };
  /**
   * Runs one step of a view's computation that belongs to no run, for about `budgetMs`. `nodes/tasks.ts` lists the
   * tasks. The run id of the request identifies the task.
   */
  task: {
    ask: { name: string; step: string; ask: Plain; file: SentFile | null; budgetMs: number };
    answer: Plain;
  };
}

export type RequestType = keyof Requests;
export type ResponseOf<T extends RequestType> = Requests[T]['answer'];

export type RequestMessage = {
  [T in RequestType]: { type: T; request: number; run: RunId } & Requests[T]['ask'];
}[RequestType];

/**
 * The messages of the page. A tick reports that real time has passed. The worker responds to ticks and follow messages
 * with a frame.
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
  /** Multiplies the speed, as the pace of a lesson step does. Messages are still drawn as at `speed`. */
  factor?: number;
  /** The tick does not take the run beyond this time. A frame that reaches it is a snapshot. */
  untilUs?: number;
  /** The frame is a snapshot if the last one is this old, or sooner after a change of state. Default: `SNAPSHOT_EVERY_MS`. */
  snapshotEveryMs?: number;
}

/** Moves a run to the position of another one, forward or back. */
export interface FollowMessage {
  type: 'follow';
  run: RunId;
  us: number;
  /** Speed of the other run, in simulated seconds per real second; 0 while it is paused. */
  speed: number;
  /** The other run has sent a snapshot at this time. */
  isSnapshot?: boolean;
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
  /** A heartbeat during long work, so that the page does not take the worker for hung. */
  | { type: 'busy'; run: RunId }
  /** A heartbeat between the events of user code. With false, the worker is free again. */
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

export interface MoveResult {
  position: Position;
  /** False when there was no event for the step. */
  moved: boolean;
}

/** The result of `runTo`. */
export interface RunToResult {
  position: Position;
  /**
   * `missed`: the condition was not met in time, and the run has returned to its old position. `stopped`: another
   * request ended it.
   */
  outcome: 'there' | 'missed' | 'stopped';
  /** The event that met the condition, in words. */
  says: string;
}

export interface LogChangeResult {
  before: InputLog;
  log: InputLog;
  position: Position;
}

export interface ActionResult {
  /** The log before, to return to. */
  before: InputLog;
  log: InputLog;
  /** The past was changed. This opened a branch, and the old future was kept. */
  forked: boolean;
}

export interface MessageDetails {
  name: string;
  type: string;
  letter: Pick<MessageLabel, 'title' | 'fields'>;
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
  /** The spans of the message's request so far. */
  spans: { node: string; name: string; fromUs: number; toUs: number }[];
}

/** Types of lower layers that the page needs to display the data. */
export type { StateChange } from '../kernel/node/contract';
export type { ClusterLabels, Glyph, MachineView, NodeView, Tone } from '../nodes/display/index';
export type { ChartEdge, StateChart } from '../patterns/machine/state-chart';
export type { NumberSpec, ParamSpec, ParamValue } from '../kernel/shared/params';
export type { RunDescription, NodeDescription } from './opened';
export type { LatencyPart } from '../run/trace/hop';
export type * from './charts';
export type * from '../run/code/types';
export type { Plain } from '../kernel/plain';
export type { ChartData } from '../run/metrics/charts';
export type { NodeSnapshot, NodeDetails, SummaryView } from '../run/cards/summaries';
export type { Divergence, DifferingEvents } from '../run/steering/divergence';
export type { LogEdit } from '../run/steering/edits';
export type { Bookmark, Branch, Clip, InputLog } from '../run/shared/log';
export type {
  Arrow,
  CardDetail,
  DetailsRequest,
  Widget,
  Item,
  LabelledValue,
  DetailsView,
  Stress,
} from '../run/cards/details';
export type { Hop, HopEnd } from '../run/trace/hop';
export type { EndedRequest, Journey, JourneyQuery, JourneysView } from '../run/trace/journeys';
export type { SuggestedQuestion } from '../run/grading/questions';
export type { Mark } from '../run/history/marks';
export type { SearchHit, SearchPlan } from '../run/search/search';
export type { HistoryQuery, HistoryView, OperationView } from '../run/trace/operations';
export type { ActionRequest, RunSpec } from '../run/session';
export type { ShivizLog } from '../run/trace/shiviz';
export type { MessageLabel, StepSize, NarratedStep } from '../run/shared/narrated-step';
export type { SweepPlan } from '../run/shared/sweep/sweep-plan';
export type { PlacedSentence, Narration, NarrationLink, NarrationPart } from '../run/narration/narration';
export type { RunSummary } from '../run/metrics/view';
export type { AwaitedEvent, StopCondition } from '../run/steering/until';
export type * from '../run/why/types';
export type { EntryName, CausalChain, WhyQuery, WhyStep } from '../run/trace/why';
export type { EntryRow, TraceQuery, TraceRow } from '../run/trace/rows';
export * from './frame';

/** A system whose code is loaded ahead, with the cards that it will open. */
export type SystemToLoad = Pick<RunSpec, 'scenario' | 'invariants'> & Pick<DetailsRequest, 'cards'>;
