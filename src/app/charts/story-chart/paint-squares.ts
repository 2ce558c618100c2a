/** Draws the columns or the level of the chart, and the ghost of the other run around them. */
import { numberAt, written } from '../../state/beats/line';
import type { Palette } from '../../../ui/colours';
import { afterNumber } from '../../../ui/format';
import type { PathPen } from '../../../ui/pen';
import { pixelOf } from '../time-axis';
import type { LanePoint } from './lanes';
import { squares } from './layout';
import type { Bar, Picture } from './picture';
import { recoveryAt } from './subject';

/** Opacity of the time after the playhead. */
export const FAINT = 0.3;
export const DASHES = [4, 3];
const ANSWERED_ALPHA = 0.7;
const WIDEST = 40;
const ROW = 14;

/** The colour of what is counted downwards: grey before any fault, amber for a cost, and else that of harm. */
export function harmInk({ sinceUs, subject }: Picture, ink: Palette): string {
  return sinceUs === Infinity ? ink.ink3 : subject.isCost ? ink.warn : ink.bad;
}

export function paintColumns(
  to: PathPen,
  bars: readonly Bar[],
  picture: Picture,
  ink: Palette,
  alpha: number,
): void {
  const { stack, pitch, axis: range, width, showsLosses, level } = picture;
  const { axis } = picture.heights;
  const wide = Math.min(WIDEST, pitch - (pitch < 4 ? 0 : pitch < 10 ? 1 : Math.min(4, pitch / 5)));
  const [good, open, amber, bad] = [new Path2D(), new Path2D(), new Path2D(), new Path2D()];
  for (const { atUs, up, down, beside, undecided } of bars) {
    const x = pixelOf(range, width, atUs);
    const rows = { above: 0, below: 0 };
    const add = (path: Path2D, side: keyof typeof rows, count: number, inset = 0): void => {
      const unit = side === 'above' ? stack.unit : stack.deep;
      for (let i = 0; i < count; i++) {
        const row = rows[side]++;
        const y = side === 'above' ? axis - (row + 1) * unit : axis + 2 + row * unit;
        path.rect(x + inset, y + inset, wide - 2 * inset, unit - 1 - 2 * inset);
      }
    };
    add(good, 'above', squares(up, stack.up));
    add(amber, 'above', squares(beside, stack.up));
    add(open, 'above', squares(undecided, stack.up), 0.5);
    if (!level) add(bad, 'below', squares(down, stack.down));
  }
  to.lineWidth = 1;
  to.globalAlpha = alpha * (showsLosses ? FAINT : ANSWERED_ALPHA);
  to.fillStyle = ink.acc;
  to.fill(good);
  to.strokeStyle = ink.ink3;
  to.stroke(open);
  to.globalAlpha = alpha;
  to.fillStyle = ink.warn;
  to.fill(amber);
  to.fillStyle = harmInk(picture, ink);
  to.fill(bad);
  to.globalAlpha = 1;
}

/** The edge of a level, from the axis and back to it. */
function levelPath(points: readonly LanePoint[], picture: Picture): Path2D {
  const { axis, width, heights, level } = picture;
  const path = new Path2D();
  let lastX = 0;
  for (const [i, { sec, value }] of points.entries()) {
    const [x, y] = [pixelOf(axis, width, sec * 1e6), depthOf(value, picture)];
    if (i === 0) path.moveTo(x, heights.axis + 1);
    else if (level?.isDuration) path.lineTo(lastX, y);
    path.lineTo(x, y);
    if (i === points.length - 1) path.lineTo(x, heights.axis + 1);
    lastX = x;
  }
  return path;
}

export function depthOf(value: number, { level, heights }: Picture): number {
  const share = level && level.top > 0 ? (value / level.top) * (level.isDuration ? 0.5 : 1) : 0;
  return heights.axis + 1 + share * (heights.bottom - heights.axis - 12);
}

/** The colour of a level is that of its number. In a cure it is amber if it rose from 0, else grey. */
export function levelInk(picture: Picture, ink: Palette): string {
  const { level, axis, sinceUs, subject } = picture;
  if (subject.beat !== 'cure') return harmInk(picture, ink);
  const isUsual = level?.now.some(({ sec, value }) => value > 0 && sec * 1e6 < sinceUs - axis.columnUs);
  return isUsual ? ink.ink2 : ink.warn;
}

/** A level as an area, which is grey before the trouble. */
export function paintLevel(
  to: PathPen,
  points: readonly LanePoint[],
  picture: Picture,
  ink: Palette,
  alpha: number,
): void {
  const { level, axis, width, heights, sinceUs, subject } = picture;
  if (!level) return;
  const path = levelPath(points, picture);
  to.globalAlpha = 0.45 * alpha;
  to.fillStyle = ink.ink3;
  to.fill(path);
  const x = subject.beat === 'price' ? 0 : Math.min(width, pixelOf(axis, width, sinceUs));
  to.save();
  to.clip(path);
  to.globalAlpha = 0.9 * alpha;
  to.fillStyle = levelInk(picture, ink);
  to.fillRect(x, heights.axis, width - x, heights.all);
  to.restore();
  to.globalAlpha = 1;
}

