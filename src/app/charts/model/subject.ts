/** What the lesson chart is about, and the run with which a step compares it. */
import type { LessonStepRequest, StagedLessonStep } from '../../../protocol/messages';
import {
  lessonStepsOf,
  countedOf,
  isCost,
  stepGridOf,
  type Lesson,
  type Counted,
} from '../../../scenario/lesson';
import type { StepGrid } from '../../../scenario/signals';
import type { Lab } from '../../../scenario/types';
import { runLabelsOf, faultLabelOfStep } from '../../state/lesson/narration';

export interface Subject {
  /** The lab's own figure; null for failed requests. */
  figure: Counted | null;
  /** The chart shows the roles of a protocol's servers in place of a figure. */
  showsRoles: boolean;
  /** The guided step on screen. */
  step: ChartedStep | null;
}

export interface ChartedStep {
  staged: StagedLessonStep;
  grid: StepGrid;
  /** The fault in a few words. */
  fault: string;
  /** What the figure is: damage, what a fix has left of it, or the cost of the fix. */
  tone: 'damage' | 'fixed' | 'cost';
  /** The words for the figure that the outcome compares in place of the totals. */
  recovery?: string;
  firstRun: {
    ask: LessonStepRequest;
    /** Null where the chart does not draw what the step compares. */
    figure: Counted | null;
    /** The names of both runs. */
    names: { before: string; now: string };
  } | null;
}

/** @param left the step that an action has left. Its diagram stays, so a rival or a broken rule stays what is counted. */
export function subjectOf(
  lab: Lab,
  lesson: Lesson | null,
  staged: StagedLessonStep | null,
  left = 0,
): Subject {
  const isProtocol = lesson !== null && !('impact' in lesson);
  const fix = lesson && 'impact' in lesson ? lesson.cure : null;
  const lessonStep = lesson && lessonStepsOf(lesson)[staged?.index ?? (isProtocol || fix?.rival ? left : 0)];
  if (!lessonStep) return { figure: null, showsRoles: false, step: null };
  const figure = countedOf(lesson, lessonStep.id, lessonStep.now.figure);
  const showsRoles = isProtocol && figure === null;
  if (!staged) return { figure, showsRoles, step: null };
  const firstRun = {
    ask: { lesson, index: staged.index, press: staged.press },
    figure: countedOf(lesson, lessonStep.id, lessonStep.before.figure),
    names: runLabelsOf(lesson, lessonStep),
  };
  const isFix = fix !== null && lessonStep.id === 'cure';
  const step: ChartedStep = {
    staged,
    grid: stepGridOf(lab, lesson, staged.now.atUs, staged.endUs),
    fault: faultLabelOfStep(lesson, staged),
    tone: isFix ? 'fixed' : isCost(lesson, lessonStep.id) ? 'cost' : 'damage',
    recovery: isFix ? fix.recovery : undefined,
    firstRun: lessonStep.id === 'break' || showsRoles ? null : firstRun,
  };
  return { figure, showsRoles, step };
}

/** The step, unless the playhead has passed its end. */
export function stepAt({ step }: Subject, us: number): ChartedStep | null {
  return step && us <= step.staged.endUs ? step : null;
}
