/** The chart that a stop of an outage points at. The page draws it with Recharts, from the same data and scale. */
import { layoutBands, namedClips } from '../../app/charts/bands';
import { latestOf, shotOf, type ChartShot, type ShownLine } from '../../app/charts/panel/shot';
import { formatReading, formatValueTick, shareOf } from '../../app/charts/ticks';
import { pixelOf, stepOf } from '../../app/charts/time-axis';
import type { Box } from '../../app/diagram/canvas/geometry';
import {
  box,
  line,
  text,
  type Ink,
  type Leg,
  type Mark,
  type Paint,
  type Type,
} from '../../app/diagram/instruments/marks';
import { drawMarks } from '../../app/diagram/instruments/paint';
import { endSecOf, marksOf } from '../../app/features/outage/marks';
import { US_PER_S } from '../../kernel/time';
import { clipsOf } from '../../run/history/log';
import { chartData } from '../../run/metrics/charts';
import type { Guide } from '../../scenario/guide';
import type { ChartSpec } from '../../scenario/types';
import { openedOf } from '../../worker/opened';
import { flagsOf, legendOf, STEM, stroke, timesOf, type Chart } from './steps-labels';
import type { StepRun } from './steps-runs';

const VALUE_AXIS = 42;
const PLOT_HEIGHT = 110;
const SMALL: Type = { size: 12, ink: 'ink3' };

/** @returns null when the stop names no chart */
export function lineChart(run: StepRun, guide: Guide, index: number, width: number): Chart | null {
  const spec = run.lab.charts.find(({ id }) => id === guide.stops[index].look?.chart);
  if (!spec) return null;
  const { branch, marks: events, playheadUs } = run.session;
  const shot = shotAt(run, spec, guide);
  const title = shot.unit === '' ? spec.title : `${spec.title} (${shot.unit})`;
  const entries = shot.lines.map((one) => ({
    swatch: { ...paintOf(one), isLine: true },
    words: `${readingOf(one, shot)} now`,
  }));
  const legend = legendOf([{ words: title, isBold: true, ink: 'ink' }, ...entries], 0, width);
  const clips = namedClips(clipsOf(branch.inputs, events), marksOf(guide, branch.inputs, false));
  const bands = layoutBands(clips, shot.range, width - VALUE_AXIS, playheadUs, 0);
  const flags = flagsOf(bands, legend.bottom + 6, width);
  const plot = { x: 0, y: flags.bottom + 8, width: width - VALUE_AXIS, height: PLOT_HEIGHT };
  const times = timesOf(shot.range, playheadUs, plot.y + plot.height, plot.width);
  const marks = [
    ...legend.marks,
    ...axisMarks(shot, plot),
    ...bands.flatMap(({ x, width: wide }) => [
      box({ ...plot, x, width: wide }, 0, { fill: 'youbg' }),
      stroke({ x, y: flags.bottom }, { x, y: plot.y + plot.height }, STEM),
    ]),
    ...flags.marks,
    ...shot.lines.flatMap((one) => strokesOf(one, shot, plot)),
    ...times.marks,
  ];
  return {
    width,
    height: times.bottom,
    marks,
    alt: `The chart “${title}” shows ${shot.lines.map((one) => readingOf(one, shot)).join(', ')}.`,
    draw(pen, tokens) {
      drawMarks(pen, marks, tokens);
    },
  };
}

/** The axis ends at the stop. A point covers as much time as in the whole story, since shorter ones are noisy. */
function shotAt({ session }: StepRun, spec: ChartSpec, guide: Guide): ChartShot {
  const { model, sim, playheadUs } = session;
  const leastStepUs = stepOf({ fromUs: 0, toUs: endSecOf(guide, true) * US_PER_S });
  const range = { fromUs: 0, toUs: playheadUs, leastStepUs };
  const data = chartData(model, sim.world.metrics, spec, 0, playheadUs, leastStepUs);
  const alone = { absent: new Set<string>(), hidden: [], beside: null, spreads: [], before: undefined };
  return shotOf({ spec, nodes: openedOf(model, []).nodes, range, headUs: playheadUs, data, ...alone });
}

function readingOf(one: ShownLine, { range, unit }: ChartShot): string {
  return [one.label, formatReading(latestOf(one, range), unit)].filter(Boolean).join(': ');
}

function paintOf({ token, dash, strong }: ShownLine): Paint {
  const [drawn, free] = dash.split(' ').map(Number);
  // Marks have round caps, which fill a part of each gap.
  return {
    stroke: token.slice(2) as Ink,
    thick: strong ? 2 : 1.5,
    ...(dash !== '' && { dash: [drawn, free + 1.5] }),
  };
}

function heightOf(value: number, { scale }: ChartShot, { y, height }: Box): number {
  return y + height * (1 - Math.max(0, shareOf(scale, value)));
}

function axisMarks(shot: ChartShot, plot: Box): Mark[] {
  return shot.scale.ticks.flatMap((value) => {
    const y = heightOf(value, shot, plot);
    return [
      stroke({ x: 0, y }, { x: plot.width, y }, { stroke: 'line', thick: 1 }),
      text(formatValueTick(value, shot.unit), { x: plot.width + 6, y }, SMALL),
    ];
  });
}

/** A line in pieces, with a gap where it has no value. */
function strokesOf(one: ShownLine, shot: ChartShot, plot: Box): Mark[] {
  const pieces: Leg[][] = [[]];
  for (const { t, v } of one.points) {
    const legs = pieces[pieces.length - 1];
    if (v === null) {
      pieces.push([]);
      continue;
    }
    const [x, y] = [pixelOf(shot.range, plot.width, t * US_PER_S), heightOf(v, shot, plot)];
    // A first value, and each of a level, holds for the time before its point.
    const last = legs.at(-1);
    const before = Math.max(0, x - pixelOf(shot.range, plot.width, stepOf(shot.range)));
    if (!last || one.steps) legs.push([last?.[0] ?? before, y]);
    legs.push([x, y]);
  }
  return pieces.filter((legs) => legs.length > 0).map((legs) => line(legs, paintOf(one)));
}
