/** One run of a figure of an essay, with one value of its control. It only goes forward. */
import type { Input } from '../kernel/shared/input';
import { US_PER_S } from '../kernel/shared/time';
import { loadLab } from '../labs/index';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { experimentSetup } from '../scenario/lab/experiment';
import { builtIn, loadDetails, loadParts } from '../scenario/model/parts';
import type { Amount, ChartPart, FigurePart, Shown, StoryFigure } from '../scenario/lab/story-figure';
import type { Lab } from '../scenario/lab/types';
import { amountOf, viewOf } from './readings';

export const usOf = (sec: number): number => Math.round(sec * US_PER_S);

/** A figure with the lab that it runs, whose code is loaded. */
export interface LoadedFigure {
  figure: StoryFigure;
  labId: string;
  lab: Lab;
}

/** @throws Error when the lab does not exist */
export async function loadFigure(labId: string, figure: StoryFigure): Promise<LoadedFigure> {
  const own = await loadLab(labId);
  if (!own) throw new Error(`There is no lab called ${labId}.`);
  const lab = figure.system
    ? { ...own, scenario: { ...own.scenario, ...figure.system, copyOf: labId } }
    : own;
  await loadParts(lab.scenario, lab.invariants);
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  return { figure, labId, lab };
}

/** The values of the control. Those of a button are 0 without the press, and 1 with it. */
export function valuesOf({ control }: StoryFigure): { label: string; shows: readonly Shown[] }[] {
  if (control.is !== 'button') return [...control.options];
  return [{ label: 'Not pressed', shows: control.showsWithout ?? [] }, control];
}

export const initialValueOf = ({ control }: StoryFigure): number =>
  control.is === 'button' ? 1 : (control.initial ?? 0);

export const partsOf = ({ parts }: StoryFigure): FigurePart[] => parts.flat();

/** The time of each point of a chart. Metrics are kept in windows of a tenth of a second. */
export function stepUsOf({ fromSec = 0, toSec }: StoryFigure, { stepSec }: ChartPart): number {
  return usOf(stepSec ?? Math.max(1, Math.round((toSec - fromSec) / 4)) / 10);
}

export const isPress = ({ id }: Input): boolean => id.startsWith('p');

/** The inputs of a press, whose times count from `atUs`. */
export function inputsAt(lab: Lab, words: readonly string[], atUs: number): Input[] {
  return experimentSetup(lab, { inputs: words }, false).inputs.map((input) => ({
    ...input,
    id: `p${atUs}${input.id}`,
    atUs: atUs + input.atUs,
    untilUs: input.untilUs === null ? null : atUs + input.untilUs,
  }));
}

export class FigureRun {
  readonly figure: StoryFigure;
  readonly lab: Lab;
  readonly session: Session;
  readonly fromUs: number;
  /** Of each chart the points so far, each with a value for every series. */
  readonly points = new Map<ChartPart, number[][]>();
  /** What each counter of a chart stood at in its last point. */
  private readonly totals = new Map<ChartPart, Map<Amount, number>>();
  /** It moves when the reader acts, so that the effect can be seen. */
  endUs: number;

  constructor({ figure, lab }: LoadedFigure, value: number, seed = figure.seed) {
    const { control } = figure;
    const option = control.is === 'button' ? undefined : control.options[value];
    const knobs = { ...figure.knobs, ...option?.knobs };
    const words = [...(figure.inputs ?? []), ...(option?.inputs ?? [])];
    const { inputs, ...setup } = experimentSetup(lab, { knobs, seed, inputs: words }, false);
    const presses = control.is === 'button' && value === 1 ? [control, control.undo] : [];
    const pressed = presses.flatMap((one) =>
      one?.atSec === undefined ? [] : inputsAt(lab, one.inputs, usOf(one.atSec)),
    );
    const log = createLog([...inputs, ...pressed].sort((a, b) => a.atUs - b.atUs));
    this.figure = figure;
    this.lab = lab;
    this.session = new Session(builtIn, { ...setup, log }, { clockMs: () => 0 });
    this.fromUs = usOf(figure.fromSec ?? 0);
    this.endUs = usOf(figure.toSec);
    for (const part of partsOf(figure)) if (part.is === 'chart') this.points.set(part, []);
    this.session.advance(this.fromUs);
  }

  advance(untilUs: number): void {
    const { session, figure, fromUs } = this;
    const dueUs = (part: ChartPart, points: readonly unknown[]): number =>
      fromUs + (points.length + 1) * stepUsOf(figure, part);
    while (session.playheadUs < untilUs) {
      session.advance(Math.min(untilUs, ...[...this.points].map((entry) => dueUs(...entry))));
      for (const [part, points] of this.points) {
        if (dueUs(part, points) > session.playheadUs) continue;
        points.push(part.series.map((one) => this.pointOf(part, one, points.length)));
      }
    }
  }

  /**
   * Counts are differences of totals. Without events the last window of the metrics stays open, and a period that cuts
   * it would count a share of what the last point has counted.
   */
  private pointOf(part: ChartPart, amount: Amount, index: number): number {
    const [view, stepSec] = [viewOf(this), stepUsOf(this.figure, part) / US_PER_S];
    const isCount = 'stat' in amount && (amount.stat === 'count' || amount.stat === 'rate');
    if (!isCount || amount.over !== undefined) return amountOf(view, amount, view.nowSec - stepSec);
    const totals = this.totals.get(part) ?? new Map<Amount, number>();
    const total = view.measure(amount.metric, 'count', 0);
    const count = index === 0 ? view.measure(amount.metric, 'count') : total - (totals.get(amount) ?? 0);
    this.totals.set(part, totals.set(amount, total));
    return ((amount.times ?? 1) * count) / (amount.stat === 'rate' ? stepSec : 1);
  }
}
