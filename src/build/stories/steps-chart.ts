/** The charts of a step: the row of the page, or the one chart that a stop of an outage points at. */
import { namedClips, titledClips } from '../../app/charts/bands';
import { comparisonRequestOf, rowRequestOf, type RowConfig } from '../../app/charts/model/request';
import type { Chart } from '../../app/charts/model/chart';
import type { ChartStyle } from '../../app/charts/model/layout';
import { rangeAt } from '../../app/charts/model/ranges';
import { describeChart } from '../../app/charts/model/readout';
import { rowOf, type Row } from '../../app/charts/model/row';
import { subjectOf } from '../../app/charts/model/subject';
import { chartSvg } from '../../app/charts/model/svg';
import type { Box, Point } from '../../app/diagram/canvas/geometry';
import { box } from '../../app/diagram/widgets/marks';
import { drawMarks } from '../../app/diagram/widgets/paint';
import { markerLabelsOf } from '../../app/features/outage/marks';
import { viewOfSummary } from '../../run/cards/summaries';
import { clipsOf } from '../../run/history/log';
import { chartRowData } from '../../run/metrics/row';
import { comparisonRunOf } from '../../worker/lesson';
import { describeRun } from '../../worker/opened';
import type { StepRun } from './steps-runs';
import type { Drawing } from './steps-svg';

const FONT_SIZE = 12;
/** In less width the charts stand one below the other. */
const LEAST_ROW_WIDTH = 720;
const HEIGHT = { first: 190, later: 136 };
const GAP = { x: 24, y: 14 };
/** Between the frame of the lesson chart and its content. */
const INSET = 10;
/** The lesson chart is so many times as wide as another. */
const LESSON_WEIGHT = 1.55;

export function rowOfStep({ lab, session, of }: StepRun): Row {
  const { playheadUs, model, branch, marks, sim } = session;
  const opened = describeRun(model, []);
  const isStop = 'guide' in of;
  const subject = isStop ? subjectOf(lab, null, null) : subjectOf(lab, of.lesson, of.staged);
  const charts = isStop ? { id: of.guide.stops[of.index].look?.chart ?? '' } : 'row';
  const setting: RowConfig = { lab, opened, subject, charts, shown: lab.opening?.cards ?? null };
  const range = isStop ? { fromUs: 0, toUs: playheadUs } : rangeAt(subject, playheadUs);
  const ask = rowRequestOf(setting, range, playheadUs);
  const clips = clipsOf(branch.inputs, marks);
  const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
  const { step } = subject;
  const other = step?.firstRun && {
    name: step.firstRun.names.before,
    data: chartRowData(
      comparisonRunOf(session, step.firstRun.ask, () => undefined),
      comparisonRequestOf(ask, step),
    ),
    isFirstRun: true,
  };
  return rowOf({
    ...{ ...setting, range, marks, data: chartRowData(session, ask), other: other ?? undefined },
    clips: isStop
      ? namedClips(clips, markerLabelsOf(of.guide, branch.inputs, false))
      : titledClips(clips, { ...opened, knobs: lab.knobs, shown: setting.shown }),
    absent: new Set(summaries.flatMap(({ id, life }) => (life === 'absent' ? id : []))),
  });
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

export function drawRow(row: Row, width: number): Drawing {
  const { places, height } = placeRow(row, width);
  return {
    width,
    height,
    alt: row.first.map(describeChart).join(' '),
    draw(pen, tokens) {
      for (const { chart, outer, at, look } of places) {
        if (chart.isLesson)
          drawMarks(pen, [box(outer, INSET, { fill: 'raised', stroke: 'line2', thick: 1 })], tokens);
        pen.at(at, () => {
          pen.insert(
            `<g style="font-family:${tokens('sans')}">${chartSvg(chart, row.frame, look, tokens)}</g>`,
          );
        });
      }
    },
  };
}
