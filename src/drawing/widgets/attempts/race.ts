/** The `race` form of the attempts widget: a value over time, between the lanes of two competing writers. */
import type { Box, Size } from '../../geometry';
import type { WidgetData } from '../renderers';
import { box, line, outline, text, type Ink, type PathSegment, type Mark, type Paint } from '../marks';
import { cross } from '../icons';
import { fitText, paragraph } from '../text';

export type Race = Extract<WidgetData<'attempts'>, { form: 'race' }>;
type RaceStep = Race['steps'][number];
type PlacedStep = RaceStep & { x: number; width: number };

/** `lane`: where the step is drawn. `wide`: its share of the width. */
const STEP_STYLES: Readonly<Record<RaceStep['does'], { lane: 0 | 2; wide: number; ink: Ink }>> = {
  writes: { lane: 0, wide: 1, ink: 'acc' },
  fails: { lane: 0, wide: 1.05, ink: 'warn' },
  deletes: { lane: 0, wide: 2.1, ink: 'bad' },
  skips: { lane: 0, wide: 0.3, ink: 'ink2' },
  waits: { lane: 2, wide: 0, ink: 'you' },
  overwrites: { lane: 2, wide: 1.5, ink: 'bad' },
  'gives-up': { lane: 2, wide: 1.5, ink: 'warn' },
  repairs: { lane: 2, wide: 1.5, ink: 'ok' },
};
const VALUE_PAINTS: Readonly<Partial<Record<RaceStep['does'], Paint>>> = {
  overwrites: { fill: 'bad2', stroke: 'bad', thick: 2 },
  deletes: { stroke: 'bad', thick: 2, dash: [6, 5] },
  repairs: { fill: 'ok2', stroke: 'ok', thick: 2 },
};
/** The width is divided for at least this many steps, so that the first few do not fill it. */
const MIN_STEPS = 6;

interface LaneGeometry {
  /** The middle of each lane. */
  ys: readonly [number, number, number];
  /** The height of a lane. */
  high: number;
  right: number;
  /** The font size. */
  size: number;
}

function tile(
  bounds: Box,
  paint: Paint,
  lines: readonly (readonly string[])[],
  ink: Ink,
  size: number,
): Mark[] {
  const { x, y, width, height } = bounds;
  const shown = lines.slice(0, height >= 38 ? 2 : 1);
  const words = shown.flatMap((says, i) => {
    const at = { x: x + width / 2, y: y + height / 2 + (i - (shown.length - 1) / 2) * (size + 3) };
    const textStyle = { ink, isBold: true, align: 'middle' } as const;
    // Prefer a smaller font to a shorter wording. As a last resort, the text may use the tile's padding.
    const paddedFits = says.flatMap((one) =>
      [size, 12].flatMap((own) => fitText([one], at, width - 6, { ...textStyle, size: own })),
    );
    return [...paddedFits, ...fitText(says, at, width - 2, { ...textStyle, size: 12 })].slice(0, 1);
  });
  return [box(bounds, 6, paint), ...words];
}

/** A vertical arrow. For a failed write it stops short and ends in a cross. */
function arrow(x: number, from: number, to: number, ink: Ink, hasFailed: boolean): Mark[] {
  const direction = Math.sign(to - from);
  const end = hasFailed ? from + 0.7 * (to - from) : to - 8 * direction;
  const shaft: PathSegment[] = [
    [x, from],
    [x, end],
  ];
  const head: PathSegment[] = [
    [x - 6, end],
    [x, to],
    [x + 6, end],
  ];
  return [
    line(shaft, { stroke: ink, thick: ink === 'acc' || hasFailed ? 2 : 4 }),
    ...(hasFailed ? cross({ x, y: end }, 6, ink) : [outline(head, { fill: ink })]),
  ];
}

