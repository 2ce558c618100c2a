/** What the lesson chart is about, and the run with which a step compares it. */
import type { BeatAsk, StagedBeat } from '../../../protocol/messages';
import { beatsOf, countedOf, isCost, stepGridOf, type Beats, type Counted } from '../../../scenario/beats';
import type { StepGrid } from '../../../scenario/signals';
import type { Lab } from '../../../scenario/types';
import { namesOf, troubleOf } from '../../state/beats/line';

export interface Subject {
  /** The lab's own figure; null for failed requests. */
  figure: Counted | null;
  /** The chart shows the roles of a protocol's servers in place of a figure. */
  showsRoles: boolean;
  /** The guided step on screen. */
  step: Step | null;
}

export interface Step {
  staged: StagedBeat;
  grid: StepGrid;
  /** The fault in a few words. */
  fault: string;
  /** What the figure is: damage, what a fix has left of it, or the cost of the fix. */
  tone: 'damage' | 'fixed' | 'cost';
  /** The words for the figure that the outcome compares in place of the totals. */
  recovery?: string;
  firstRun: {
    ask: BeatAsk;
    /** Null where the chart does not draw what the step compares. */
    figure: Counted | null;
    /** The names of both runs. */
    names: { before: string; now: string };
  } | null;
}

/** @param left the step that an action has left. Its diagram stays, so a rival or a broken rule stays what is counted. */
export function subjectOf(lab: Lab, beats: Beats | null, staged: StagedBeat | null, left = 0): Subject {
  const isProtocol = beats !== null && !('harm' in beats);
  const fix = beats && 'harm' in beats ? beats.cure : null;
  const beat = beats && beatsOf(beats)[staged?.index ?? (isProtocol || fix?.rival ? left : 0)];
  if (!beat) return { figure: null, showsRoles: false, step: null };
  const figure = countedOf(beats, beat.id, beat.now.figure);
  const showsRoles = isProtocol && figure === null;
  if (!staged) return { figure, showsRoles, step: null };
  const firstRun = {
    ask: { beats, index: staged.index, press: staged.press },
    figure: countedOf(beats, beat.id, beat.before.figure),
    names: namesOf(beats, beat),
  };
  const isFix = fix !== null && beat.id === 'cure';
  const step: Step = {
    staged,
    grid: stepGridOf(lab, beats, staged.now.atUs, staged.endUs),
    fault: troubleOf(beats, staged),
    tone: isFix ? 'fixed' : isCost(beats, beat.id) ? 'cost' : 'damage',
    recovery: isFix ? fix.recovery : undefined,
    firstRun: beat.id === 'break' || showsRoles ? null : firstRun,
  };
  return { figure, showsRoles, step };
}

/** The step, unless the playhead has passed its end. */
export function stepAt({ step }: Subject, us: number): Step | null {
  return step && us <= step.staged.endUs ? step : null;
}