/** So many columns of a ghost that lies within the harm share one height, or its outline would be noise. */
const EVENED = 6;

/** The outline of the other run: of its harm, or of its answers where it has no figure of harm. Null where it has none. */
export function ghostPath(picture: Picture): Path2D | null {
  const { subject, stack, pitch, axis: range, width, heights, ghost, level } = picture;
  if (level) return level.ghost.some(({ value }) => value > 0) ? levelPath(level.ghost, picture) : null;
  const isUp = subject.ghost?.counted === null;
  const highest = heights.axis - heights.top;
  const depths = ghost.map(({ up, down }) =>
    isUp
      ? -Math.min(highest, squares(up, stack.up) * stack.unit + 2)
      : squares(down, stack.down) * stack.deep,
  );
  if (!depths.some(Boolean)) return null;
  const path = new Path2D();
  const isDense = depths.filter(Boolean).length > depths.length / 2;
  const together = subject.beat === 'price' && isDense ? EVENED : 1;
  const evened = depths.map((_, i) => {
    const near = depths.slice(i - (i % together), i - (i % together) + together);
    return near.reduce((sum, depth) => sum + depth, 0) / near.length;
  });
  for (const [i, { atUs }] of ghost.entries()) {
    if (!evened[i]) continue;
    const x = Math.round(pixelOf(range, width, atUs)) - 0.5;
    const y = heights.axis + 1.5 + (evened[i] ?? 0);
    if (!evened[i - 1]) path.moveTo(x, heights.axis + 1);
    path.lineTo(x, y);
    path.lineTo(Math.round(x + pitch) - 0.5, y);
    if (!evened[i + 1]) path.lineTo(Math.round(x + pitch) - 0.5, heights.axis + 1);
  }
  return path;
}

/** The total and the setting of the other run, right of its end. */
export function paintGhostName(to: PathPen, picture: Picture, ink: Palette): void {
  const { ghost, subject, axis, width, heights, endUs, shownUs } = picture;
  const last = ghost.at(-1);
  const { staged } = subject;
  if (!last) return;
  const { counted, name } = subject.ghost ?? { counted: null, name: 'without the mend' };
  const recovery = recoveryAt(subject, shownUs);
  // The same moment as in the line.
  const total =
    counted &&
    staged &&
    numberAt(
      staged,
      staged.before,
      recovery ? 'figure' : 'total',
      Math.max(staged.now.atUs, Math.min(shownUs, staged.endUs)),
    );
  // Two runs without harm have nothing to compare.
  if (total === 0 && picture.now.every(({ down }) => down === 0)) return;
  // A run that plays on pushes the name before it.
  const end = Math.max(endUs > last.atUs + 2 * axis.columnUs ? endUs : 0, staged?.toldUs ?? 0);
  const x = pixelOf(axis, width, Math.max(end, picture.playheadUs)) + 12;
  const room = width - x;
  to.font = `500 12px ${ink.sans}`;
  // A name that would be cut off is left out.
  if (name.split(' ').some((word) => to.measureText(word).width > room)) return;
  let y = heights.axis + 19;
  const inset = room > 110 ? 24 : 0;
  if (inset > 0 && ghostPath(picture)) {
    to.strokeStyle = ink.ink2;
    to.setLineDash(DASHES);
    to.strokeRect(x + 0.5, y - 11.5, 16, 12);
    to.setLineDash([]);
  }
  to.fillStyle = ink.ink2;
  const font = `500 ${inset > 0 ? '13' : '12'}px ${ink.sans}`;
  to.font = font;
  let rows = rowsOf(to, name, room - inset);
  if (total !== null && !Number.isNaN(total)) {
    const number = written(total);
    const says = counted?.says === name ? '' : afterNumber(number, recovery ?? counted?.says ?? '');
    to.font = `650 15px ${ink.sans}`;
    to.fillText(number, x + inset, y);
    const after = inset + to.measureText(number).width + 4;
    to.font = font;
    // What is counted follows the number, as far as the rows of the harm hold it.
    const [first = '', ...rest] = rowsOf(to, says && `${says},`, room - after);
    const longer = rowsOf(to, [...rest, name].join(' '), room - inset);
    if (y + ROW * longer.length <= heights.bottom && to.measureText(first).width <= room - after) {
      to.fillText(first, x + after, y);
      rows = longer;
    }
    y += ROW;
  }
  for (const [i, row] of rows.entries()) to.fillText(row, x + inset, y + i * ROW);
}

function rowsOf(to: PathPen, text: string, room: number): string[] {
  return text.split(' ').reduce<string[]>((rows, word) => {
    const longer = `${rows.at(-1) ?? ''} ${word}`;
    return rows.length > 0 && to.measureText(longer).width <= room
      ? [...rows.slice(0, -1), longer]
      : [...rows, word];
  }, []);
}
