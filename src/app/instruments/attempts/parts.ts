/** Attempts by their parts: all requests begin at the left, so that the part that decides is the longest bar. */
import type { Said } from '../../../protocol/messages';
import type { Size } from '../../charts/use-size';
import { formatNumber, formatSpan } from '../../format';
import type { Named } from '../drawers';
import { box, group, line, text, type Ink, type Mark, type Type } from '../marks';
import { fitted, saidMarks, saidWidth, saidWords, widthOf } from '../type';
import { lackingMarks } from './lanes';

export type Parts = Extract<Named<'attempts'>, { form: 'parts' }>;
type Row = Parts['rows'][number];
type Lane = Row['lanes'][number];

const LANE = { least: 13, counted: 16 };
const GAP = 12;
const AXIS = 18;
const SMALL: Type = { size: 12 };
/** The room for the time of an answer, behind the longest bar. */
const TIME = 78;

interface Scale {
  left: number;
  /** The end of the longest bar, and of the room. */
  right: number;
  width: number;
  lane: number;
  spanUs: number;
  /** Words begin behind the line of the moment. */
  momentUs: number;
  nowUs: number;
}

const along = ({ left, right, spanUs }: Scale, us: number): number =>
  left + (right - left) * Math.min(1, us / spanUs);

function inkOf({ end, try: number }: Lane['bars'][number], { isLate }: Lane): Ink {
  if (isLate === true || end === 'error' || end === 'timeout' || end === 'refused') return 'bad';
  if (number > 1) return 'warn';
  return end === 'cancelled' ? 'link' : 'acc';
}

function timeOf({ fromUs, untilUs, hasFailed, lanes }: Row, nowUs: number): Said {
  if (hasFailed) return { value: '', says: 'failed', stress: 'hurts' };
  const ms = Math.round(((untilUs ?? nowUs) - fromUs) / 1000);
  const stress = lanes.some(({ isLate }) => isLate) ? 'hurts' : 'calm';
  return ms < 1000 ? { value: ms, says: 'ms', stress } : { value: (ms / 1000).toFixed(1), says: 's', stress };
}

function rowMarks(row: Row, scale: Scale): Mark[] {
  const { left, width, lane, nowUs } = scale;
  const endUs = row.untilUs ?? nowUs;
  const xOf = (us: number): number => along(scale, us - row.fromUs);
  const [end, height] = [xOf(endUs), row.lanes.length * lane];
  const late = row.lanes.findIndex(({ isLate }) => isLate);
  const marks: Mark[] =
    late < 0 ? [] : [box({ x: left, y: 0, width: end - left, height }, 3, { fill: 'bad', tint: 0.12 })];
  for (const [i, one] of row.lanes.entries()) {
    const y = (i + 0.5) * lane;
    const name: Type = one.isLate ? { ...SMALL, ink: 'bad', isBold: true } : SMALL;
    marks.push(text(one.name, { x: left - 6, y }, { ...name, align: 'end' }));
    for (const bar of one.bars) {
      const [x, to] = [xOf(bar.fromUs), xOf(bar.untilUs ?? endUs)];
      const size = { width: Math.max(2, to - x - 1.5), height: lane - 4 };
      marks.push(box({ x, y: y - size.height / 2, ...size }, 3, { fill: inkOf(bar, one) }));
    }
    if (one.said && one.said.stress !== 'calm')
      marks.push(...saidMarks(one.said, { x: width, y }, 15, 'end'));
  }
  const time = timeOf(row, nowUs);
  marks.push(
    line(
      [
        [end + 1, 0],
        [end + 1, height],
      ],
      { stroke: late < 0 ? 'ink3' : 'bad' },
    ),
  );
  const last = width - (row.lanes.some(({ said }) => said) ? 62 : 0);
  const clear = along(scale, scale.momentUs);
  const timeX = Math.max(end, clear) + 8;
  const timeEnd = timeX + saidWidth(time, 17);
  if (timeEnd <= last) marks.push(...saidMarks(time, { x: timeX, y: height / 2 }, 17));
  const type: Type = { ink: 'ink', size: 15 };
  const ready = Math.max(
    clear,
    ...row.lanes.flatMap(({ bars, isLate }) =>
      isLate ? [] : bars.map(({ untilUs = endUs }) => xOf(untilUs)),
    ),
  );
  const y = late < row.lanes.length / 2 ? height - lane : lane;
  const within =
    late >= 0 && row.lanes.length > 2 ? fitted(row.notes, { x: ready + 10, y }, end - ready - 14, type) : [];
  const behind = fitted(row.notes, { x: timeEnd + 12, y: height / 2 }, last - timeEnd - 12, type);
  return [...marks, ...(within.length > 0 ? within : behind)];
}

