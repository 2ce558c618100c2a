/** Draws the chart on its canvas. */
import { readPalette, type Palette } from '../canvas/palette';
import { layoutBands } from '../charts/bands';
import { formatTimeTick, timeTicks } from '../charts/ticks';
import { formatNumber } from '../format';
import { pixelOf } from './axis';
import { bandsFor } from './faults';
import type { Column } from './columns';
import type { Lane, LanePoint } from './lanes';
import type { Picture } from './picture';

export interface Ink extends Palette {
  /** A faint ground for what the user did. */
  you2: string;
}

/** The colours in force. To be read anew when the theme changes. */
export function readInk(): Ink {
  const you2 = getComputedStyle(document.documentElement).getPropertyValue('--youbg').trim();
  return { ...readPalette(), you2 };
}

/** Opacity of the time after the playhead. */
const FAINT = 0.3;
const ANSWERED_ALPHA = 0.7;
const KEY_PX = 88;
const LABEL_GAP = 10;
const LETTER = 6.2;

export function paint(to: CanvasRenderingContext2D, picture: Picture, ink: Ink): void {
  const { width, heights, stack, now, ahead } = picture;
  to.clearRect(0, 0, width, heights.all);
  paintFaults(to, picture, ink);
  paintLines(to, [stack.axis, ...heights.lanes], width, ink);
  paintColumns(to, now, picture, ink, 1);
  paintColumns(to, ahead, picture, ink, FAINT);
  paintAnswer(to, picture, ink);
  for (const [i, { now: lane, ahead: later }] of picture.lanes.entries()) {
    const foot = heights.lanes[i] ?? 0;
    const top = Math.max(lane.top, later?.top ?? 0);
    paintLane(to, { ...lane, top }, foot, picture, ink, 1);
    if (later) paintLane(to, { ...later, top }, foot, picture, ink, FAINT);
  }
  paintKey(to, picture, ink);
  paintTimes(to, picture, ink);
}

function paintLines(to: CanvasRenderingContext2D, at: readonly number[], width: number, ink: Ink): void {
  to.fillStyle = ink.line;
  for (const y of at) to.fillRect(0, Math.round(y), width, 1);
}

/** A band for each fault, with its name above the columns. */
function paintFaults(to: CanvasRenderingContext2D, picture: Picture, ink: Ink): void {
  const { clips, told, axis, width, headUs, heights } = picture;
  // The newest one is called as the line calls it.
  const named = bandsFor(clips).map((clip) =>
    told?.aboutInput === clip.input.id ? { ...clip, words: told.deed } : clip,
  );
  const height = heights.foot - heights.band;
  const end = pixelOf(axis, width, picture.endUs);
  let taken = 0;
  to.font = `650 12px ${ink.sans}`;
  for (const { x, width: wide, label } of layoutBands(named, axis, width, headUs, 1)) {
    to.fillStyle = ink.you2;
    to.fillRect(x, heights.band, wide, height);
    to.fillStyle = ink.you;
    // A fault that began before the axis does has no beginning here.
    if (x > 0) to.fillRect(x - 1, heights.band, 2, height);
    if (!label) continue;
    const wideWords = to.measureText(label.text).width + 2 * LABEL_GAP;
    // While the playhead would run through the name, the name stands before its band.
    const isBefore = end >= x && end - picture.pitch < x + wideWords && x - wideWords >= taken;
    to.fillText(label.text, (isBefore ? x - wideWords : x) + LABEL_GAP, heights.band + 10);
    taken = x + wideWords;
  }
}

function paintColumns(
  to: CanvasRenderingContext2D,
  columns: readonly Column[],
  { stack, pitch, axis: range, width, showsLosses }: Picture,
  ink: Ink,
  alpha: number,
): void {
  const { unit, axis, bars } = stack;
  const gap = pitch < 4 ? 0 : pitch < 10 ? 1 : Math.min(4, pitch / 5);
  const wide = pitch - gap;
  const [good, open, bad] = [new Path2D(), new Path2D(), new Path2D()];
  for (const { atUs, answered, undecided, givenUp } of columns) {
    const x = pixelOf(range, width, atUs);
    // A solid bar has the height of its squares.
    if (bars) {
      good.rect(x, axis - 1 - answered * unit, wide, answered * unit);
      if (undecided > 0)
        open.rect(x + 0.5, axis - 0.5 - (answered + undecided) * unit, wide - 1, undecided * unit - 1);
      bad.rect(x, axis + 2, wide, givenUp * unit);
      continue;
    }
    const tall = unit - 1;
    for (let i = 0; i < answered; i++) good.rect(x, axis - 1 - (i + 1) * unit + 1, wide, tall);
    for (let i = answered; i < answered + undecided; i++)
      open.rect(x + 0.5, axis - (i + 1) * unit + 0.5, wide - 1, tall - 1);
    for (let i = 0; i < givenUp; i++) bad.rect(x, axis + 3 + i * unit, wide, tall);
  }
  to.globalAlpha = alpha * (showsLosses ? FAINT : ANSWERED_ALPHA);
  to.fillStyle = to.strokeStyle = ink.acc;
  to.lineWidth = 1;
  to.fill(good);
  to.stroke(open);
  to.globalAlpha = alpha;
  to.fillStyle = ink.bad;
  to.fill(bad);
  to.globalAlpha = 1;
}

