/**
 * The `parts` form of the attempts widget: a few requests with a lane for each sub-request. All start at the left edge,
 * so the sub-request that determines the latency ends furthest right.
 */
import type { Size } from '../../geometry';
import { formatNumber, formatSpan } from '../../text/format';
import type { WidgetData } from '../renderers';
import { box, group, line, text, type Ink, type Mark, type TextStyle } from '../marks';
import { DEFENCE_HEIGHT, defenceMarks, noteMarks } from '../note';
import { widthOf } from '../../text/text-width';
import { wrapText, fitText, paragraph, labelledValueMarks, labelledValueText } from '../text';

export type Parts = Extract<WidgetData<'attempts'>, { form: 'parts' }>;
type Row = Parts['rows'][number];
type Lane = Row['lanes'][number];

const LANE = { least: 13, good: 18, most: 52 };
/** The height of the heading above a row's lanes. `GAP` is the space below them. */
const HEADING_HEIGHT = 24;
const GAP = 12;
const MAX_ROWS = 3;
const NAME: TextStyle = { isBold: true, align: 'end' };
const BOLD = { size: 15, isBold: true } as const;

interface Scale {
  xOf: (us: number) => number;
  left: number;
  width: number;
  /** The height of a lane. */
  lane: number;
  nowUs: number;
}

/** The widths reserved for the sidecar's label left of its calls, and for their count at the right. */
const SIDECAR_WIDTHS = { proxy: 96, said: 84 };

function inkOf({ end, try: attempt }: Lane['bars'][number], { isLate }: Lane, { hasFailed }: Row): Ink {
  if (isLate === true || end === 'timeout' || (hasFailed && end === undefined)) return 'bad';
  if (attempt > 1) return 'warn';
  if (end === 'error' || end === 'refused') return 'bad';
  return end === 'answer' ? 'acc' : 'link';
}

/**
 * Alternative wordings of a request's outcome and its reason.
 * @param nowUs for a request that stays on screen: the heading then tells its age
 */
function headingOf({ fromUs, untilUs, hasFailed, notes }: Row, isTimed = true): string[] {
  const tookUs = Math.round(((untilUs ?? 0) - fromUs) / 1000) * 1000;
  const short = hasFailed ? 'failed' : untilUs === undefined ? 'pending' : 'succeeded';
  const duration = isTimed && short === 'succeeded' ? ` in ${formatSpan(tookUs)}` : '';
  const end = short + duration;
  return [
    ...notes.flatMap((note) => [`Request ${end}: ${note}`, `Request ${short}: ${note}`]),
    ...notes,
    `Request ${end}`,
    end,
  ];
}

function barsMarks(one: Lane, row: Row, { xOf, left, width, lane, nowUs }: Scale, y: number): Mark[] {
  const barHeight = lane - Math.max(3, lane / 5);
  let nextFreeX = 0;
  return one.bars.flatMap((bar, i, { length }) => {
    // Short bars move to the right, so that each can be counted.
    const x = Math.min(width - 4, Math.max(nextFreeX, xOf(bar.fromUs - row.fromUs)));
    const to = Math.max(x + 3, xOf((bar.untilUs ?? row.untilUs ?? nowUs) - row.fromUs) - 1.5);
    nextFreeX = to + 2;
    const [ink, isWasted] = [inkOf(bar, one, row), bar.try > 1 && bar.end === 'cancelled'];
    const words = barHeight >= 13 && bar.says !== undefined ? bar.says.split('|') : [];
    const textStyle = {
      ink: isWasted ? ink : ink === 'link' ? 'ink' : 'on-acc',
      isBold: true,
      align: 'middle',
    } as const;
    const labelInside = fitText(words, { x: (x + to) / 2, y }, to - x - 3, textStyle);
    const [labelBefore, labelAfter] = [
      fitText(words, { x: x - 6, y }, i === 0 && bar.try === 1 ? x - left - 6 : 0, {
        ...BOLD,
        ink,
        align: 'end',
      }),
      fitText(words, { x: to + 6, y }, i === length - 1 ? width - to - (one.said ? 86 : 6) : 0, {
        ...BOLD,
        ink,
      }),
    ];
    const labelOutside = length > 2 || barHeight < 15 ? [] : labelAfter.length > 0 ? labelAfter : labelBefore;
    return [
      box(
        { x, y: y - barHeight / 2, width: to - x, height: barHeight },
        4,
        isWasted ? { stroke: ink, dash: [4, 3] } : { fill: ink },
      ),
      ...(labelInside.length > 0 ? labelInside : labelOutside),
    ];
  });
}

function laneMarks(one: Lane, row: Row, scale: Scale, y: number): Mark[] {
  const { left, width, lane } = scale;
  const size = lane >= 24 ? 15 : lane >= 15 ? 13 : 12;
  return [
    ...fitText([one.name], { x: left - 8, y }, left - 8, { ...NAME, size, ink: one.isLate ? 'bad' : 'ink2' }),
    ...barsMarks(one, row, scale, y),
    ...(one.said && lane >= 16
      ? labelledValueMarks(one.said, { x: width, y }, lane >= 24 ? 20 : 15, 'end')
      : []),
  ];
}

