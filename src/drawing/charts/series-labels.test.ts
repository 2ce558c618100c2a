/** After seeded random faults, the labels of a chart cover nothing, and each series keeps its name. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { freePlays } from '../../labs/testing/free-play';
import { sessionOf } from '../../labs/testing/runs';
import { boxesOverlap } from '../geometry';
import type { Chart, Frame } from './chart';
import { diamondAt } from './exemplars';
import { Labels, type Box } from './labels';
import { layoutChart } from './layout';
import { rowOf } from './row';
import { subjectOf } from './subject';
import { labs, rowInputAt } from './testing/playback';
import { pixelOf } from './time-axis';

/** The plots of the column at 1920×950 and 1366×650, and of four charts at 1280×590. */
const SIZES = [
  { width: 433, height: 230 },
  { width: 293, height: 140 },
  { width: 253, height: 82 },
];
const SAMPLES_PER_SEGMENT = 16;

/** Samples of what is drawn: the lines and solid areas of the series, the lines of faults, and the diamond. */
function inkOf({ series, top, exemplars }: Chart, { range, faults }: Frame, plot: Box): Box[] {
  const xOf = (us: number): number => plot.x + pixelOf(range, plot.width, us);
  const yOf = (value: number): number => plot.y + plot.height * (1 - value / top);
  const data = series.flatMap(({ points, fill }) =>
    points.slice(1).flatMap((to, i) =>
      Array.from({ length: SAMPLES_PER_SEGMENT + 1 }, (_, step): Box => {
        const [from, share] = [points[i], step / SAMPLES_PER_SEGMENT];
        const y = yOf(from.value + share * (to.value - from.value));
        const height = fill === 'solid' ? yOf(to.base ?? 0) - y : 0.1;
        return { x: xOf(from.us + share * (to.us - from.us)), y, width: 0.1, height };
      }),
    ),
  );
  const lines = faults.map(({ fromUs }) => ({ ...plot, x: xOf(fromUs), width: 0.1 }));
  const peak = exemplars?.peak && diamondAt(exemplars.peak, plot, range, top);
  const diamonds = peak ? [{ x: peak.x - 6, y: peak.y - 6, width: 12, height: 12 }] : [];
  return [...[...data, ...lines].filter(({ x, y }) => x >= plot.x && !Number.isNaN(y)), ...diamonds];
}

function flawsOf(chart: Chart, frame: Frame, size: (typeof SIZES)[number], namesFaults: boolean): string[] {
  const style = {
    ...size,
    fontSize: 12,
    axisPx: 52,
    namesFaults,
    hasDiamond: true,
    ground: 'panel',
  } as const;
  const { labels, plot } = layoutChart(chart, frame, style);
  const boxes = labels.map((label) => new Labels(style.fontSize).boxOf(label));
  const ink = inkOf(chart, frame, plot);
  const inPlot = (box: Box): boolean => box.x + box.width > plot.x;
  const covering = labels.filter((_, i) =>
    [...boxes.slice(i + 1), ...(inPlot(boxes[i]) ? ink : [])].some((other) => boxesOverlap(boxes[i], other)),
  );
  const { fromUs, toUs } = frame.range;
  const isNamed = (name: string): boolean =>
    labels.some(({ text }) => name.startsWith(text.replace('…', '')));
  // In the lowest size, the labels of faults may leave the first chart no room for a legend.
  const mustName = !namesFaults || size !== SIZES.at(-1);
  const unnamed = chart.series.flatMap(({ label }) =>
    mustName &&
    label?.anchors.some(({ us }) => us >= fromUs && us <= toUs) &&
    !label.isOptional &&
    !isNamed(label.text)
      ? label.text
      : [],
  );
  return [
    ...covering.map(({ text }) => `“${text}” covers something`),
    ...unnamed.map((text) => `“${text}” is missing`),
  ].map((flaw) => `${chart.id} at ${size.width} px: ${flaw}`);
}

describe.each(labs)('the labels in the charts of $id', async ({ lab, lesson }) => {
  it.each((await freePlays(lab, [2, 7], isLong ? 6 : 1)).map((inputs) => ({ inputs })))(
    'keep clear after $inputs',
    ({ inputs }) => {
      const session = sessionOf(lab, { inputs, knobs: lesson?.opening });
      for (const us of [5_300_000, 10_650_000]) {
        session.advance(us);
        const { first, more, frame } = rowOf(rowInputAt(session, lab, subjectOf(lab, lesson, null)));
        // The labels of lanes stand on their bars.
        const charts = [...first, ...more].filter(({ notes }) => !notes);
        expect(
          charts.flatMap((chart) => SIZES.flatMap((size) => flawsOf(chart, frame, size, chart === first[0]))),
        ).toEqual([]);
      }
    },
  );
});
