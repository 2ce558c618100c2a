/** The charts of a step: the row of the page, or the one chart that a stop of an outage points at. */
import { namedClips, titledClips } from '../../drawing/charts/bands';
import { withFixedAxis, type FixedAxes } from '../../drawing/charts/axes';
import {
  comparisonRequestOf,
  outcomeRequestOf,
  rowRequestOf,
  type RowConfig,
} from '../../drawing/charts/request';
import type { Chart } from '../../drawing/charts/chart';
import type { ChartStyle } from '../../drawing/charts/layout';
import { cssColour } from '../../drawing/charts/paint';
import { rangeAt } from '../../drawing/charts/ranges';
import { describeChart } from '../../drawing/charts/readout';
import { rowOf, stepAxesOf, type Row, type RowInput } from '../../drawing/charts/row';
import { subjectOf, type Subject } from '../../drawing/charts/subject';
import { chartSvg } from '../../drawing/charts/svg';
import type { Box, Point } from '../../drawing/geometry';
import { box } from '../../drawing/widgets/marks';
import { markerLabelsOf } from '../../drawing/charts/outage-marks';
import { viewOfSummary } from '../../run/cards/summaries';
import { clipsOf } from '../../run/shared/log';
import { createStepRunner } from '../../run/lesson/stage';
import { chartRowData } from '../../run/metrics/row';
import type { StepGrid } from '../../scenario/lab/signals';
import { describeRun } from '../../frames/opened';
import type { StepRun } from './runs';

const FONT_SIZE = 12;
/** In less width the charts stand one below the other. */
const LEAST_ROW_WIDTH = 720;
const HEIGHT = { first: 190, later: 136 };
const GAP = { x: 24, y: 14 };
/** Between the frame of the lesson chart and its content. */
const INSET = 10;
/** The lesson chart is so many times as wide as another. */
const LESSON_WEIGHT = 1.55;

function subjectOfStep({ lab, of, isComparison }: StepRun): Subject {
  if ('guide' in of) return subjectOf(lab, null, null);
  const subject = subjectOf(lab, of.lesson, of.staged);
  const { step } = subject;
  if (!isComparison || !step || !of.lesson) return subject;
  // A protocol's second step is compared with its first, which has another fault.
  const fault = step.staged.index === 1 && !('impact' in of.lesson) ? '' : step.fault;
  const tone = step.tone === 'fixed' ? 'damage' : step.tone;
  return {
    ...subject,
    figure: step.firstRun?.figure ?? subject.figure,
    step: { ...step, fault, tone, firstRun: null },
  };
}

/** The windows in which cards and charts count. */
export const gridOfStep = (run: StepRun): StepGrid | undefined => subjectOfStep(run).step?.grid;

/** @param endUs the time up to which the run plays */
function rowInputOf(run: StepRun, endUs: number): RowInput {
  const { lab, session, of } = run;
  const { playheadUs, model, branch, marks, sim } = session;
  const opened = describeRun(model, []);
  const isStop = 'guide' in of;
  const subject = subjectOfStep(run);
  const charts = isStop ? { id: of.guide.stops[of.index].look?.chart ?? '' } : 'row';
  const setting: RowConfig = { lab, opened, subject, charts, shown: lab.opening?.cards ?? null };
  const range = isStop ? { fromUs: 0, toUs: endUs } : rangeAt(subject, endUs);
  const ask = rowRequestOf(setting, range, playheadUs);
  const clips = clipsOf(branch.inputs, marks);
  const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
  const { step } = subject;
  const other = step?.firstRun && {
    name: step.firstRun.names.before,
    data: chartRowData(
      createStepRunner(session, step.ask, () => undefined)('before').session,
      comparisonRequestOf(ask, step),
    ),
    isFirstRun: true,
  };
  return {
    ...{ ...setting, range, marks, data: chartRowData(session, ask), other: other ?? undefined },
    clips: isStop
      ? namedClips(clips, markerLabelsOf(of.guide, branch.inputs, false))
      : titledClips(clips, { ...opened, knobs: lab.knobs, shown: setting.shown }),
    absent: new Set(summaries.flatMap(({ id, life }) => (life === 'absent' ? id : []))),
  };
}

/** The axes that fit the whole run. Those of a lesson step are known at any time, and others only at the end. */
export function axesOfStep(run: StepRun, endUs = run.session.playheadUs): FixedAxes {
  const input = rowInputOf(run, endUs);
  const { step } = input.subject;
  if (!step) return rowOf(input).first;
  const { session } = createStepRunner(
    run.session,
    step.ask,
    () => undefined,
  )(run.isComparison ? 'before' : 'now');
  return stepAxesOf(input, step, chartRowData(session, outcomeRequestOf(input, step)));
}

/** @param endUs the time up to which the run plays */
export function rowOfStep(run: StepRun, endUs = run.session.playheadUs, axes = axesOfStep(run)): Row {
  const row = rowOf(rowInputOf(run, endUs));
  return { ...row, first: row.first.map((chart) => withFixedAxis(chart, row.frame, axes) ?? chart) };
}

interface Place {
  chart: Chart;
  outer: Box;
  /** The corner of the content, whose size is that of the look. */
  at: Point;
  look: ChartStyle;
}

/** Four charts would be too narrow in one line of a figure, so they take two. */
function linesOf(charts: readonly Chart[], width: number): (readonly Chart[])[] {
  if (width < LEAST_ROW_WIDTH) return charts.map((chart) => [chart]);
  return charts.length > 3 ? [charts.slice(0, 2), charts.slice(2)] : [charts];
}

export function placeRow({ first }: Row, width: number): { places: Place[]; height: number } {
  let y = 0;
  const places = linesOf(first, width).flatMap((line, index) => {
    const height = index === 0 ? HEIGHT.first : HEIGHT.later;
    const weights = line.map(({ isLesson }) => (isLesson && line.length > 2 ? LESSON_WEIGHT : 1));
    const unit = (width - GAP.x * (line.length - 1)) / weights.reduce((sum, one) => sum + one, 0);
    const top = y;
    let x = 0;
    y += height + GAP.y;
    return line.map((chart, i): Place => {
      const outer = { x, y: top, width: Math.floor(unit * weights[i]), height };
      x += outer.width + GAP.x;
      const inset = chart.isLesson ? INSET : 0;
      // Beside the frame of a lesson, the titles stand on one line with its title.
      const down = line[0].isLesson ? INSET : 0;
      const look: ChartStyle = {
        width: outer.width - 2 * inset,
        height: height - 1.5 * down,
        fontSize: FONT_SIZE,
        namesFaults: chart === first[0],
        ground: chart.isLesson ? 'raised' : 'panel',
      };
      return { chart, outer, look, at: { x: outer.x + inset, y: top + down } };
    });
  });
  return { places, height: y - GAP.y };
}

/** The charts as SVG, and the frame of the lesson chart, which lies under them. */
export function drawRow(row: Row, width: number) {
  const { places, height } = placeRow(row, width);
  const svgOf = ({ chart, at, look }: Place): string =>
    `<g transform="translate(${Math.round(at.x)} ${Math.round(at.y)})">${chartSvg(chart, row.frame, look, cssColour)}</g>`;
  return {
    height,
    alt: row.first.map(describeChart).join(' '),
    svg: places.map(svgOf).join(''),
    frames: places.flatMap(({ chart, outer }) =>
      chart.isLesson ? box(outer, INSET, { fill: 'raised', stroke: 'line2', thick: 1 }) : [],
    ),
  };
}
