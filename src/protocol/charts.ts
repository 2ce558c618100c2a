/** The requests for the row of charts under the diagram, and for the lesson steps that it compares. Types only. */
import type { LessonStepAsk, StagedLessonStep } from '../run/lesson/stage';
import type { RowAsk, RowData } from '../run/metrics/row';
import type { Signals } from '../run/metrics/signals';
import type { Act, RunSpec } from '../run/session';
import type { ChartContext, SignalScope } from '../scenario/signals';

export type { LessonStepAsk, StagedLessonStep, Track } from '../run/lesson/stage';
export type { ClientSignals } from '../run/cards/summaries';
export type { LessonData } from '../run/metrics/lesson';
export type { RowAsk, RowData, SignalData } from '../run/metrics/row';
export type { ErrorReason, Signals } from '../run/metrics/signals';

/** The time range of a chart, and the width of the bucket behind each point of a rate or ratio. */
export interface ChartStretch {
  fromUs: number;
  toUs: number;
  stepUs: number;
}

export interface RowRequests {
  row: { ask: RowAsk; answer: RowData };
  /** The charts of a copy of the run that gets an input now, or none. Repeat until `atUs` is the end of the range. */
  forecast: { ask: { act: Act | null; row: RowAsk }; answer: RowData };
  /** Sets what the charts measure, so that cards and narration show the same numbers. */
  chartContext: { ask: { context: ChartContext }; answer: null };
  /** Throughput, latency and errors so far: as one window after the warm-up, or for each complete window. */
  signals: { ask: { scope: SignalScope; per: 'run' | 'window' }; answer: Signals[] };
  /** Simulates a lesson step and its comparison run to their end, off screen. */
  lessonStep: { ask: LessonStepAsk; answer: StagedLessonStep };
  /** The charts of the run with which a lesson step or a fix is compared. */
  ghost: { ask: (LessonStepAsk | { spec: RunSpec; toUs: number }) & { row: RowAsk }; answer: RowData };
}