function stepMarks(
  step: PlacedStep,
  laterSteps: readonly PlacedStep[],
  { ys, high, right, size }: LaneGeometry,
): Mark[] {
  const { does, x, width, says, note, leaves } = step;
  const { lane, ink } = STEP_STYLES[does];
  const [middle, direction] = [x + width / 2, lane === 0 ? 1 : -1];
  const boxInLane = (i: 0 | 1 | 2, until: number): Box => ({
    x: x + 1,
    y: ys[i] - high / 2,
    width: until - x - 3,
    height: high,
  });
  if (does === 'skips') return fitText(says, { x: middle, y: ys[0] }, width, { align: 'middle' });
  if (does === 'waits') {
    const until = laterSteps.find((one) => STEP_STYLES[one.does].lane === lane)?.x ?? right;
    const paint: Paint = { fill: 'youbg', stroke: ink, thick: 2, dash: [6, 5] };
    return until - x < 8 ? [] : tile(boxInLane(lane, until), paint, [says], ink, size);
  }
  const hasNoteInside = does === 'deletes' || does === 'repairs';
  const marks = [
    ...tile(
      boxInLane(lane, x + width),
      { fill: ink },
      hasNoteInside && note ? [says, note] : [says],
      'on-acc',
      size,
    ),
    ...arrow(middle, ys[lane] + (direction * high) / 2, ys[1] - direction * (high / 2 + 1), ink, !leaves),
  ];
  if (leaves) {
    const until = laterSteps.find((one) => one.leaves)?.x ?? right;
    const paint = VALUE_PAINTS[does] ?? { fill: 'acc2', stroke: 'acc' };
    marks.push(...tile(boxInLane(1, until), paint, [leaves], ink === 'bad' ? ink : 'ink', size));
  }
  if (!note || hasNoteInside || laterSteps.at(0)?.does === does || ys[0] - high / 2 < 18) return marks;
  const textStyle = { size, ink, isBold: true };
  return lane === 0
    ? [
        ...marks,
        ...fitText(note, { x: x + width, y: ys[0] - high / 2 - 11 }, x, { ...textStyle, align: 'end' }),
      ]
    : [
        ...marks,
        ...fitText(note, { x: middle - 12, y: (ys[1] + ys[2]) / 2 }, x - 40, { ...textStyle, align: 'end' }),
      ];
}

export function drawRace({ lanes, steps }: Race, { width, height }: Size): Mark[] {
  const left = width >= 560 ? 100 : 52;
  const edge = height >= 150 ? 22 : 0;
  const laneHeight = Math.min(56, (height - 2 * edge) / 4.6);
  const pitch = Math.min(140, (height - 2 * edge - laneHeight - 2) / 2);
  const ys = [height / 2 - pitch, height / 2, height / 2 + pitch] as const;
  const widths = steps.map(({ does }) => STEP_STYLES[does].wide);
  const widthBefore = (i: number): number => widths.slice(0, i).reduce((sum, one) => sum + one, 0);
  const reservedWidth = steps.at(-1)?.does === 'deletes' ? 1.5 : 0;
  const unit = (width - left) / Math.max(MIN_STEPS, widthBefore(steps.length) + reservedWidth);
  const placed = steps.map((step, i) => ({
    ...step,
    x: left + unit * widthBefore(i),
    width: unit * STEP_STYLES[step.does].wide,
  }));
  const frame = { ys, high: laneHeight, right: width, size: unit >= 62 ? 15 : 13 };
  const names = lanes.flatMap(({ name, note }, i) => {
    const y = ys[0] + i * pitch;
    const below = left > 52 && laneHeight >= 40 ? paragraph(note, { x: 0, y: y + 8 }, left - 6, 2) : [];
    const at = { x: 0, y: y - (below.length > 0 ? 11 : 0) };
    return [
      box({ x: left, y: y - laneHeight / 2, width: width - left, height: laneHeight }, 6, {
        fill: 'line',
        tint: 0.35,
      }),
      ...fitText(name, at, left - 2, { size: 15, ink: 'ink', isBold: true }),
      ...below,
    ];
  });
  const axis =
    edge > 0 ? [text('time →', { x: width, y: ys[2] + laneHeight / 2 + 13 }, { align: 'end' })] : [];
  return [...names, ...axis, ...placed.flatMap((step, i) => stepMarks(step, placed.slice(i + 1), frame))];
}

export function describeRace({ lanes, steps }: Race): string[] {
  const [first, value, second] = lanes.map(({ name }) => name[0]);
  return [
    `What ${first} and ${second} have done to the ${value}, the oldest first.`,
    ...steps
      .filter(({ does }) => does !== 'skips')
      .map(({ does, says, note, leaves }) =>
        [
          does === 'repairs' ? says[0] : `${STEP_STYLES[does].lane === 0 ? first : second}: ${says[0]}`,
          note?.[0],
          leaves && `${value}: ${leaves[0]}`,
        ]
          .filter(Boolean)
          .join(', '),
      ),
  ];
}
