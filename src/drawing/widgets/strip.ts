/** Draws the strip at the bottom of an expanded card, which shows a defence as on, as off, or with its cost. Pure. */
import type { CardDetail } from '../../protocol/messages';
import type { Box } from '../geometry';
import { box, type Ink, type Mark, type Paint } from './marks';
import { MISSING_PAINT } from './missing';
import { fitText } from './text';

type Strip = NonNullable<CardDetail['strip']>;

const STYLES: Readonly<Record<Strip['is'], readonly [Paint, Ink]>> = {
  off: [MISSING_PAINT, 'ink2'],
  on: [{ stroke: 'acc', fill: 'acc2' }, 'ink'],
  costs: [{ stroke: 'warn', fill: 'warn2' }, 'warn'],
};
/** The strip is omitted if less height than this is available. */
const MIN_HEIGHT = 92;

/** Returns the marks of the strip, and the box that remains above it. */
export function withStrip(strip: Strip | undefined, room: Box): [Mark[], Box] {
  if (!strip || room.height < MIN_HEIGHT) return [[], room];
  const [height, size] = room.height > 200 && room.width > 400 ? [38, 17] : [30, 15];
  const [[paint, ink], y] = [STYLES[strip.is], room.y + room.height - height];
  const middle = { x: room.x + room.width / 2, y: y + height / 2 };
  const words = fitText(strip.says, middle, room.width - 16, { size, ink, isBold: true, align: 'middle' });
  if (words.length === 0) return [[], room];
  return [[box({ ...room, y, height }, 9, paint), ...words], { ...room, height: room.height - height - 8 }];
}