/** Marks the time at which the first hedged request is sent. */
function hedgeMarks({ lanes, fromUs, isTied }: Row, { xOf, left, lane }: Scale, bottom: number): Mark[] {
  const hedgeIndex = lanes.findIndex(({ bars }) => (bars.at(0)?.try ?? 1) > 1);
  if (hedgeIndex < 0 || isTied) return [];
  const x = xOf((lanes[hedgeIndex]?.bars[0]?.fromUs ?? fromUs) - fromUs);
  const words = ['late: call a second server', 'late: send again', 'late'];
  const textStyle = { ink: 'warn', isBold: true, align: 'end' } as const;
  return [
    box({ x: x - 2, y: HEADING_HEIGHT - 2, width: 2, height: bottom - HEADING_HEIGHT + 4 }, 1, {
      fill: 'warn',
    }),
    ...(lane >= 15
      ? fitText(words, { x: x - 8, y: HEADING_HEIGHT + (hedgeIndex + 0.5) * lane }, x - left - 8, textStyle)
      : []),
  ];
}

/** Marks the time at which the response reaches the user, one network hop after the last bar. */
function responseMarks(row: Row, { xOf, lane }: Scale, limitX: number): Mark[] {
  if (row.hasFailed || row.untilUs === undefined || lane < 15) return [];
  const x = xOf(row.untilUs - row.fromUs);
  // Skip lanes with a labelled bar, since the label may extend past the bar's end.
  const unlabelledYs = row.lanes.flatMap(({ bars }, i) =>
    bars.some(({ says }) => says) ? [] : HEADING_HEIGHT + i * lane,
  );
  const words = ['the user gets the response', 'succeeded'];
  return unlabelledYs.flatMap((y, i) => [
    box({ x: x - 1, y, width: 2, height: lane }, 0, { fill: 'acc' }),
    ...(i === 0 ? fitText(words, { x: x + 8, y: y + lane / 2 }, limitX - x - 14, { ink: 'acc' }) : []),
  ]);
}

function rowMarks(row: Row, { limitUs }: Parts, scale: Scale): Mark[] {
  const bottom = HEADING_HEIGHT + row.lanes.length * scale.lane;
  const x = scale.xOf(limitUs ?? 0);
  const limit = line(
    [
      [x, HEADING_HEIGHT - 2],
      [x, bottom + 2],
    ],
    { stroke: 'ink2', dash: [4, 4] },
  );
  const stress = row.hasFailed ? 'hurts' : 'calm';
  return [
    ...noteMarks({ words: headingOf(row, limitUs !== undefined), stress }, { x: 0, y: 10 }, scale.width),
    ...(limitUs === undefined
      ? []
      : [limit, ...hedgeMarks(row, scale, bottom), ...responseMarks(row, scale, x)]),
    ...row.lanes.flatMap((one, i) => laneMarks(one, row, scale, HEADING_HEIGHT + (i + 0.5) * scale.lane)),
  ];
}

function missingMarks(words: string, { width, height }: Size): Mark[] {
  const textStyle = { size: 17, isBold: true, ink: 'bad', align: 'middle' } as const;
  const y = height / 2 - 10 * (wrapText(words, width - 32, textStyle).length - 1);
  return [
    box({ x: 1, y: 1, width: width - 2, height: height - 2 }, 12, { stroke: 'bad', thick: 2, dash: [6, 6] }),
    ...paragraph(words, { x: width / 2, y }, width - 32, Math.floor(height / 21), textStyle),
  ];
}

/** Labels the time axis at the user's timeout, or else at the end of the scale. */
function axisMarks({ limitUs, spanUs }: Parts, { xOf, left }: Scale, y: number): Mark[] {
  const span = formatSpan(limitUs ?? spanUs);
  const words = limitUs === undefined ? [span] : [`the user times out after ${span}`, span];
  const x = xOf(limitUs ?? spanUs);
  const first = limitUs !== undefined && x - left > 300 ? 'user request' : '0';
  return [text(first, { x: left, y }), ...fitText(words, { x, y }, x - left - 16, { align: 'end' })];
}

/**
 * Draws a sidecar as a frame around its calls for one request. The calls have equal widths, whatever their duration.
 */
