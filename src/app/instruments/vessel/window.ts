/** The window of a circuit breaker: its failed calls lie at the floor, and rise towards the line at which it opens. */
import type { Piece } from '../../../protocol/messages';
import type { Box, Point } from '../../canvas/geometry';
import type { Size } from '../../charts/use-size';
import { formatNumber } from '../../format';
import type { Named } from '../drawers';
import { box, disc, line, type Mark } from '../marks';
import { cross, tick } from '../signs';
import { fitted, paragraph, saidMarks, saidWidth } from '../type';
import { lacking, wall } from './wall';

type Vessel = Named<'vessel'>;

const MOST = 40;
/** The room for the words at the line. */
const BESIDE = 62;

function callMarks(look: Piece['look'] | undefined, at: Point, cell: number): Mark[] {
  if (look === undefined) return [disc(at, 1.5, { fill: 'link' })];
  if (look === 'failed') return [disc(at, cell / 2 - 1.5, { fill: 'bad' }), ...cross(at, cell / 6, 'on-acc')];
  return [tick(at, look === 'repeat' ? 'warn' : 'acc')];
}

function thresholdMarks(says: string, body: Box, y: number): Mark[] {
  const right = body.x + body.width;
  const at = { x: right + 7, y: Math.max(body.y + 8, y - 16) };
  return [
    line(
      [
        [body.x, y],
        [right + 4, y],
      ],
      { stroke: 'warn', thick: 2 },
    ),
    ...paragraph(says, at, BESIDE - 5, Math.floor(body.height / 26), { ink: 'warn', isBold: true }),
  ];
}

export function drawWindow(data: Vessel, { width, height }: Size): Mark[] {
  const { name, level, items = [], calls = 0, mark, state } = data;
  const limit = data.limit ?? 1;
  const isHigh = height >= 190;
  const [above, below] = isHigh ? [56, 46] : [24, 20];
  const size = {
    width: Math.min(120, width - BESIDE - 4),
    height: Math.max(8, Math.min(250, height - above - below)),
  };
  const body = { x: 2, y: above + (height - above - below - size.height) / 2, ...size };
  if (data.isOff) return lacking(name, { ...body, width: Math.min(width - 4, size.width + BESIDE / 2) });
  const [middle, floor] = [body.x + body.width / 2, body.y + body.height - 4];
  const cellOf = (across: number): number =>
    Math.min(30, (body.width - 8) / across, (body.height - 6) / Math.ceil(limit / across));
  // The line runs between two rows.
  const across = [2, 3, 4, 5, 6, 8, 10]
    .filter((one) => (mark?.level ?? 0) % one === 0)
    .reduce((best, one) => (cellOf(one) > cellOf(best) ? one : best), 1);
  const [cell, hasPieces] = [cellOf(across), limit <= MOST && cellOf(across) >= 11];
  const full = hasPieces ? (limit / across) * cell : body.height - 6;
  const yOf = (count: number): number => floor - (full * Math.min(count, limit)) / limit;
  const pieces = Array.from({ length: hasPieces ? limit : 0 }, (_, i): Mark[] => {
    const at = {
      x: middle + ((i % across) + 0.5 - across / 2) * ((body.width - 8) / across),
      y: floor - (Math.floor(i / across) + 0.5) * cell,
    };
    return callMarks(items[i]?.look, at, cell);
  }).flat();
  const filled = box({ x: body.x + 4, y: yOf(level), width: body.width - 8, height: floor - yOf(level) }, 6, {
    fill: 'bad',
  });
  const said = {
    value: level,
    says: `of ${formatNumber(calls)} failed`,
    stress: level > 0 ? 'hurts' : 'calm',
  } as const;
  const centre = (room: number): number => Math.max(middle, room / 2);
  return [
    ...(isHigh
      ? fitted([name], { x: body.x, y: body.y - 44 }, width, { ink: 'ink', isBold: true, size: 15 })
      : []),
    ...(state ? saidMarks(state, { x: body.x, y: body.y - (isHigh ? 20 : 13) }, isHigh ? 24 : 17) : []),
    wall(body, { stroke: 'ink3', thick: 2.5 }),
    ...(hasPieces ? pieces : [filled]),
    ...(mark ? thresholdMarks(mark.says, body, yOf(mark.level)) : []),
    ...saidMarks(said, { x: centre(saidWidth(said, 17)), y: floor + 16 }, 17, 'middle'),
    ...(isHigh
      ? fitted(['its last calls'], { x: middle, y: floor + 36 }, body.width, { align: 'middle' })
      : []),
  ];
}
