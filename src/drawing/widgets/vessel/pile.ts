/** Draws a vessel that holds items. Items shrink as their number grows, and the limit sets the vessel's height. */
import type { LabelledValue } from '../../../protocol/messages';
import { formatNumber } from '../../text/format';
import type { Box } from '../../geometry';
import { isNearlyFull } from '../fullness';
import type { WidgetData, DrawContext } from '../renderers';
import { around, box, disc, group, line, ORIGIN, type Mark } from '../marks';
import { MISSING_TEXT, placeholderMarks } from '../missing';
import { noteMarks } from '../note';
import { inkOf, itemMarks, itemWidth } from '../icons';
import { fitText, paragraph, labelledValueMarks, labelledValueWidth } from '../text';
import { FLOW_CONTROL_HEIGHT, flowControlMarks } from './flow-control';
import { vesselOutline } from './outline';

type Vessel = WidgetData<'vessel'>;

/** The cell sizes for items, largest first. Only the first has space for text. */
const CELLS = [
  { width: 41, height: 27 },
  { width: 22, height: 22 },
  { width: 16, height: 16 },
  { width: 11, height: 11 },
] as const;
/** Below this height the items are drawn in plain rows, without the container. */
const MIN_FULL_HEIGHT = 110;
const MAX_WIDTH = 330;
/** The line above a pile that counts the items that are not drawn. */
const MORE_HEIGHT = 22;

function countOf(data: Vessel): LabelledValue {
  const { name, level, limit, isDamage, mark } = data;
  if (limit !== null)
    return {
      value: level,
      says: `of ${formatNumber(limit)}`,
      stress: isNearlyFull(level, limit) ? 'warns' : 'calm',
    };
  const isExcessive = isDamage ? level > 0 : mark !== undefined && level > mark.level;
  return { value: level, says: name, stress: isExcessive ? 'hurts' : 'calm' };
}

function drawRow(data: Vessel, { width, height }: DrawContext<Vessel>): Mark[] {
  const { items = [], state } = data;
  const said = [state ?? countOf(data), countOf(data)].find((one) => labelledValueWidth(one, 17) <= width);
  const top = height >= 46 && said && !data.isCounted ? 22 : 0;
  const isPlain = items.every(({ text: words }) => words === '');
  const holdsAll = (dot: number): boolean =>
    Math.floor((height - top) / (dot + 3)) * Math.floor(width / (dot + 3)) >= items.length;
  // Dots shrink before any is left out, because a reader counts them.
  const size = Math.min(isPlain ? ([13, 11, 9, 7].find(holdsAll) ?? 13) : 24, height - top - 2);
  const pitch = Math.max(size, ...items.map((item) => (isPlain ? 0 : itemWidth(item, size)))) + 3;
  const rows = Math.max(1, Math.floor((height - top) / (size + 3)));
  const showsText = items.length <= rows * Math.floor(width / pitch);
  const [step, small] = showsText ? [pitch, size] : [Math.min(size, 16) + 3, Math.min(size, 16)];
  const columns = Math.max(1, Math.floor(width / step));
  const widgetItems = items.slice(-columns * rows).map((item, i) => {
    const at = {
      x: ((i % columns) + 0.5) * step,
      y: top + (Math.floor(i / columns) + 0.5) * ((height - top) / rows),
    };
    return group(
      item.id,
      at,
      isPlain
        ? [
            disc(ORIGIN, small / 2, {
              fill: inkOf(item),
              ...(item.id === data.ringed && { stroke: 'ink', thick: 3 }),
            }),
          ]
        : itemMarks(item, small, showsText ? step : 0),
    );
  });
  return [...(top > 0 && said ? labelledValueMarks(said, { x: 0, y: 9 }, 17) : []), ...widgetItems];
}