function sidecarMarks(
  { rows }: Parts,
  proxy: NonNullable<Parts['proxy']>,
  size: Size,
  nowUs: number,
): Mark[] {
  const { width, height } = size;
  if (height < 24) return [];
  const top = proxy.isFront && height >= 60 ? HEADING_HEIGHT - 2 : 0;
  const [high, left, right] = [
    Math.min(58, height - top - 2),
    SIDECAR_WIDTHS.proxy + 4,
    width - SIDECAR_WIDTHS.said - 8,
  ];
  const [x, y, showsPolicy] = [SIDECAR_WIDTHS.proxy / 2 + 2, (top + height) / 2, high >= 38];
  const textStyle = { ...BOLD, ink: 'ink', align: 'middle' } as const;
  const sidecar = [
    box({ x: 1, y: y - high / 2, width: right + 6, height: high }, 8, {
      thick: 2,
      stroke: proxy.isOff ? 'ink3' : 'ok',
    }),
    text('sidecar', { x, y: showsPolicy ? y - 9 : y }, textStyle),
    ...(showsPolicy
      ? fitText(proxy.says, { x, y: y + 9 }, SIDECAR_WIDTHS.proxy - 6, {
          ...textStyle,
          ink: proxy.isOff ? 'ink2' : 'ok',
        })
      : []),
  ];
  const [row, one] = [rows.at(0), rows.at(0)?.lanes.at(0)];
  if (!row || !one) return sidecar;
  const { callees = [] } = proxy;
  const isByCallee = callees.length > 0 && new Set(one.bars.map(({ to }) => to)).size === one.bars.length;
  const bars = one.bars
    .map((bar, i) => {
      const position = isByCallee ? callees.indexOf(bar.to) : i;
      return { ...bar, fromUs: position, untilUs: position + 1 };
    })
    .sort((a, b) => a.fromUs - b.fromUs);
  const xOf = (position: number): number =>
    left + ((right - left) * position) / (isByCallee ? callees : bars).length;
  const scale = { xOf, left, width: right, lane: high - 4, nowUs };
  const heading = { words: headingOf(row, false), stress: row.hasFailed ? 'hurts' : 'calm' } as const;
  const calls = [
    ...barsMarks({ ...one, bars }, { ...row, fromUs: 0 }, scale, y),
    ...(one.said ? labelledValueMarks(one.said, { x: width, y }, 24, 'end') : []),
  ];
  const headingMarks = top > 0 ? noteMarks(heading, { x: 2, y: 9 }, width - 2) : [];
  return [...sidecar, ...headingMarks, { ...group('calls', { x: 0, y: 0 }, calls), request: row.request }];
}

export function drawParts(data: Parts, size: Size, nowUs: number): Mark[] {
  const { rows, spanUs, defence, missing } = data;
  const { width, height } = size;
  if (missing !== undefined) return missingMarks(missing, size);
  if (data.proxy) return sidecarMarks(data, data.proxy, size, nowUs);
  const top = defence && height >= 170 ? DEFENCE_HEIGHT : 0;
  const bottom = height - (height >= 130 ? 16 : 0);
  const laneHeightFor = (some: readonly Row[]): number =>
    (bottom - top - some.length * (HEADING_HEIGHT + GAP) + GAP / 2) /
    some.reduce((sum, row) => sum + row.lanes.length, 0);
  let shown = rows.slice(-MAX_ROWS);
  while (shown.length > 1 && laneHeightFor(shown) < LANE.good) shown = shown.slice(1);
  const lane = Math.max(LANE.least, Math.min(LANE.most, laneHeightFor(shown)));
  const maxLanes = Math.floor((bottom - top - HEADING_HEIGHT - 2) / lane + 0.01);
  const lanes = shown.flatMap((row) => row.lanes);
  const left = Math.min(width / 2, Math.max(16, ...lanes.map(({ name }) => widthOf(name, BOLD))) + 10);
  const right = width - (lanes.some(({ said }) => said) ? 76 : 3);
  const xOf = (us: number): number => left + (right - left) * Math.max(0, Math.min(1, us / spanUs));
  const scale = { xOf, left, width, lane, nowUs };
  const spare = Math.max(0, ((laneHeightFor(shown) - lane) * lanes.length) / shown.length);
  let y = top + spare / 2;
  const drawn = (maxLanes > 0 ? shown : []).map((row) => {
    const marks = rowMarks({ ...row, lanes: row.lanes.slice(0, maxLanes) }, data, scale);
    const placed = { ...group(row.request, { x: 0, y }, marks), request: row.request };
    y += HEADING_HEIGHT + GAP + row.lanes.length * lane + spare;
    return placed;
  });
  return [
    ...(defence && top > 0 ? defenceMarks(defence, width) : []),
    ...(bottom < height && drawn.length > 0 ? axisMarks(data, scale, height - 7) : []),
    ...drawn,
  ];
}

export function describeParts({ rows, missing, proxy, defence = proxy }: Parts): string[] {
  return [
    missing ??
      `A sample of the last requests, with their subrequests${defence ? `; ${defence.says[0] ?? ''}` : ''}.`,
    ...rows.map((row) => {
      const counts = row.lanes.flatMap(({ name, said }) =>
        said ? `${labelledValueText(said)} ${proxy ? 'by' : 'to'} ${name}` : [],
      );
      return `${[headingOf(row)[0], ...counts].join('; ')} (number ${formatNumber(row.request)}).`;
    }),
  ];
}
