/** Plays the figure of a step, up to the moment of its still and in the layout of that still. */
import type { FixedAxes } from '../../drawing/charts/axes';
import type { StillLayout } from '../../drawing/stills/still';
import { linkTo } from '../link';
import type { Picture, Width } from '../messages';
import { drawRun } from '../picture';
import type { Player } from '../player';
import { usOf } from '../run';
import { axesOfStep, gridOfStep, rowOfStep } from './charts';
import { stepPicture } from './picture';
import { runsOfSteps, runTo, type StepRun } from './runs';
import { comparisonTakeOf, takeOf, type Take } from './takes';

export class StepPlayer implements Player {
  readonly initial: number;
  value: number;
  private readonly id: string;
  /** The step at the moment of its still. */
  private readonly still: StepRun;
  /** By the value of the control. */
  private readonly takes: readonly Take[];
  /** By the value of the control. Another run keeps the axes of the still where it fits, so that the two compare. */
  private readonly axes = new Map<number, FixedAxes>();
  private readonly sizes = new Map<Width, Picture>();
  private readonly layouts = new Map<string, StillLayout>();
  private run: StepRun;

  /** @param fault for the baseline, the step that its button starts */
  private constructor(id: string, still: StepRun, fault?: StepRun) {
    const [own, comparison] = [takeOf(still), comparisonTakeOf(still)];
    this.id = id;
    this.still = still;
    this.run = still;
    this.takes = comparison ? [comparison, own] : [own];
    if (fault) this.takes = [own, { ...takeOf(fault), fromUs: own.endUs }];
    this.initial = this.takes.indexOf(own);
    this.value = this.initial;
    this.axes.set(this.initial, axesOfStep(still));
  }

  /** @throws Error when the lab has no such step */
  static async open(id: string, index: number): Promise<StepPlayer> {
    const runs: StepRun[] = [];
    for await (const run of runsOfSteps(id, index)) {
      runs.push(run);
      if (!('lesson' in run.of) || run.of.staged) break;
    }
    if (runs.length === 0) throw new Error(`${id} has no step ${index}.`);
    return new StepPlayer(id, runs[0], runs.at(1));
  }

  private get take(): Take {
    return this.takes[this.value];
  }

  get progress(): number {
    const { fromUs, endUs } = this.take;
    return endUs > fromUs ? (this.run.session.playheadUs - fromUs) / (endUs - fromUs) : 1;
  }

  get isPressed(): boolean {
    return this.value !== this.initial;
  }

  start(value: number): void {
    this.value = value;
    const { lab, of, isComparison, knobs, inputs, fromUs } = this.take;
    const session = runTo({ ...this.still.session.spec, knobs }, inputs, fromUs);
    this.run = { ...this.still, lab, of, isComparison, session };
  }

  showStill(value: number): void {
    this.start(value);
    this.run.session.advance(this.take.endUs);
  }

  press(): void {
    this.start(1 - this.value);
  }

  play(sec: number): void {
    const { session } = this.run;
    session.advance(Math.min(this.take.endUs, session.playheadUs + usOf(sec * this.take.pace)));
  }

  /** Runs with the same overview share its layout. */
  private overviewOf(run: StepRun, width: Width) {
    const key = width + JSON.stringify(run.lab.opening);
    const layout = this.layouts.get(key) ?? new Map<string, unknown>();
    this.layouts.set(key, layout);
    return drawRun(run.lab, run.session, width, gridOfStep(run), layout);
  }

  async draw(width: Width) {
    const { still, run } = this;
    const size =
      this.sizes.get(width) ?? stepPicture(rowOfStep(still), await this.overviewOf(still, width), width);
    this.sizes.set(width, size);
    const { endUs } = this.take;
    const axes = this.axes.get(this.value) ?? [
      ...(this.axes.get(this.initial) ?? []),
      ...axesOfStep(run, endUs),
    ];
    this.axes.set(this.value, axes);
    const row = rowOfStep(run, endUs, axes);
    return stepPicture(row, await this.overviewOf(run, width), width, size);
  }

  link(): Promise<string> {
    const isAsInStill = this.value === this.initial && this.progress >= 1;
    return isAsInStill ? Promise.resolve(this.still.href) : linkTo(this.id, this.run.session);
  }
}
