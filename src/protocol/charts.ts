/** The requests for the row of charts, and for the guided steps that it shows. Types only. */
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

/** The period that charts show, and the part of it that each point of a rate or share covers. */
export interface ChartStretch {
  fromUs: number;
  toUs: number;
  stepUs: number;
}

export interface RowRequests {
  row: { ask: RowAsk; answer: RowData };
  /** The row of a copy of the run that gets an input now, or none. Ask again until `atUs` is the end of the range. */
  forecast: { ask: { act: Act | null; row: RowAsk }; answer: RowData };
  /** Tells cards and narration what the charts count. */
  chartContext: { ask: { context: ChartContext }; answer: null };
  /** The signals of the run so far: as one window after the warm-up, or in all of its whole windows. */
  signals: { ask: { scope: SignalScope; per: 'run' | 'window' }; answer: Signals[] };
  /** Plays both runs of a lesson step to their end, unseen. */
  lessonStep: { ask: LessonStepAsk; answer: StagedLessonStep };
  /** The row of the run with which a step or a fix is compared. */
  ghost: { ask: (LessonStepAsk | { spec: RunSpec; toUs: number }) & { row: RowAsk }; answer: RowData };
}
