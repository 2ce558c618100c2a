/** Draws the `seats` widget: a worker pool at the right, each worker with its request, and the queue at the left. */
import type { LabelledValue } from '../../../protocol/messages';
import { formatNumber, formatSince } from '../../text/format';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import type { Point } from '../../geometry';
import type { Mark, Text, TextStyle } from '../marks';
import { isNearlyFull } from '../fullness';
import { noteMarks } from '../note';
import { NO_BREAK, widthOf } from '../../text/text-width';
import { fitText, paragraph, labelledValueMarks, labelledValueWidth } from '../text';
import { BOUNCE, bounceMarks } from './bounce';
import { gridOf, EXHAUSTED_UTILISATION } from './grid';
import { heapMarks, queueMarks, queueLabelMarks, queueWordings } from './queue';
import { LEGEND_HEIGHT, legendMarks, legendWidth, withShortLabels } from './senders';

type WorkerPool = WidgetData<'seats'>;

/** Below this height the widget is drawn as a single row. */
const MIN_FULL_HEIGHT = 100;
const MIN_HEIGHT_FOR_ROW_TITLE = 46;
const MIN_HEIGHT_FOR_LEGEND = 180;
/** The height reserved for a note below the workers. */
const NOTE_HEIGHT = 28;
/** The width that a single row keeps free for its title. */
const ROW_TITLE_WIDTH = 150;
const TITLE = { size: 15, ink: 'ink', isBold: true, align: 'middle' } as const;

/** Each wording is true of any load, so that only its numbers change. */
function titlesOf({ word, count, taken, seats, callee }: WorkerPool): string[] {
  if (count === 1) return [`1 ${word}`];
  const [busy, all] = [formatNumber(taken), formatNumber(count)];
  const busyTitles = [`${busy} of ${all} ${word}s busy`, `${busy} of ${all} busy`, `${busy} busy`];
  if (callee === undefined || count > seats.length) return busyTitles;
  const waiting = formatNumber(seats.filter((worker) => worker?.waitsFor === callee).length);
  return [
    `${busy} of ${all} ${word}s busy, ${waiting} waiting for ${callee}`,
    `${busy} of ${all} busy, ${waiting} waiting for ${callee}`,
    `${waiting} of ${all} waiting for ${callee}`,
    `${waiting} of ${all} wait for ${callee}`,
    ...busyTitles,
  ];
}

/** The title that would fit with the largest numbers, so that the choice does not depend on the load. */
function titleMarks(data: WorkerPool, at: Point, maxWidth: number, textStyle: TextStyle): Text[] {
  const widest = '0'.repeat(formatNumber(data.count).length);
  const fitting = titlesOf(data).filter(
    (title) => widthOf(title.replaceAll(/\b\d[\d,]*/g, widest), textStyle) <= maxWidth,
  );
  return fitText(fitting, at, maxWidth, textStyle);
}

const hasQueue = ({ queue, note }: WorkerPool): boolean => queue.limit !== 0 || (queue.length > 0 && !note);

function drawRow(data: WorkerPool, context: DrawContext<WorkerPool>): Mark[] {
  const [{ queue }, { width, height }] = [data, context];
  const top = height >= MIN_HEIGHT_FOR_ROW_TITLE ? 22 : 0;
  const grid = gridOf(
    data,
    {
      width: hasQueue(data)
        ? Math.max(width * 0.3, Math.min(width * (data.note ? 0.3 : 0.62), width - 120))
        : width,
      height: Math.min(50, height - top),
    },
    context,
  );
  const [x, y] = [hasQueue(data) ? width - grid.width : 0, top + (height - top - grid.height) / 2];
  const isBacklogged =
    queue.length > data.count && queue.oldest.some(({ look }) => look === 'wrong' || look === 'gone');
  const stress = isBacklogged ? 'hurts' : isNearlyFull(queue.length, queue.limit) ? 'warns' : 'calm';
  const wordings = (top > 0 ? queueWordings(queue) : ['queued']).map((says): LabelledValue => ({
    value: queue.length,
    says,
    stress,
  }));
  const said = wordings.find((one) => labelledValueWidth({ ...one, value: '000' }, 17) <= width / 2) ?? {
    value: queue.length,
    says: 'queued',
    stress,
  };
  const labelWidth = hasQueue(data) ? labelledValueWidth({ ...said, value: '000' }, 17) : 0;
  const legendX = labelWidth + 16;
  const legend = top > 0 ? legendMarks(data, { x: legendX, y: 10 }, width - legendX - ROW_TITLE_WIDTH) : [];
  const titleWidth = width - 8 - (legend.length > 0 ? legendX + legendWidth(data) : labelWidth);
  const align = hasQueue(data) ? 'end' : 'start';
  const title =
    top > 0 ? titleMarks(data, { x: hasQueue(data) ? width : 0, y: 10 }, titleWidth, { align }) : [];
  const left = top > 0 ? 0 : labelWidth;
  if (!hasQueue(data) || x < labelWidth) return [...title, ...grid.drawAt(x, y)];
  const room = { x: left + 4, y, width: x - left - 14, height: grid.height };
  const heap = { x: left, y: top, width: x - left - 6, height: height - top };
  const middle = { x: left + heap.width / 2, y: top + heap.height / 2 };
  const queued = data.note
    ? [
        ...heapMarks(queue, heap, isBacklogged),
        ...(queue.length === 0 ? noteMarks(data.note, middle, heap.width - 8, 1, { align: 'middle' }) : []),
      ]
    : queueMarks(queue, room, x - 20);
  return [
    ...labelledValueMarks(said, { x: 0, y: top > 0 ? 9 : height / 2 }, 17),
    ...(x - left < 44 ? [] : queued),
    ...title,
    ...legend,
    ...grid.drawAt(x, y),
  ];
}

