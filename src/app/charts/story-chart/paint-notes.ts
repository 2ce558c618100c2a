/** Draws the small words in the chart that name a moment or a sort of squares. */
import type { Palette } from '../../../ui/colours';
import type { PathPen } from '../../../ui/pen';
import { pixelOf } from '../time-axis';
import { laneAt, timeWords } from './lanes';
import { laneBox, SLIM } from './layout';
import type { Picture } from './picture';

const GAP = 8;

/** A line at each moment at which the trouble has acted. */
export function paintActs(to: PathPen, picture: Picture, ink: Palette): void {
  const { acts, axis, width, heights, playheadUs } = picture;
  const head = pixelOf(axis, width, playheadUs);
  to.font = `650 12px ${ink.sans}`;
  to.fillStyle = ink.you;
  for (const [i, { atUs, text }] of acts.entries()) {
    const x = pixelOf(axis, width, atUs);
    if (x < 0) continue;
    to.fillRect(x - 1, heights.band, 2, heights.foot - heights.band);
    const end = Math.min(head, pixelOf(axis, width, acts[i + 1]?.atUs ?? Infinity));
    if (x + 2 * GAP + to.measureText(text).width <= end) to.fillText(text, x + GAP, heights.band + 10);
  }
}

/** A step without a fault has no band that shows where its count begins. */
export function paintCountStart(to: PathPen, picture: Picture, ink: Palette): void {
  const { subject, level, axis, width, heights, sinceUs, playheadUs } = picture;
  if (level || subject.staged?.now.inputs.length !== 0 || sinceUs > playheadUs) return;
  const [x, text] = [Math.round(pixelOf(axis, width, sinceUs)), 'counted from here'];
  if (x < 0) return;
  to.font = `450 12px ${ink.sans}`;
  to.fillStyle = ink.ink2;
  to.fillRect(x, heights.band, 1, heights.bottom - heights.band);
  if (x + 2 * GAP + to.measureText(text).width <= pixelOf(axis, width, playheadUs))
    to.fillText(text, x + GAP, heights.band + 10);
}

/** The value of the band of the response time, right of its end. */
export function paintSlowest(to: PathPen, picture: Picture, ink: Palette): void {
  const { lanes, axis, width, heights, playheadUs } = picture;
  const lane = lanes.at(0)?.now;
  const [median, most] = [lane?.line, lane?.edge].map((points) => laneAt(points ?? [], playheadUs / 1e6));
  if (!lane || !median || !most) return;
  const { value, unit } = timeWords(most.value, lane.unit);
  const x = pixelOf(axis, width, Math.max(playheadUs, picture.subject.staged?.toldUs ?? 0)) + GAP;
  to.font = `450 12px ${ink.sans}`;
  const text = ['slowest now', 'slowest']
    .map((words) => `${words}: ${value} ${unit}`)
    .find((words) => x + to.measureText(words).width <= width);
  to.fillStyle = ink.ink2;
  if (text) to.fillText(text, x, laneBox(0, lanes.length, heights).foot - 3);
}

const ROW = 14;

/** While somebody steps: the newest changes of the nodes, each at its time and in a row of its own. */
export function paintMarks(to: PathPen, picture: Picture, ink: Palette): void {
  const { marks = [], axis, width, heights, playheadUs, now } = picture;
  if (heights === SLIM || now.some(({ down }) => down > 0)) return;
  const rows = Math.floor((heights.bottom - heights.axis - 2) / ROW);
  const seen = marks.filter(({ atUs, kind }) => kind !== 'note' && atUs >= axis.fromUs && atUs <= playheadUs);
  to.font = `450 12px ${ink.sans}`;
  to.fillStyle = ink.ink2;
  to.textAlign = 'right';
  // Each name stands left of its tick, and the later ticks are right of it.
  for (const [row, { atUs, node, text }] of seen.slice(-rows).entries()) {
    const [x, y] = [Math.round(pixelOf(axis, width, atUs)), heights.axis + (row + 1) * ROW];
    const words = `${node}: ${text}`;
    to.fillRect(x, heights.axis + 1, 1, y - heights.axis);
    if (to.measureText(words).width + GAP <= x) to.fillText(words, x - GAP / 2, y);
  }
  to.textAlign = 'left';
}

/** Requests that have waited for less time need no word. */
const LONG_US = 700_000;

/** Beside the newest columns: the words for the grey outlines and for the amber squares. */
export function paintKey(to: PathPen, picture: Picture, ink: Palette): void {
  const { axis, width, now, ahead, heights, endUs, beside } = picture;
  if (ahead.length > 0) return;
  const isWaiting = now.some(
    ({ atUs, undecided }) => undecided > 0 && atUs + axis.columnUs < endUs - LONG_US,
  );
  const x = Math.round(pixelOf(axis, width, picture.playheadUs)) + GAP + 4;
  to.font = `450 12px ${ink.sans}`;
  const fits = (text: string): boolean => x + 12 + to.measureText(text).width <= width;
  const waiting = isWaiting ? ['no answer yet', 'waiting'].find(fits) : undefined;
  if (waiting !== undefined) {
    const y = heights.axis - (heights === SLIM ? 5 : 11);
    to.strokeStyle = to.fillStyle = ink.ink3;
    to.lineWidth = 1;
    to.strokeRect(x + 0.5, y - 7.5, 6, 6);
    to.fillText(waiting, x + 12, y);
  }
  if (beside === '' || heights === SLIM || !fits(beside)) return;
  const y = heights.axis - (waiting === undefined ? 18 : 13 + ROW);
  to.fillStyle = ink.warn;
  to.fillRect(x, y - 8, 8, 8);
  to.fillText(beside, x + 12, y);
}
