/** A small chart over the time of a figure, which fills as the run plays. */
import { box, line, outline, text, type Mark, type PathSegment } from '../drawing/widgets/marks';
import { US_PER_S } from '../kernel/shared/time';
import { clipsOf } from '../run/shared/log';
import type { ChartPart } from '../scenario/lab/story-figure';
import { formatNumber } from '../drawing/text/format';
import { widthOf } from '../drawing/text/text-width';
import { wordOfInput } from './faults';
import { dot } from './flow/looks';
import type { Room } from './flow/places';
import { inkOf } from './readings';
import { stepUsOf, usOf, type FigureRun } from './run';

const AXIS = { ink: 'ink3', size: 13 } as const;
const INSET = { top: 28, bottom: 20, right: 6 };

/** The largest value that the points of a chart reach. */
export function peakOf({ hasBars }: ChartPart, points: readonly number[][]): number {
  const heights = points.map((point) => point.filter(Number.isFinite));
  return Math.max(0, ...heights.flatMap((one) => (hasBars ? one.reduce((a, b) => a + b, 0) : one)));
}

function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value || 1));
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((one) => one * power >= value) ?? 10);
}

interface Plot {
  x: (us: number) => number;
  y: (value: number) => number;
  /** The points in sight, each with the time at which its step ends. */
  points: readonly { us: number; values: readonly number[] }[];
  stepUs: number;
}

function barMarks({ series }: ChartPart, { x, y, points, stepUs }: Plot): Mark[] {
  return points.flatMap(({ us, values }) => {
    const [left, width] = [x(us - stepUs), x(us) - x(us - stepUs)];
    let sum = 0;
    return values.flatMap((value, i) => {
      if (!(value > 0)) return [];
      sum += value;
      const bar = { x: left, y: y(sum), width: Math.max(1, width - 1.5), height: y(sum - value) - y(sum) };
      return box(bar, 0, { fill: inkOf(series[i].colour) });
    });
  });
}

function lineMarks({ series }: ChartPart, { x, y, points }: Plot): Mark[] {
  return series.flatMap(({ colour }, i) => {
    const ink = inkOf(colour);
    const legs = points.flatMap(({ us, values }) =>
      Number.isFinite(values[i]) ? [[x(us), y(values[i])] as const] : [],
    );
    const last = legs.at(-1);
    if (!last) return [];
    const floor: PathSegment[] = [last, legs[0]].map(([at]) => [at, y(0)]);
    return [
      outline([...legs, ...floor], { fill: ink, tint: 0.1 }),
      line(legs, { stroke: ink, thick: 2.25 }),
      dot({ x: last[0], y: last[1] }, 3.5, ink),
    ];
  });
}

function keyMarks({ series, limit }: ChartPart, left: number): Mark[] {
  let x = left;
  const marks = series.flatMap(({ label, colour }) => {
    const style = { ink: inkOf(colour), isBold: true };
    const entry = [dot({ x: x + 4, y: 9 }, 4, style.ink), text(label, { x: x + 13, y: 9 }, style)];
    x += widthOf(label, style) + 26;
    return entry;
  });
  if (!limit) return marks;
  const dashes = line([[x, 9] as const, [x + 14, 9] as const], { stroke: 'ink2', dash: [4, 5] });
  return [...marks, dashes, text(limit.label, { x: x + 20, y: 9 })];
}

/** A named band for each fault that lasts, and a line for any other input. */
function faultMarks({ session }: FigureRun, fromUs: number, x: Plot['x'], floor: number): Mark[] {
  const clips = clipsOf(session.branch.inputs, session.marks);
  const style = { ...AXIS, ink: 'you' } as const;
  let freeX = 0;
  return clips.flatMap(({ input, lasts, endsAtUs }) => {
    const words = wordOfInput(input);
    const isBand = lasts && (words !== '' || input.untilUs !== null);
    const endUs = isBand ? Math.min(endsAtUs ?? Infinity, session.playheadUs) : input.atUs;
    const endsBand = !lasts && clips.some((one) => one.closedEarly && one.endsAtUs === input.atUs);
    if (input.atUs > session.playheadUs || endUs <= fromUs || endsBand) return [];
    const [left, right] = [x(input.atUs), x(endUs)];
    const band = { x: left, y: INSET.top, width: Math.max(2, right - left), height: floor - INSET.top };
    const ground = box(band, 0, { fill: 'you', tint: isBand ? 0.12 : 0.5 });
    const wordsEnd = left + widthOf(words, style) + 6;
    if (words === '' || left < freeX || wordsEnd > right) return ground;
    freeX = wordsEnd;
    return [ground, text(words, { x: left + 4, y: INSET.top + 9 }, style)];
  });
}

/** @param peak the largest value with any value of the control */
export function drawChart(run: FigureRun, part: ChartPart, room: Room, peak: number): Mark[] {
  const { figure, session } = run;
  const [all, stepUs] = [run.points.get(part) ?? [], stepUsOf(figure, part)];
  const top = part.top ?? roundUp(Math.max(peak, peakOf(part, all), 1.1 * (part.limit?.value ?? 0)));
  const topLabel = formatNumber(top) + (part.unit ?? '');
  const spanUs = usOf(figure.toSec) - run.fromUs;
  // After the reader has acted, the run can outlast the axis, which then moves with it.
  const fromUs = Math.max(run.fromUs, session.playheadUs - spanUs);
  const left = Math.max(28, widthOf(topLabel, AXIS) + 8);
  const [right, floor] = [room.width - INSET.right, room.height - INSET.bottom];
  const x = (us: number): number => left + (right - left) * Math.max(0, (us - fromUs) / spanUs);
  const y = (value: number): number => floor - (floor - INSET.top) * Math.min(1, value / top);
  const points = all.map((values, i) => ({ us: run.fromUs + (i + 1) * stepUs, values }));
  const plot = { x, y, stepUs, points: points.filter(({ us }) => us > fromUs) };
  const across = (value: number): PathSegment[] => [left, right].map((at) => [at, y(value)]);
  const seconds = (us: number): string =>
    `${formatNumber(Math.round((10 * (us - run.fromUs)) / US_PER_S) / 10)} s`;
  return [
    ...faultMarks(run, fromUs, x, floor),
    line(across(top), { stroke: 'line', thick: 1 }),
    line(across(0), { stroke: 'link', thick: 1 }),
    ...(part.hasBars ? barMarks : lineMarks)(part, plot),
    ...(part.limit ? [line(across(part.limit.value), { stroke: 'ink2', dash: [4, 5] })] : []),
    dot({ x: x(session.playheadUs), y: floor }, 2.5, 'ink2'),
    text(topLabel, { x: left - 6, y: y(top) }, { ...AXIS, align: 'end' }),
    text('0', { x: left - 6, y: floor - 3 }, { ...AXIS, align: 'end' }),
    text(seconds(fromUs), { x: left, y: floor + 12 }, AXIS),
    text(seconds(fromUs + spanUs), { x: right, y: floor + 12 }, { ...AXIS, align: 'end' }),
    ...keyMarks(part, room.isPhone ? 0 : left),
  ];
}
