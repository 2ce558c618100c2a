/** Draws the columns of the chart, and the ghost of the other run around them. */
import { numberAt, written } from '../beats/line';
import type { Palette } from '../canvas/palette';
import { pixelOf } from './axis';
import { squares } from './layout';
import type { Bar, Picture } from './picture';

/** Opacity of the time after the playhead. */
export const FAINT = 0.3;
export const DASHES = [4, 3];
const ANSWERED_ALPHA = 0.7;

export function paintColumns(
  to: CanvasRenderingContext2D,
  bars: readonly Bar[],
  { stack, pitch, axis: range, width, heights: { axis }, showsLosses, isOwn, sinceUs }: Picture,
  ink: Palette,
  alpha: number,
): void {
  const { unit } = stack;
  const wide = pitch - (pitch < 4 ? 0 : pitch < 10 ? 1 : Math.min(4, pitch / 5));
  const [good, open, failing, usual, bad] = [
    new Path2D(),
    new Path2D(),
    new Path2D(),
    new Path2D(),
    new Path2D(),
  ];
  for (const { atUs, up, down, undecided, failed } of bars) {
    const x = pixelOf(range, width, atUs);
    const rows = { above: 0, below: 0 };
    const add = (path: Path2D, side: keyof typeof rows, count: number, inset = 0): void => {
      for (let i = 0; i < count; i++) {
        const row = rows[side]++;
        const y = side === 'above' ? axis - (row + 1) * unit : axis + 2 + row * unit;
        path.rect(x + inset, y + inset, wide - 2 * inset, unit - 1 - 2 * inset);
      }
    };
    add(good, 'above', squares(up, stack.up));
    add(failing, 'above', squares(failed, stack.up), 0.5);
    add(atUs < sinceUs ? usual : bad, 'below', squares(down, stack.down));
    // An undecided request may end on either side.
    const waiting = squares(undecided, stack.up);
    const below = isOwn ? 0 : Math.floor(waiting / 2);
    add(open, 'above', waiting - below, 0.5);
    add(open, 'below', below, 0.5);
  }
  to.lineWidth = 1;
  to.globalAlpha = alpha * (showsLosses ? FAINT : ANSWERED_ALPHA);
  to.fillStyle = ink.acc;
  to.fill(good);
  to.fillStyle = to.strokeStyle = ink.ink3;
  to.fill(usual);
  to.stroke(open);
  to.globalAlpha = alpha;
  to.fillStyle = to.strokeStyle = ink.bad;
  to.fill(bad);
  to.stroke(failing);
  to.globalAlpha = 1;
}

/** The outline of the other run: of its harm, or of its answers where it has no figure of harm. */
export function ghostPath({ ghost, subject, stack, pitch, axis: range, width, heights }: Picture): Path2D {
  const path = new Path2D();
  const isUp = subject.ghost?.counted === null;
  const highest = heights.axis - heights.top;
  for (const [i, { atUs, up, down }] of ghost.entries()) {
    const x = Math.round(pixelOf(range, width, atUs)) - 0.5;
    const y =
      heights.axis +
      1.5 +
      (isUp
        ? -Math.min(highest, squares(up, stack.up) * stack.unit + 2)
        : squares(down, stack.down) * stack.unit);
    if (i === 0) path.moveTo(x, heights.axis + 1);
    path.lineTo(x, y);
    path.lineTo(Math.round(x + pitch) - 0.5, y);
    if (i === ghost.length - 1) path.lineTo(Math.round(x + pitch) - 0.5, heights.axis + 1);
  }
  return path;
}

/** The total and the setting of the other run, right of its end. */
export function paintGhostName(to: CanvasRenderingContext2D, picture: Picture, ink: Palette): void {
  const { ghost, subject, axis, width, heights, pitch, endUs, playheadUs } = picture;
  const last = ghost.at(-1);
  const { staged } = subject;
  if (!last || !subject.ghost || !staged) return;
  const { counted, name } = subject.ghost;
  // The same moment as in the line.
  const total =
    counted &&
    numberAt(staged, staged.before, 'total', Math.max(staged.now.atUs, Math.min(playheadUs, staged.endUs)));
  // A run that plays on pushes the name before it.
  const end = Math.max(last.atUs + axis.columnUs, endUs > last.atUs + 2 * axis.columnUs ? endUs : 0);
  const x = pixelOf(axis, width, end) + Math.min(14, pitch + 2);
  const room = width - x;
  to.font = `500 12px ${ink.sans}`;
  // A name that would be cut off is left out.
  if (name.split(' ').some((word) => to.measureText(word).width > room)) return;
  let y = heights.axis + 17;
  const inset = room > 110 ? 24 : 0;
  if (inset > 0) {
    to.strokeStyle = ink.ink2;
    to.setLineDash(DASHES);
    to.strokeRect(x + 0.5, y - 11.5, 16, 12);
    to.setLineDash([]);
  }
  to.fillStyle = ink.ink2;
  to.font = `650 15px ${ink.sans}`;
  if (total !== null && !Number.isNaN(total)) {
    to.fillText(written(total), x + inset, y);
    y += 14;
  }
  to.font = `500 ${inset > 0 ? '13' : '12'}px ${ink.sans}`;
  for (const row of rowsOf(to, name, room - inset)) {
    to.fillText(row, x + inset, y);
    y += 13;
  }
}

function rowsOf(to: CanvasRenderingContext2D, text: string, room: number): string[] {
  return text.split(' ').reduce<string[]>((rows, word) => {
    const longer = `${rows.at(-1) ?? ''} ${word}`;
    return rows.length > 0 && to.measureText(longer).width <= room
      ? [...rows.slice(0, -1), longer]
      : [...rows, word];
  }, []);
}
