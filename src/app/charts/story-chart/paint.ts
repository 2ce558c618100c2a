/** Draws the chart on its canvas, or into a picture file. */
import { readPalette, type Palette } from '../../../ui/colours';
import { formatNumber } from '../../../ui/format';
import { bandsFor, layoutBands } from '../bands';
import type { PathPen } from '../../../ui/pen';
import { formatTimeTick, pixelOf, timeTicks } from '../time-axis';
import { FAILED, inLargerUnit, topOf, type Lane, type LanePoint } from './lanes';
import { paintActs, paintCountStart, paintKey, paintMarks, paintSlowest } from './paint-notes';
import { laneBox, SLIM } from './layout';
import { DASHES, FAINT, ghostPath, paintColumns, paintGhostName, paintLevel } from './paint-squares';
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

const LABEL_GAP = 10;
const LETTER = 6.2;

export function paint(to: PathPen, picture: Picture, ink: Ink): void {
  const { width, heights, lanes } = picture;
  const boxes = lanes.map((_, i) => laneBox(i, lanes.length, heights));
  (picture.acts.length > 0 ? paintActs : paintFaults)(to, picture, ink);
  paintLines(to, [heights.axis, ...boxes.map(({ foot }) => foot)], width, ink);
  paintRuns(to, picture, ink);
  (picture.marks ? paintMarks : paintAnswer)(to, picture, ink);
  for (const [i, lane] of lanes.entries()) {
    const [box, top] = [laneBox(i, lanes.length, heights), topOf(lane.now, lane.ahead, lane.ghost)];
    if (top > 0) paintScale(to, { ...lane.now, top }, box.foot - box.rise + 1, picture, ink);
    paintCurves(to, lane, box, picture, ink);
  }
  paintSlowest(to, picture, ink);
  paintCountStart(to, picture, ink);
  paintKey(to, picture, ink);
  paintGhostName(to, picture, ink);
  paintTimes(to, picture, ink);
}

/** The curves of one lane: the other run, this one, and what has been seen of its future. */
export function paintCurves(
  to: PathPen,
  lane: Picture['lanes'][number],
  box: Box,
  picture: Picture,
  ink: Ink,
): void {
  const { spec, now, ahead, ghost } = lane;
  const top = topOf(now, ahead, ghost);
  if (ghost) dashed(to, linePath(ghost.line, placeIn(box, top, picture), ghost.steps), ink.ink2);
  const colour = spec === FAILED ? ink.bad : ink.acc;
  paintLane(to, { ...now, top }, box, picture, colour, 1);
  if (ahead) paintLane(to, { ...ahead, top }, box, picture, colour, FAINT);
}

/** The ghost lies behind the run on screen. A price would hide it, so there its outline is drawn on top. */
export function paintRuns(to: PathPen, picture: Picture, ink: Ink): void {
  const { axis, width, heights, now, ahead, level, playheadUs, subject } = picture;
  const ghost = ghostPath(picture);
  // The last column is only begun.
  const until = (us: number, draw: () => void): void => {
    to.save();
    clipTo(to, 0, ahead.length > 0 ? width : pixelOf(axis, width, us), heights.all);
    draw();
    to.restore();
  };
  const paintGhost = (isOnTop: boolean): void => {
    if (!ghost) return;
    until(Math.max(playheadUs, subject.staged?.toldUs ?? 0), () => {
      if (isOnTop) {
        to.strokeStyle = ink.ground;
        to.lineWidth = 3;
        to.stroke(ghost);
      } else {
        to.fillStyle = ink.ink3;
        to.globalAlpha = 0.18;
        to.fill(ghost);
        to.globalAlpha = 1;
      }
      dashed(to, ghost, ink.ink);
    });
  };
  paintGhost(false);
  until(playheadUs, () => {
    paintColumns(to, now, picture, ink, 1);
    paintColumns(to, ahead, picture, ink, FAINT);
    paintLevel(to, level?.now ?? [], picture, ink, 1);
    paintLevel(to, level?.ahead ?? [], picture, ink, FAINT);
  });
  if (subject.beat === 'price') paintGhost(true);
}

