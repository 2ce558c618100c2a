/** Helpers of the controller: they copy frames into the store, and describe where a run starts or can be resumed. */
import type { Frame, InputLog, Position, RunDescription, RunId, RunSpec } from '../../../protocol/messages';
import { changeBranch, createLog } from '../../../run/shared/log';
import { OPENS_AT_SEC } from '../../../scenario/lab/lesson';
import type { Lab } from '../../../scenario/lab/types';
import { markSameRun } from './same-run';
import { notify, useLab, type LabState, type ResumePoint } from './store';

/**
 * Adds the position in the file to a sentence about an error. The path leads to a part of the scenario or to a knob.
 */
export type ErrorLocator = (sentence: string, path: readonly PropertyKey[]) => string;

/** A run to be opened. */
export interface RunStart {
  spec: RunSpec;
  /** The position to open the run at; by default its start. */
  at?: Position | null;
  playing?: boolean;
  /** The name of the link or file that the run comes from, for the error message when it cannot be opened. */
  name?: string | null;
  /** Adds the position in that file to the error message. */
  placed?: ErrorLocator;
  /** The worker has opened this run already, off screen. */
  ahead?: { run: RunId; opened: Promise<RunDescription> };
  /** Called as the run takes the screen. What it returns enters the store with the run, so nothing renders in between. */
  onOpen?: () => Partial<LabState>;
}

/** The part of a frame that the store keeps. */
function positionOf(frame: Frame) {
  const { position, headUs, realSpeed, detail } = frame;
  return { position, headUs, realSpeed, detail };
}

/** The default run of a lab. It opens some seconds in, so that it has a past already. */
export function defaultStartOf(
  { scenario, invariants, opensAtSec = OPENS_AT_SEC }: Lab,
  knobs: RunSpec['knobs'],
): RunStart {
  const log = createLog();
  const us = opensAtSec * 1_000_000;
  const at = us > 0 ? { branch: log.current, us, events: Number.MAX_SAFE_INTEGER } : null;
  return { spec: { scenario, knobs, seed: scenario.seed, invariants, log }, at };
}

function withSummaries(changed: Frame['summaries']): LabState['summaries'] {
  return {
    ...useLab.getState().summaries,
    ...Object.fromEntries(changed.map((summary) => [summary.id, summary])),
  };
}

/** Copies the history that a snapshot brings into the store. A frame holds only what has changed. */
export function storeHistory(frame: Frame): void {
  const state = useLab.getState();
  const change: Partial<LabState> = {};
  if (frame.marks.length > 0 || frame.marksFrom < state.marks.length) {
    change.marks = [...state.marks.slice(0, frame.marksFrom), ...frame.marks];
  }
  if (frame.clips) change.clips = frame.clips;
  if (frame.log) change.log = frame.log;
  // A node that the user has just crashed does not wait for the data of cards and charts.
  const down = frame.log
    ? frame.summaries.filter(({ id, life }) => life === 'down' && id in state.summaries)
    : [];
  if (down.length > 0) change.summaries = withSummaries(down);
  if (Object.keys(change).length > 0) useLab.setState(change);
}

/** Copies the position of a snapshot, and all that is printed for it, into the store. */
export function storeNumbers(frame: Frame): void {
  const { invariants, nextUs, stopped, summaries, narration } = frame;
  const change: Partial<LabState> = { ...positionOf(frame), invariants, nextUs, stopped };
  if (summaries.length > 0) change.summaries = withSummaries(summaries);
  if (narration !== undefined) change.narration = narration;
  useLab.setState(change);
  for (const sentence of frame.refusals) notify(sentence, 'warn');
}

export function storePosition(latest: Frame | null): void {
  if (latest) useLab.setState({ ...positionOf(latest), nextUs: latest.nextUs });
}

/** The current run with its present position. */
export function resumePointOf(state: LabState, latest: Frame | null): ResumePoint | null {
  const { spec, log, speed, position, labId, lab, trial, aside } = state;
  if (!spec || !lab) return null;
  const resumableSpec = markSameRun({ ...spec, log: withHead(log ?? spec.log, latest) }, spec);
  return { labId, lab, trial, aside, speed, spec: resumableSpec, position: latest?.position ?? position };
}

/** The log with the present end of its branch. The end advances without a new log from the worker. */
function withHead(log: InputLog, frame: Frame | null): InputLog {
  if (frame?.position.branch !== log.current) return log;
  return changeBranch(log, { headUs: frame.headUs });
}

/** The selection, if the new run has the same node; otherwise none. */
export function selectionForNewRun(nodes: readonly { id: string }[]) {
  const { selection, selectionClick } = useLab.getState();
  const isKept = selection?.kind === 'node' && nodes.some((node) => node.id === selection.id);
  return isKept ? { selection, selectionClick } : { selection: null, selectionClick: null };
}
