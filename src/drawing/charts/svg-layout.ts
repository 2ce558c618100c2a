/** Lays out a whole chart without a browser: the title, the headline numbers and the plot. */
import type { Ink } from '../pens/colours';
import { widthOf } from '../text/text-width';
import type { Chart, Frame, Reading } from './chart';
import type { Label } from './labels';
import { layoutChart, type Layout, type ChartStyle } from './layout';

export interface SizedLabel extends Label {
  size: number;
}

export interface FigureLayout {
  /** All texts, also those of the plot. */
  labels: SizedLabel[];
  /** The plot with its axes. Its coordinates start `y` below the top of the figure. */
  body: Layout & { y: number; height: number };
}

type TextRun = Pick<SizedLabel, 'text' | 'size' | 'ink' | 'isBold'>;

/** The size of the large numbers, as a multiple of the font size. */
const NUMBER_SCALE = { signal: 2, lesson: 3, long: 2.2 };
const LONG_NUMBER = 4;
const LESSON_NUMBERS_SHARE = 0.28;
const LEADING = 3;

const captionInk = (ink: Ink): Ink => (ink === 'ink' ? 'ink2' : ink);
const textRuns = (text: string, textStyle: Omit<TextRun, 'text'>): TextRun[] =>
  text === '' ? [] : [{ text, ...textStyle }];

function wrap(run: TextRun, width: number): TextRun[] {
  const lines: string[] = [];
  for (const word of run.text.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`;
    if (lines.length > 0 && widthOf(longer, run) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map((text) => ({ ...run, text }));
}

/** Flows groups of text runs into lines, starting at `top`. A group is split only if it is wider than a line. */
function flow(groups: readonly TextRun[][], top: number, width: number, gap: number) {
  const widthOfRuns = (runs: readonly TextRun[]): number =>
    runs.reduce((sum, run) => sum + widthOf(run.text, run) + gap / 2, -gap / 2);
  const pieces = groups.flatMap((group) =>
    widthOfRuns(group) <= width ? [group] : group.flatMap((run) => wrap(run, width).map((one) => [one])),
  );
  const lines: (TextRun & { x: number })[][] = [];
  let x = Infinity;
  for (const piece of pieces.filter(({ length }) => length > 0)) {
    if (x + widthOfRuns(piece) > width) {
      lines.push([]);
      x = 0;
    }
    for (const run of piece) {
      lines.at(-1)?.push({ ...run, x });
      x += widthOf(run.text, run) + gap / 2;
    }
    x += gap / 2;
  }
  let bottom = top;
  const labels = lines.flatMap((line) => {
    const height = Math.max(...line.map(({ size }) => size));
    const y = bottom + 0.8 * height;
    bottom += height + LEADING;
    return line.map((run): SizedLabel => ({ ...run, y, anchor: 'start' }));
  });
  return { labels, bottom };
}

function readingRuns({ number, words, ink }: Reading, numberScale: number, size: number): TextRun[] {
  return [
    { text: number, size: Math.round(numberScale * size), ink, isBold: true },
    ...textRuns(words, { size, ink: captionInk(ink), isBold: true }),
  ];
}

/** Lays out the lesson chart's numbers in a column beside the plot, the last one as near its curve's end as fits. */
function lessonNumbers({ readings, top }: Chart, fromY: number, { width, height, fontSize }: ChartStyle) {
  const isSmall = readings.length > 1 || readings.some(({ number }) => number.length > LONG_NUMBER);
  const all = readings.map((one) =>
    readingRuns(one, isSmall ? NUMBER_SCALE.long : NUMBER_SCALE.lesson, fontSize),
  );
  const singleWords = all.flatMap(([number, ...words]) => [
    ...(number ? [number] : []),
    ...words.flatMap((run) => wrap(run, 0)),
  ]);
  const column = Math.ceil(
    Math.max(width * LESSON_NUMBERS_SHARE, ...singleWords.map((run) => widthOf(run.text, run))),
  );
  let y = fromY;
  const labels = all.flatMap((runs, i) => {
    // A gap as wide as the column gives each text a line of its own.
    const block = flow(
      runs.flatMap((run) => wrap(run, column)).map((run) => [run]),
      0,
      column,
      column,
    );
    const share = i < all.length - 1 ? 0 : 1 - Math.min(1, (readings[i]?.value ?? 0) / top || 0);
    const from = y + Math.max(0, height - y - block.bottom) * share;
    y = from + block.bottom + LEADING;
    return block.labels.map((label) => ({ ...label, x: width - column, y: from + label.y }));
  });
  return { labels, bottom: fromY, plotWidth: width - column - fontSize / 2 };
}

function signalNumbers({ readings }: Chart, fromY: number, { width, fontSize }: ChartStyle) {
  const groups = readings.map((one) => readingRuns(one, NUMBER_SCALE.signal, fontSize));
  return { ...flow(groups, fromY, width, fontSize * 0.75), plotWidth: width };
}

export function layoutFigure(chart: Chart, frame: Frame, chartStyle: ChartStyle): FigureLayout {
  const size = chartStyle.fontSize;
  const title = textRuns(`${chart.node ?? ''} ${chart.title}`.trim(), { size, ink: 'ink', isBold: true });
  const head = flow([title, textRuns(chart.subtitle, { size, ink: 'ink3' })], 0, chartStyle.width, size / 2);
  const numbers = (chart.isLesson ? lessonNumbers : signalNumbers)(chart, head.bottom + LEADING, chartStyle);
  const [y, height] = [numbers.bottom, chartStyle.height - numbers.bottom];
  const layout = layoutChart(chart, frame, { ...chartStyle, width: numbers.plotWidth, height });
  const inPlot = layout.labels.map((label) => ({ ...label, size, y: y + label.y }));
  return { labels: [...head.labels, ...numbers.labels, ...inPlot], body: { ...layout, y, height } };
}
