/** The requests for the row of charts under the diagram, and for the lesson steps that it compares. Types only. */
import type { LessonStepRequest, StagedLessonStep } from '../run/lesson/stage';
import type { ChartRowRequest, ChartRowData } from '../run/metrics/row';
import type { Signals } from '../run/metrics/signals';
import type { ActionRequest, RunSpec } from '../run/session';
import type { ChartContext, SignalScope } from '../scenario/lab/signals';

export type { LessonStepRequest, StagedLessonStep, LessonRunSeries } from '../run/lesson/stage';
export type { KeyEvent } from '../run/lesson/key-events';
export type { ClientSignals } from '../run/cards/summaries';
export type { Effect } from '../run/metrics/effect';
export type { LessonChartData } from '../run/metrics/lesson';
export type { ChartRowRequest, ChartRowData, SignalData } from '../run/metrics/row';
export type { ErrorReason, Signals } from '../run/metrics/signals';

/** The time range of a chart, and the width of the bucket behind each point of a rate or ratio. */
export interface ChartRange {
  fromUs: number;
  toUs: number;
  stepUs: number;
}

export interface RowRequests {
  row: { ask: ChartRowRequest; answer: ChartRowData };
  /** The charts of a copy of the run that gets an input now, or none. Repeat until `atUs` is the end of the range. */
  forecast: { ask: { acts: readonly ActionRequest[]; row: ChartRowRequest }; answer: ChartRowData };
  /** Sets what the charts measure, so that cards and narration show the same numbers. */
  chartContext: { ask: { context: ChartContext }; answer: null };
  /** Throughput, latency and errors so far: as one window after the warm-up, or for each complete window. */
  signals: { ask: { scope: SignalScope; per: 'run' | 'window' }; answer: Signals[] };
  /** Simulates a lesson step and its comparison run to their end, off screen. */
  lessonStep: { ask: LessonStepRequest; answer: StagedLessonStep };
  /** The charts of a run that is computed off screen: either run of a lesson step, or the run without a fix. */
  ghost: {
    ask: ((LessonStepRequest & { which: 'now' | 'before' }) | { spec: RunSpec; toUs: number }) & {
      row: ChartRowRequest;
    };
    answer: ChartRowData;
  };
}
