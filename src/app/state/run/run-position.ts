/** Helpers of the controller: they describe where a run starts or can be resumed. */
import type { Frame, InputLog, Position, RunDescription, RunId, RunSpec } from '../../../protocol/messages';
import { changeBranch, createLog } from '../../../run/shared/log';
import { OPENS_AT_SEC } from '../../../scenario/lab/lesson';
import type { Lab } from '../../../scenario/lab/types';
import { markSameRun } from './same-run';
import type { LabState, ResumePoint } from './store';
import type { PageSetup } from './store-actions';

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
  onOpen?: () => PageSetup;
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
