/** How a mechanism looks that is missing or switched off. It is grey, because pink means a fault. */
import type { Box } from '../geometry';
import { box, type Mark, type Paint, type TextStyle } from './marks';
import { paragraph, wrapText } from './text';

export const MISSING_PAINT: Paint = { stroke: 'ink3', thick: 1, dash: [4, 4] };
export const MISSING_TEXT: TextStyle = { size: 15, ink: 'ink2', isBold: true, align: 'middle' };
const MAX_HEIGHT = 96;
const LINE_HEIGHT = 18;

/** The bounds of an empty placeholder, in the middle of its space. */
export function placeholderBounds(room: Box): Box {
  const height = Math.min(room.height, MAX_HEIGHT);
  return { ...room, y: room.y + (room.height - height) / 2, height };
}

export function placeholderOutline(room: Box): Mark {
  return box(placeholderBounds(room), 10, MISSING_PAINT);
}

/** Draws an empty placeholder with its label. */
export function placeholderMarks(label: string, room: Box): Mark[] {
  const { x, y, width, height } = placeholderBounds(room);
  const maxWidth = Math.max(0.88 * width, width - 16);
  const { length } = wrapText(label, maxWidth, MISSING_TEXT);
  const at = { x: x + width / 2, y: y + (height - LINE_HEIGHT * (length - 1)) / 2 };
  return [
    placeholderOutline(room),
    ...paragraph(label, at, maxWidth, Math.floor(height / LINE_HEIGHT), MISSING_TEXT),
  ];
}