function momentMarks({ moment }: Parts, scale: Scale, bottom: number): Mark[] {
  if (!moment) return [];
  const [x, ink] = [along(scale, moment.afterUs), moment.isOff ? 'you' : 'warn'] as const;
  return [
    line(
      [
        [x, 2],
        [x, bottom],
      ],
      { stroke: ink, dash: [5, 5] },
    ),
    ...fitted(moment.says, { x: x + 8, y: 9 }, scale.width - x - 8, { ink, isBold: true, size: 15 }),
  ];
}

export function drawParts(data: Parts, { width, height }: Size, nowUs: number): Mark[] {
  const { rows, spanUs } = data;
  const lanes = rows.flatMap((row) => row.lanes);
  const isCounted = lanes.some(({ said }) => said);
  const lane = isCounted ? LANE.counted : LANE.least;
  const left = Math.max(16, ...lanes.map(({ name }) => widthOf(name, { ...SMALL, isBold: true }))) + 8;
  const scale = {
    left,
    right: width - TIME - (isCounted ? 44 : 0),
    width,
    lane,
    spanUs,
    momentUs: data.moment?.afterUs ?? 0,
    nowUs,
  };
  const [top, bottom] = [
    data.moment ? 22 : data.lacks !== undefined && height >= 200 ? 34 : 0,
    height - AXIS,
  ];
  const least = Math.max(1, ...rows.map((row) => row.lanes.length)) * lane + GAP;
  const places = Math.floor((bottom - top + GAP / 2) / least);
  const pitch = (bottom - top + GAP / 2) / Math.max(1, places);
  const axis = [0, 0.5, 1].flatMap((share) => {
    const x = along(scale, share * spanUs);
    const label = text(
      share === 0 ? '0' : formatSpan(share * spanUs),
      { x, y: height - 7 },
      { ...SMALL, align: 'middle' },
    );
    return [
      line(
        [
          [x, top],
          [x, bottom],
        ],
        { stroke: 'line', thick: 1 },
      ),
      ...(share === 0.5 && width < 280 ? [] : [label]),
    ];
  });
  // The newest request has hardly begun, so it is the first to be left out.
  const shown = (rows.length > places ? rows.slice(0, -1) : rows).slice(-places);
  const drawn = (places > 0 ? shown : []).map((row, i) => ({
    ...group(row.request, { x: 0, y: top + 2 + i * pitch }, rowMarks(row, scale)),
    request: row.request,
  }));
  const place = top > 22 ? lackingMarks(data.lacks ?? '', width) : [];
  return [...place, ...axis, ...momentMarks(data, scale, bottom), ...drawn];
}

export function sayParts({ rows }: Parts, nowUs: number): string[] {
  return [
    'A sample of the last requests, with their parts.',
    ...rows.map((row) => {
      const counts = row.lanes.flatMap(({ name, said }) => (said ? `${saidWords(said)} to ${name}` : []));
      const facts = [saidWords(timeOf(row, nowUs)), ...counts, ...row.notes.slice(0, 1)];
      return `Request ${formatNumber(row.request)}: ${facts.join('; ')}.`;
    }),
  ];
}
