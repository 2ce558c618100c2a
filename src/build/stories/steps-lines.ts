/** The chart that a stop of an outage points at. The page draws it with Recharts, from the same data and scale. */
import { LABEL_ROWS, LARGE_LABELS, layoutBands, namedClips } from '../../app/charts/bands';
import { latestOf, shotOf, type ChartShot, type ShownLine } from '../../app/charts/panel/shot';
import { formatReading, formatValueTick, shareOf } from '../../app/charts/panel/ticks';
import { askFor, formatTimeTick, pixelOf, stepOf, timeTicks } from '../../app/charts/time-axis';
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
import { widthOf } from '../../ui/text-width';
import { openedOf } from '../../worker/opened';
import type { StepRun } from './steps-runs';
import type { Drawing } from './steps-svg';

const VALUE_AXIS = 46;
const TIME_AXIS = 20;
const ROW = 20;
const PLOT_HEIGHT = 130;
const SMALL: Type = { size: 12, ink: 'ink3' };

/** @returns null when the stop names no chart */
export function lineChart(run: StepRun, guide: Guide, index: number, width: number): Drawing | null {
  const spec = run.lab.charts.find(({ id }) => id === guide.stops[index].look?.chart);
  if (!spec) return null;
  const { branch, marks: events, playheadUs } = run.session;
  const shot = shotAt(run, spec, guide);
  const title = shot.unit === '' ? spec.title : `${spec.title} (${shot.unit})`;
  const legend = legendOf(shot, width);
  const clips = namedClips(clipsOf(branch.inputs, events), marksOf(guide, branch.inputs, false));
  const bands = layoutBands(clips, shot.range, width - VALUE_AXIS, playheadUs, LABEL_ROWS, LARGE_LABELS);
  const rows = Math.max(-1, ...bands.map(({ label }) => label?.row ?? -1)) + 1;
  const y = legend.bottom + rows * LARGE_LABELS.row + 8;
  const plot = { x: 0, y, width: width - VALUE_AXIS, height: PLOT_HEIGHT };
  const upright = (x: number, paint: Paint): Mark =>
    line(
      [
        [x, y],
        [x, y + PLOT_HEIGHT],
      ],
      paint,
    );
  const marks = [
    text(title, { x: 0, y: ROW / 2 }, { isBold: true, ink: 'ink' }),
    ...legend.marks,
    ...axisMarks(shot, plot),
    ...bands.flatMap(({ x, width: wide, label }) => [
      box({ ...plot, x, width: wide }, 0, { fill: 'youbg' }),
      upright(x, { stroke: 'you', thick: 1 }),
      ...(label
        ? [
            text(
              label.text,
              { x, y: y - 8 - label.row * LARGE_LABELS.row },
              { size: 12, isBold: true, ink: 'you' },
            ),
          ]
        : []),
    ]),
    ...shot.lines.flatMap((one) => strokesOf(one, shot, plot)),
    upright(pixelOf(shot.range, plot.width, playheadUs), { stroke: 'ink' }),
  ];
  return {
    width,
    height: y + PLOT_HEIGHT + TIME_AXIS,
    alt: `The chart “${title}” shows ${shot.lines.map((one) => readingOf(one, shot)).join(', ')}.`,
    draw(pen, tokens) {
      drawMarks(pen, marks, tokens);
    },
  };
}

/** All stops have the axis of the whole story, so that their pictures can be compared. */
function shotAt({ session: { model, sim, playheadUs } }: StepRun, spec: ChartSpec, guide: Guide): ChartShot {
  const range = { fromUs: 0, toUs: endSecOf(guide, true) * US_PER_S };
  const data = chartData(model, sim.world.metrics, spec, askFor(range).fromUs, playheadUs, stepOf(range));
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

function legendOf(shot: ChartShot, width: number): { marks: Mark[]; bottom: number } {
  let [x, y] = [0, 1.5 * ROW];
  const marks = shot.lines.flatMap((one) => {
    const words = readingOf(one, shot);
    const wide = 26 + widthOf(words, { size: 12 });
    if (x > 0 && x + wide > width) [x, y] = [0, y + ROW];
    const entry = [
      line(
        [
          [x + 1, y],
          [x + 20, y],
        ],
        paintOf(one),
      ),
      text(words, { x: x + 26, y }, { size: 12 }),
    ];
    x += wide + 16;
    return entry;
  });
  return { marks, bottom: y + ROW / 2 };
}

function heightOf(value: number, { scale }: ChartShot, { y, height }: Box): number {
  return y + height * (1 - Math.max(0, shareOf(scale, value)));
}

function axisMarks(shot: ChartShot, plot: Box): Mark[] {
  const values = shot.scale.ticks.flatMap((value) => {
    const y = heightOf(value, shot, plot);
    return [
      line(
        [
          [0, y],
          [plot.width, y],
        ],
        { stroke: 'line', thick: 1 },
      ),
      text(formatValueTick(value, shot.unit), { x: plot.width + 6, y }, SMALL),
    ];
  });
  const times = timeTicks(shot.range, Math.floor(plot.width / 70)).map((sec) => {
    const at = { x: pixelOf(shot.range, plot.width, sec * US_PER_S), y: plot.y + plot.height + 12 };
    return text(formatTimeTick(sec), at, { ...SMALL, align: sec === 0 ? 'start' : 'middle' });
  });
  return [...values, ...times];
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
    // A value of a level holds for the time before its point. A single point is a dot.
    const last = legs.at(-1);
    if (!last || one.steps) legs.push([last?.[0] ?? x, y]);
    legs.push([x, y]);
  }
  return pieces.filter((legs) => legs.length > 0).map((legs) => line(legs, paintOf(one)));
}
