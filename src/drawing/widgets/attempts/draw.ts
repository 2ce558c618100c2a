/**
 * Draws the `attempts` widget: a row for each request, with its attempts over time. The present is at the right, so
 * retries form a staircase.
 */
import type { Size } from '../../geometry';
import type { WidgetRenderer, WidgetData } from '../renderers';
import { box, group, line, text, type Mark } from '../marks';
import { cross, diamond, tick } from '../icons';
import { fitText } from '../text';
import { formatSpan } from '../../text/format';
import { drawLanes, describeLanes, type Lanes } from './lanes';
import { drawParts, describeParts, type Parts } from './parts';
import { drawRace, describeRace, type Race } from './race';
import { drawShares, describeShares, type Shares } from './shares';
import { drawWaits, describeWaits, type Waits } from './waits';

type Attempts = Exclude<WidgetData<'attempts'>, Lanes | Parts | Race | Shares | Waits>;
type Row = Attempts['rows'][number];

const AXIS_HEIGHT = 20;
const PITCH = { least: 25, most: 36 };
/** The minimum width of an attempt's bar, so that its number is legible. */
const MIN_BAR_WIDTH = 18;
/** Below this width, request ids are omitted. */
const MIN_WIDTH_FOR_IDS = 340;

interface Scale {
  /** The distance of a time from the beginning of a row. */
  along: (us: number) => number;
  /** The width from the start of the row to the right edge. */
  room: number;
  height: number;
  nowUs: number;
}

function endMarks({ end, why }: Row, x: number, room: number): Mark[] {
  if (end === undefined || room < 16) return [];
  const at = { x: x + 9, y: 0 };
  if (end === 'answered') return [tick(at)];
  const wordings = why === undefined ? ['failed'] : [`failed: ${why} was left`, `${why}: failed`, why];
  const words = fitText(wordings, { x: x + 21, y: 0 }, room - 21, { ink: 'bad', isBold: true });
  return [...(why === undefined ? cross(at) : diamond(at, true)), ...words];
}

function rowMarks(row: Row, { along, room, height, nowUs }: Scale): Mark[] {
  const marks: Mark[] = [];
  let end = 0;
  for (const [i, bar] of row.bars.entries()) {
    const x = Math.max(along(bar.fromUs), end + (i > 0 ? 2 : 0));
    const width = Math.max(MIN_BAR_WIDTH, along(bar.untilUs ?? nowUs) - x - 2);
    // An attempt that has only just started does not yet fit left of the present.
    if (i > 0 && x + width > along(nowUs) + 4) return marks;
    if (x + width > room) break;
    const backoffLine = [
      [end + 3, 0],
      [x - 3, 0],
    ] as const;
    if (x - end > 10) marks.push(line(backoffLine, { stroke: 'ink3', dash: [2, 4] }));
    const textStyle = { ink: 'on-acc', isBold: true, align: 'middle' } as const;
    marks.push(
      box({ x, y: -height / 2, width, height }, 5, { fill: bar.try > 1 ? 'warn' : 'acc' }),
      ...fitText([`attempt ${bar.try}`, String(bar.try)], { x: x + width / 2, y: 0 }, width - 3, textStyle),
    );
    end = x + width;
    if (bar.end !== 'error' || i === row.bars.length - 1 || end + 12 > room) continue;
    marks.push(...cross({ x: end + 7, y: 0 }, 3.5));
    end += 12;
  }
  return [...marks, ...endMarks(row, end + 1, room - end - 1)];
}

function draw({ rows, spanUs }: Attempts, { width, height }: Size, nowUs: number): Mark[] {
  const left = width >= MIN_WIDTH_FOR_IDS ? 52 : 0;
  const right = width - (width >= MIN_WIDTH_FOR_IDS ? 62 : 40);
  const xOf = (us: number): number => right - ((right - left) * (nowUs - us)) / spanUs;
  const rowCapacity = Math.max(1, Math.min(10, Math.floor((height - AXIS_HEIGHT) / PITCH.least)));
  const pitch = Math.min(PITCH.most, (height - AXIS_HEIGHT) / rowCapacity);
  // If fewer rows fit, sample the requests by their start time.
  const sampleEvery = Math.ceil(10 / rowCapacity);
  const timeBucketOf = ({ bars }: Row): number => Math.floor((10 * (bars[0]?.fromUs ?? 0)) / spanUs);
  const shown = rows.filter((row) => timeBucketOf(row) % sampleEvery === 0).slice(-rowCapacity);
  const bottom = height - AXIS_HEIGHT;
  const grid = [0, 1, 2, 3, 4, 5].map((i) => {
    const x = left + ((right - left) * i) / 5;
    return line(
      [
        [x, 0],
        [x, bottom],
      ],
      { stroke: i < 5 ? 'line' : 'link', thick: 1 },
    );
  });
  const axis = [
    ...fitText([`${formatSpan(spanUs)} ago`], { x: left, y: height - 8 }, right - left - 24, { size: 12 }),
    text('now', { x: right, y: height - 8 }, { size: 12, align: 'middle' }),
  ];
  const rowPitch = Math.max(pitch, Math.min(PITCH.most, (bottom * sampleEvery) / 10, bottom / shown.length));
  const drawn = shown.flatMap((row, i): Mark[] => {
    const [x, y] = [xOf(row.bars[0]?.fromUs ?? nowUs), bottom - (shown.length - i - 0.5) * rowPitch];
    const scale = {
      along: (us: number) => xOf(us) - x,
      room: width - x,
      height: Math.min(22, pitch - 5),
      nowUs,
    };
    const name = fitText([`#${row.request}`], { x: 0, y: 0 }, left - 4, { size: 12, ink: 'ink3' });
    return [
      group(`name ${row.request}`, { x: 0, y }, name),
      { ...group(row.request, { x, y }, rowMarks(row, scale)), request: row.request },
    ];
  });
  return [...grid, ...axis, ...drawn];
}

function describe({ rows }: Attempts): string[] {
  return [
    'A sample of the last requests, with their attempts.',
    ...rows.map(({ request, bars, end = 'pending', why }) => {
      const attemptsText = `${bars.length} ${bars.length === 1 ? 'attempt' : 'attempts'}`;
      return `Request ${request}: ${attemptsText}, ${end === 'answered' ? 'succeeded' : end}${why === undefined ? '' : `, ${why}`}.`;
    }),
  ];
}

export const drawer: WidgetRenderer<WidgetData<'attempts'>> = {
  widthNeeds: ({ form }) => (form === 'waits' ? { least: 112, grows: 0.3 } : { least: 190, grows: 1 }),
  draw: (data, place) => {
    if (data.form === 'waits') return drawWaits(data, place);
    if (data.form === 'race') return drawRace(data, place);
    if (data.form === 'shares') return drawShares(data, place);
    if (data.form === 'lanes') return drawLanes(data, place, place.nowUs);
    return data.form === 'parts' ? drawParts(data, place, place.nowUs) : draw(data, place, place.nowUs);
  },
  describe: (data) => {
    if (data.form === 'waits') return describeWaits(data);
    if (data.form === 'race') return describeRace(data);
    if (data.form === 'shares') return describeShares(data);
    if (data.form === 'lanes') return describeLanes(data);
    return data.form === 'parts' ? describeParts(data) : describe(data);
  },
};