function drawPool(data: WorkerPool, context: DrawContext<WorkerPool>): Mark[] {
  const { width, height, nowUs } = context;
  if (height < MIN_FULL_HEIGHT) return drawRow(data, context);
  const { seats, queue } = data;
  const lines = height >= 200 && !data.note ? 2 : 1;
  const top = lines * 24 + 6;
  const share = !hasQueue(data) ? 1 : seats.length > 8 ? 0.56 : 0.3;
  const grid = gridOf(data, { width: width * share - 2, height: height - top }, context);
  const poolWidth = hasQueue(data)
    ? Math.max(grid.width + 2, seats.length > 8 ? width * share : Math.min(width * 0.3, 96))
    : width;
  const middleX = width - poolWidth / 2;
  const y = top + (height - top - grid.height) / (seats.length === 1 && lines > 1 ? 1.25 : 2);
  const drawn = grid.drawAt(middleX - grid.width / 2, y);
  const goneAtUs = seats.length === 1 && lines > 1 ? seats[0]?.goneAtUs : undefined;
  const goneText = `caller timed out ${formatSince(nowUs - (goneAtUs ?? 0)).replace(' ', NO_BREAK)}${NO_BREAK}ago`;
  const note =
    goneAtUs === undefined
      ? []
      : paragraph(goneText, { x: middleX, y: y - 26 }, poolWidth, 2, { ink: 'bad', align: 'middle' });
  const titleAt = { x: middleX, y: y - 14 - (note.length > 0 ? 32 : 0) };
  const isExhausted =
    data.count > 1 &&
    data.taken >= EXHAUSTED_UTILISATION * data.count &&
    seats.some((worker) => worker?.waitsFor);
  const title = titleMarks(data, titleAt, poolWidth, { ...TITLE, ink: isExhausted ? 'bad' : 'ink' });
  if (!hasQueue(data)) return [...title, ...note, ...drawn];
  const room = { x: 0, y: top, width: width - poolWidth - 8, height: height - top };
  const [{ wall }, wallX, below] = [data, middleX - grid.width / 2, y + grid.bulkheadHeight];
  const hasRoom = grid.bulkheadHeight >= BOUNCE.height && wallX >= BOUNCE.width && height - below >= 60;
  const bounce =
    hasRoom && typeof wall === 'object'
      ? bounceMarks(wall, { x: wallX, y: y + grid.bulkheadHeight / 2 })
      : [];
  const lane = bounce.length > 0 ? { ...room, y: below, height: height - below } : room;
  const queued = queueMarks(queue, lane, wallX - 24);
  // The count of an empty queue is placed directly above its band, unless it would jump there and back.
  const band = queued[0]?.is === 'shape' ? queued[0].legs : [];
  const aboveBand = Math.max(0, Math.min(...band.map((leg) => leg[1])) - lines * 24 - 22);
  const coversBounce =
    bounce.length > 0 && aboveBand + (lines - 1) * 24 < y + (grid.bulkheadHeight + BOUNCE.height) / 2;
  const corner = {
    x: Math.max(0, Math.min(room.width, ...band.map(([x]) => x - 14))),
    y: coversBounce ? 0 : aboveBand,
  };
  return [
    ...bounce,
    ...queued,
    ...(data.notesGone
      ? queueLabelMarks({ ...queue, gone: 0, limit: null }, { ...room, ...corner }, lines)
      : queueLabelMarks(
          queue,
          { ...room, ...(queue.length === 0 && !context.isFast ? corner : { y: 0 }) },
          lines,
        )),
    ...title,
    ...note,
    ...drawn,
  ];
}

function draw(pool: WorkerPool, context: DrawContext<WorkerPool>): Mark[] {
  const { width, height, nowUs, isFast } = context;
  const data = isFast ? withShortLabels(pool, nowUs) : pool;
  const hasNote = data.note && height >= (hasQueue(data) ? MIN_FULL_HEIGHT : 54) + NOTE_HEIGHT;
  const bottom = height - (hasNote ? NOTE_HEIGHT : 0);
  const legend =
    bottom >= MIN_HEIGHT_FOR_LEGEND ? legendMarks(data, { x: 0, y: bottom - LEGEND_HEIGHT / 2 }, width) : [];
  return [
    ...drawPool(data, { ...context, height: bottom - (legend.length > 0 ? LEGEND_HEIGHT : 0) }),
    ...legend,
    ...noteMarks(hasNote ? data.note : undefined, { x: width / 2, y: height - 10 }, width, 1, {
      align: 'middle',
      size: width >= 400 ? 17 : 15,
    }),
  ];
}

export const drawer: WidgetRenderer<WorkerPool> = {
  widthNeeds: (data) => ({ least: hasQueue(data) ? 190 : 140, grows: 1 }),
  draw,
  describe: (data, nowUs) => [
    `${formatNumber(data.taken)} of ${formatNumber(data.count)} ${data.word}s are busy. In the queue: ` +
      `${formatNumber(data.queue.length)}, of which ${formatNumber(data.queue.gone)} have already timed out.`,
    ...(data.note?.words.slice(0, 1) ?? []),
    ...data.seats.flatMap((worker, i) => {
      if (!worker) return [];
      const verb = worker.waitsFor === undefined ? 'has worked' : `has waited for ${worker.waitsFor}`;
      const whom = worker.look === 'gone' ? ', for a caller that has timed out' : '';
      return `The ${data.word} ${i + 1} ${verb} for ${formatSince(nowUs - worker.sinceUs)}${whom}.`;
    }),
  ],
};
