/** Draws the replicas that a node reaches, with a loop around as many as it needs. */
import type { Box } from '../../geometry';
import { cross, tick } from '../icons';
import { box, disc, text, type Mark } from '../marks';
import { fitText } from '../text';
import type { List, Rows } from './cell';

const PITCH = 25;

export function quorumMarks(
  { size, believed, reached, needed }: NonNullable<List['quorum']>,
  { x, y, width, height }: Box,
): Mark[] {
  const [end, middle] = [size * PITCH + 2, y + height / 2];
  if (end > width) return [];
  const ink = reached >= needed ? 'ok' : 'warn';
  const replicas = Array.from({ length: size }, (_, i): Mark[] => {
    const at = { x: x + 1 + (i + 0.5) * PITCH, y: middle };
    if (i < reached) return [disc(at, 9, { fill: 'acc' }), tick(at, 'on-acc')];
    const sign = i < believed ? [text('?', at, { size: 12, align: 'middle' })] : cross(at, 3.5, 'bad');
    return [disc(at, 9, { stroke: 'link', dash: [3, 2] }), ...sign];
  });
  return [
    box({ x, y, width: needed * PITCH + 2, height }, height / 2, { stroke: ink, thick: 2 }),
    ...replicas.flat(),
    ...fitText(
      [`a write needs ${needed}`, `needs ${needed}`],
      { x: x + end + 4, y: middle },
      width - end - 4,
      { ink, isBold: true },
    ),
  ];
}

/** The same in the narrow space beside a row, with the words below the replicas. */
export function ackMarks(acks: NonNullable<Rows['rows'][number]['acks']>, room: Box): Mark[] {
  const { size, reached, needed } = acks;
  const [width, middle] = [size * PITCH + 2, room.x + room.width / 2];
  const loop = { x: middle - width / 2, y: room.y, width, height: PITCH - 1 };
  const fits = width <= room.width && room.height >= loop.height;
  const y = room.y + (fits ? PITCH + 8 : room.height / 2);
  const style = { size: 12, ink: reached >= needed ? 'ok' : 'warn', isBold: true, align: 'middle' } as const;
  return [
    ...(fits ? quorumMarks({ ...acks, believed: reached }, loop) : []),
    ...(y + 7 <= room.y + room.height
      ? fitText([`needs ${needed}`], { x: middle, y }, room.width, style)
      : []),
  ];
}