function clipTo(to: PathPen, top: number, width: number, height: number): void {
  const area = new Path2D();
  area.rect(0, top, width, height);
  to.clip(area);
}

function dashed(to: PathPen, path: Path2D, colour: string): void {
  to.strokeStyle = colour;
  to.lineWidth = 1.25;
  to.setLineDash(DASHES);
  to.stroke(path);
  to.setLineDash([]);
}

function paintLines(to: PathPen, at: readonly number[], width: number, ink: Ink): void {
  to.fillStyle = ink.line;
  for (const y of at) to.fillRect(0, Math.round(y), width, 1);
}

/** A band for each fault, with its name above the columns. */
function paintFaults(to: PathPen, picture: Picture, ink: Ink): void {
  const { clips, told, axis, width, headUs, heights, subject } = picture;
  // The newest one is called as the line calls it. In a slim chart that must fit on one side of its band.
  const fits = (words: string): boolean => heights !== SLIM || words.length * LETTER < 0.4 * width;
  const named = bandsFor(clips).map((clip, i) => {
    if (subject.trouble) return { ...clip, words: i === 0 ? subject.trouble : '' };
    const together = heights === SLIM ? clips.filter(({ input }) => input.atUs === clip.input.atUs) : [];
    if (together.length > 1) return { ...clip, words: `${together.length} faults` };
    if (told?.aboutInput === clip.input.id && fits(told.deed)) return { ...clip, words: told.deed };
    return clip.input.action === 'partition' ? { ...clip, words: 'Network split' } : clip;
  });
  const height = heights.foot - heights.band;
  const end = pixelOf(axis, width, picture.endUs);
  let taken = 0;
  to.font = `650 12px ${ink.sans}`;
  const bands = layoutBands(named, axis, width, headUs, 1);
  const ground = new Path2D();
  for (const { id, x, width: wide } of bands) {
    // A knob that a beat turns is its trouble, and lasts.
    const isTurned =
      subject.staged && clips.some(({ input, endsAtUs }) => input.id === id && endsAtUs === null);
    ground.rect(x, heights.band, isTurned ? Math.max(wide, pixelOf(axis, width, headUs) - x) : wide, height);
  }
  to.fillStyle = ink.you2;
  to.fill(ground);
  for (const { x, label, words } of bands) {
    to.fillStyle = ink.you;
    // Its line begins below the name of an earlier fault.
    const top = heights === SLIM && x < taken ? heights.top : heights.band;
    // A fault that began before the axis does has no beginning here.
    if (x > 0) to.fillRect(x - 1, top, 2, heights.foot - top);
    // A fitted axis has little room after its last fault, whose whole name then stands before it.
    const text = heights === SLIM ? words : label?.text;
    if (!text) continue;
    const wideWords = to.measureText(text).width + 2 * LABEL_GAP;
    // While the playhead would run through the name, the name stands before its band, or else after the playhead,
    // with a line that leads to it.
    const isHit =
      (end >= x && end - picture.pitch < x + wideWords) || (heights === SLIM && x + wideWords > width);
    const left = !isHit ? x : x - wideWords >= taken ? x - wideWords : end;
    if (left < taken || (left === end && end < x) || (left === end && left + wideWords - LABEL_GAP > width))
      continue;
    if (left > x) to.fillRect(x, heights.band + 6, left - x + LABEL_GAP / 2, 1);
    to.fillText(text, left + LABEL_GAP, heights.band + (heights === SLIM ? 10 : 12));
    taken = Math.max(x, left + wideWords - LABEL_GAP);
  }
}