/** The first answer of the system to the newest fault: a line below the axis, and words beside it where there is room. */
function paintAnswer(to: CanvasRenderingContext2D, picture: Picture, ink: Ink): void {
  const { told, axis, width, heights, stack } = picture;
  if (!told?.answer) return;
  const { atUs, text } = told.answer;
  const x = Math.round(pixelOf(axis, width, atUs));
  if (x < 0 || x >= width) return;
  to.fillStyle = ink.ink3;
  to.fillRect(x, stack.axis + 2, 1, heights.bottom - stack.axis);
  const wide = text.length * LETTER + 16;
  // Losses in the way of the words are more important than the words.
  if (x + wide > width || hasLosses(picture, x, x + wide)) return;
  to.font = `450 12px ${ink.sans}`;
  to.fillStyle = ink.ink2;
  to.fillText(text, x + 8, stack.axis + 18);
}

function hasLosses({ axis, width, now, ahead }: Picture, fromX: number, toX: number): boolean {
  return [...now, ...ahead].some(({ atUs, givenUp }) => {
    const x = pixelOf(axis, width, atUs);
    return givenUp > 0 && x > fromX && x < toX;
  });
}

function paintLane(
  to: CanvasRenderingContext2D,
  lane: Lane,
  foot: number,
  { axis, width, heights }: Picture,
  ink: Ink,
  alpha: number,
): void {
  const place = ({ sec, value }: LanePoint): [x: number, y: number] => [
    pixelOf(axis, width, sec * 1e6),
    foot - 1 - (Math.min(value, lane.top) / (lane.top || 1)) * (heights.lane - 2),
  ];
  to.save();
  to.beginPath();
  to.rect(0, foot - heights.lane - 1, width, heights.lane + 2);
  to.clip();
  to.strokeStyle = to.fillStyle = ink.acc;
  if (lane.edge.length > 0) {
    to.globalAlpha = 0.2 * alpha;
    to.fill(linePath(lane.edge, place, lane.steps, foot));
    to.globalAlpha = 0.75 * alpha;
    to.lineWidth = 1;
    to.stroke(linePath(lane.edge, place, lane.steps));
  }
  to.globalAlpha = alpha;
  to.lineWidth = 2;
  to.lineJoin = 'round';
  to.stroke(linePath(lane.line, place, lane.steps));
  to.restore();
}

/**
 * A line with a gap where there is no value.
 * @param foot closes each part down to there, to be filled
 */
function linePath(
  points: readonly LanePoint[],
  place: (point: LanePoint) => [x: number, y: number],
  steps: boolean,
  foot?: number,
): Path2D {
  const path = new Path2D();
  let last: [x: number, y: number] | null = null;
  const close = (): void => {
    if (last !== null && foot !== undefined) path.lineTo(last[0], foot);
    last = null;
  };
  for (const point of points) {
    if (Number.isNaN(point.value)) {
      close();
      continue;
    }
    const [x, y] = place(point);
    if (last === null) path.moveTo(x, foot ?? y);
    else if (steps) path.lineTo(x, last[1]);
    path.lineTo(x, y);
    last = [x, y];
  }
  close();
  return path;
}

/** Beside the newest columns: the word for the outlines, and what the lanes cover. */
function paintKey(to: CanvasRenderingContext2D, picture: Picture, ink: Ink): void {
  const { axis, width, now, ahead, stack, pitch } = picture;
  const last = now.at(-1);
  if (!last || ahead.length > 0) return;
  const text = 'under way';
  const x = Math.round(pixelOf(axis, width, last.atUs) + pitch) + 10;
  if (x + KEY_PX > width) return;
  to.strokeStyle = ink.acc;
  to.lineWidth = 1;
  to.strokeRect(x + 0.5, stack.axis - 12.5, 6, 6);
  to.font = `450 12px ${ink.sans}`;
  to.fillStyle = ink.ink3;
  to.fillText(text, x + 12, stack.axis - 5);
  to.fillText('when answered', x, picture.heights.lanes[0] - 7);
  const top = picture.lanes[1]?.now.top ?? 0;
  if (top > 0)
    to.fillText(`scale 0–${formatNumber(Number(top.toPrecision(2)))}`, x, picture.heights.lanes[1] - 7);
}

function paintTimes(to: CanvasRenderingContext2D, { axis, width, heights }: Picture, ink: Ink): void {
  to.fillStyle = ink.ink3;
  to.font = `450 12px ${ink.sans}`;
  for (const sec of timeTicks(axis, Math.max(2, Math.floor(width / 150)))) {
    const x = pixelOf(axis, width, sec * 1e6);
    const text = formatTimeTick(sec);
    const half = (text.length * LETTER) / 2;
    to.textAlign = x < half ? 'left' : x > width - half ? 'right' : 'center';
    to.fillText(text, x, heights.times);
  }
  to.textAlign = 'left';
}