function workerMarks({ workers }: Vessel, width: number, y: number): Mark[] {
  if (!workers) return [];
  const { states, said } = workers;
  const pitch = Math.min(28, width / states.length);
  const workerBoxes = states.flatMap((state, i) => {
    const at = { x: width / 2 + (i + 0.5 - states.length / 2) * pitch, y };
    const ink = ({ free: 'link', busy: 'acc', blocked: 'warn' } as const)[state];
    const bars = [-3, 3].map((x) => box(around({ x: at.x + x, y }, 3, 10), 1, { fill: ink }));
    const sign = state === 'busy' ? [disc(at, pitch / 5, { fill: ink })] : state === 'blocked' ? bars : [];
    return [box(around(at, pitch - 4), 5, { stroke: ink }), ...sign];
  });
  const textStyle = said.stress ? ({ ink: 'warn', isBold: true, size: 15 } as const) : {};
  return [
    ...workerBoxes,
    ...fitText([said.says], { x: width / 2, y: y + 25 }, width, { ...textStyle, align: 'middle' }),
  ];
}

/** Draws the count with its label beside or below it. Returns the marks and their height. */
function headerOf(data: Vessel, width: number, isNarrow: boolean): [Mark[], number] {
  const [said, x] = [countOf(data), width / 2];
  if (!isNarrow)
    return [
      labelledValueWidth(said, 24) <= width ? labelledValueMarks(said, { x, y: 14 }, 24, 'middle') : [],
      32,
    ];
  const words = paragraph(said.says, { x, y: 35 }, width, 2, { align: 'middle', ink: 'ink', isBold: true });
  return [[...labelledValueMarks({ ...said, says: '' }, { x: x + 2, y: 13 }, 24, 'middle'), ...words], 62];
}

/** The number of items per row. Prefers one that divides the limit, so that a full vessel has only full rows. */
function itemsPerRow(maxPerRow: number, limit: number | null, rows: number): number {
  const divisor = [0, 1, 2]
    .map((less) => maxPerRow - less)
    .find((one) => one > 0 && (limit ?? 0) % one === 0 && (limit ?? 0) / one <= rows);
  return divisor ?? maxPerRow;
}

/** Draws an item as a dot. A request whose caller is no longer waiting keeps its ghost icon. */
function smallMarks(item: NonNullable<Vessel['items']>[number], cell: number): Mark[] {
  return item.look === 'gone' ? itemMarks(item, cell - 2) : [disc(ORIGIN, cell * 0.4, { fill: inkOf(item) })];
}

/** Draws a dashed line at the overflow level, with its label above the first overflowing row. */
function overflowMarks(says: string, { x, y: top, width }: Box, y: number): Mark[] {
  const textStyle = { ink: 'bad', isBold: true, size: 15, align: 'middle' } as const;
  return [
    line(
      [
        [x, y],
        [x + width, y],
      ],
      { stroke: 'bad', thick: 2, dash: [8, 5] },
    ),
    ...(y - top >= 34 ? fitText([says], { x: x + width / 2, y: y - 34 }, width - 8, textStyle) : []),
  ];
}

function moreMarks(count: number, { x, width }: Box, pileTop: number): Mark[] {
  const at = { x: x + width / 2, y: pileTop - MORE_HEIGHT / 2 };
  const textStyle = { size: 15, ink: 'ink', isBold: true, align: 'middle' } as const;
  return fitText([`${formatNumber(count)} more`], at, width - 8, textStyle);
}

/** A buffer that drops items labels them, and keeps that size while it is empty. */
function hasLabels({ items = [], flowControl }: Vessel): boolean {
  return items.some(({ text: words }) => words !== '') || flowControl?.rule.startsWith('drop') === true;
}

/** What stands above and below the container, the space that this leaves, and the flow control if it has room. */
function frameOf(
  data: Vessel,
  { width, height }: DrawContext<Vessel>,
): { frame: Mark[]; top: number; floor: number; flowControl: Vessel['flowControl'] } {
  const { state, workers } = data;
  const isNarrow = (width < 150 && !data.flowControl) || labelledValueWidth(countOf(data), 24) > width;
  const [head, below] = headerOf(data, width, isNarrow);
  const flowControl = height - below >= 100 && width >= 90 ? data.flowControl : undefined;
  const strip = flowControl ? FLOW_CONTROL_HEIGHT : 0;
  const stripBelow = flowControl?.rule === 'dropOldest' ? strip : 0;
  const note = height - strip >= 200 ? data.note : undefined;
  const hasWorkers = workers !== undefined && height >= 190;
  const bottom = height - (hasWorkers ? 58 : workers ? 2 : 24);
  const frame = [
    ...head,
    ...noteMarks(note, { x: width / 2, y: below + 10 }, width, 2, { align: 'middle' }),
    ...(hasWorkers ? workerMarks(data, width, bottom + 21) : []),
    ...(state && !workers && labelledValueWidth(state, 15) <= width + 14
      ? labelledValueMarks(state, { x: width / 2, y: bottom + 15 }, 15, 'middle')
      : []),
  ];
  return {
    frame,
    top: below + (note ? 42 : 0) + strip - stripBelow,
    floor: bottom - stripBelow,
    flowControl,
  };
}