/** The first answer of the system to the newest fault: a tick below the axis with its words, where there is room. */
function paintAnswer(to: PathPen, picture: Picture, ink: Ink): void {
  const { told, axis, width, heights, ghost } = picture;
  if (!told?.answer || ghost.length > 0 || picture.subject.beat || heights === SLIM) return;
  const { atUs, text } = told.answer;
  const x = Math.round(pixelOf(axis, width, atUs));
  if (x < 0 || x >= width) return;
  const wide = text.length * LETTER + 16;
  // Losses in the way of the words are more important than the words.
  if (x + wide > width || hasLosses(picture, x, x + wide)) return;
  to.fillStyle = ink.ink3;
  to.fillRect(x, heights.axis + 2, 1, 20);
  to.font = `450 12px ${ink.sans}`;
  to.fillStyle = ink.ink2;
  to.fillText(text, x + 8, heights.axis + 18);
}

function hasLosses({ axis, width, now, ahead }: Picture, fromX: number, toX: number): boolean {
  return [...now, ...ahead].some(({ atUs, down }) => {
    const x = pixelOf(axis, width, atUs);
    return down >= 1 && x > fromX && x < toX;
  });
}

type Box = ReturnType<typeof laneBox>;

function placeIn({ foot, rise }: Box, top: number, { axis, width }: Picture) {
  return ({ sec, value }: LanePoint): [x: number, y: number] => [
    pixelOf(axis, width, sec * 1e6),
    foot - 1 - (Math.min(value, top) / (top || 1)) * (rise - 2),
  ];
}

/** A dotted line at the end of a scale, with its value at the right where the playhead leaves room. */
function paintScale(
  to: PathPen,
  lane: Pick<Lane, 'top' | 'unit'>,
  y: number,
  { axis, width, playheadUs }: Picture,
  ink: Ink,
): void {
  const { value, unit } = inLargerUnit(lane.top, lane.unit);
  const text = `${formatNumber(value)} ${unit.length > 2 && unit !== 'min' ? '' : unit}`.trim();
  to.font = `450 12px ${ink.sans}`;
  const left = width - to.measureText(text).width;
  to.fillStyle = ink.line;
  for (let x = 0; x < left - 6; x += 6) to.fillRect(x, y, 2, 1);
  to.fillStyle = ink.ink3;
  if (pixelOf(axis, width, playheadUs) < left - 3) to.fillText(text, left, y + 5);
}

function paintLane(to: PathPen, lane: Lane, box: Box, picture: Picture, colour: string, alpha: number): void {
  const { foot, rise } = box;
  const place = placeIn(box, lane.top, picture);
  to.save();
  clipTo(to, foot - rise - 1, picture.width, rise + 2);
  to.strokeStyle = to.fillStyle = colour;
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

/** @returns the pixels that its words take */
function paintFlag(to: PathPen, { axis, width, heights, flag }: Picture, ink: Ink) {
  if (!flag) return null;
  const x = pixelOf(axis, width, flag.atUs);
  to.font = `650 12px ${ink.sans}`;
  const wide = to.measureText(flag.text).width;
  const left = Math.max(0, Math.min(width - wide, x - wide / 2));
  to.fillStyle = ink.you;
  to.fill(new Path2D(`M${x} ${heights.foot - 8}l5 8h-10z`));
  to.fillText(flag.text, left, heights.times);
  return { left, right: left + wide };
}

function paintTimes(to: PathPen, picture: Picture, ink: Ink): void {
  const { axis, width, heights } = picture;
  const taken = paintFlag(to, picture, ink);
  to.fillStyle = ink.ink3;
  to.font = `450 12px ${ink.sans}`;
  for (const sec of timeTicks(axis, Math.max(2, Math.floor(width / (heights === SLIM ? 70 : 150))))) {
    const x = pixelOf(axis, width, sec * 1e6);
    const text = formatTimeTick(sec);
    const half = (text.length * LETTER) / 2;
    if (taken && x + 2 * half > taken.left && x - 2 * half < taken.right) continue;
    to.textAlign = x < half ? 'left' : x > width - half ? 'right' : 'center';
    to.fillText(text, x, heights.times);
  }
  to.textAlign = 'left';
}