export function drawPile(data: Vessel, context: DrawContext<Vessel>): Mark[] {
  const { width, height } = context;
  if (data.isOff) {
    const outer = Math.min(width - 2, MAX_WIDTH + 8);
    return placeholderMarks(`no ${data.name}`, {
      x: (width - outer) / 2,
      y: 1,
      width: outer,
      height: height - 2,
    });
  }
  if (height < MIN_FULL_HEIGHT) return drawRow(data, context);
  const { level, limit, mark, brim, items = [] } = data;
  const { frame, top, floor, flowControl } = frameOf(data, context);
  const inner = Math.min(width - 12, MAX_WIDTH);
  const most = Math.max(level, limit ?? brim?.level ?? 0);
  const placesIn = (one: (typeof CELLS)[number]): number =>
    Math.floor(inner / one.width) * Math.floor((floor - top - 4) / one.height);
  const cell = CELLS.slice(hasLabels(data) ? 0 : 1).find((one) => placesIn(one) >= most) ?? CELLS[3];
  const across = itemsPerRow(
    Math.max(1, Math.floor(inner / cell.width)),
    limit,
    (floor - top - 4) / cell.height,
  );
  const rim = limit ?? Infinity;
  const high = Math.min(floor - top, Math.ceil(rim / across) * cell.height + 6);
  const wide = limit === null ? inner : Math.min(inner, across * cell.width + 4);
  const body = { x: (width - wide) / 2 - 4, y: floor - high, width: wide + 8, height: high };
  const placeOf = (i: number) => ({
    x: width / 2 + ((i % across) + 0.5 - across / 2) * cell.width,
    y: floor - 4 - (Math.floor(i / across) + 0.5) * cell.height,
  });
  const fits = level <= Math.min(items.length, placesIn(cell)) || items.length === 0;
  const rowsBelowCount = Math.max(0, Math.floor((high - 4 - MORE_HEIGHT) / cell.height));
  const shown = items.slice(0, fits ? level : across * rowsBelowCount);
  const pileTop = placeOf(Math.max(0, shown.length - 1)).y - cell.height / 2;
  const widgetItems = shown.map((item, i) =>
    group(
      item.id,
      placeOf(i),
      cell === CELLS[0] ? itemMarks(item, 23, cell.width) : smallMarks(item, cell.width),
    ),
  );
  const free = Array.from({ length: Math.max(0, Math.min(limit ?? 0, placesIn(cell)) - level) }, (_, i) =>
    placeOf(level + i),
  );
  const marks: Mark[] = [
    ...frame,
    vesselOutline(body, { stroke: isNearlyFull(level, limit) ? 'warn' : 'ink3', thick: 2.5 }),
    { is: 'dots', places: free.flatMap(({ x, y }) => [x, y]), radius: 1.5, fill: 'link' },
    ...widgetItems,
    ...(fits ? [] : moreMarks(level - shown.length, body, pileTop)),
    ...(flowControl ? flowControlMarks(flowControl, limit ?? 0, body, width) : []),
  ];
  if (brim) {
    const y = Math.max(body.y, placeOf(brim.level).y + cell.height / 2);
    return [...marks, ...overflowMarks(brim.says, body, y)];
  }
  if (limit !== null || !mark) return marks;
  const y = body.y + 14;
  const isFree = fits && pileTop >= y + 10;
  return [...marks, ...(isFree ? fitText([mark.says], { x: width / 2, y }, inner, MISSING_TEXT) : [])];
}
