/** Draws the events that happen on a single node (*points*) in the sequence diagram, and their labels. */
import { POINT_KIND, type SpaceTimeData } from '../../../protocol/space-time';
import type { Tone } from '../../../protocol/messages';
import type { Pen } from '../../../drawing/pens/pen';
import { GUTTER_PX, HEADER_PX, visibleRange, timeToY, type Viewport } from './geometry';
import type { SpaceTimeScene } from './scene';
import { indexMessageTimes, flightsIn, localRuns, pointAt, pointsIn, toneAt } from './rows';

const COLOURS = {
  calm: 'ink2',
  good: 'good',
  warn: 'warn',
  bad: 'bad',
  muted: 'ink3',
  chosen: 'you',
} as const;

function toneColour(tone: Tone, palette: SpaceTimeScene['palette']): string {
  return palette[COLOURS[tone]];
}

/** Draws the events of nodes: marks on lifelines, with words beside them. */
export function drawPoints(pen: Pen, viewport: Viewport, scene: SpaceTimeScene, data: SpaceTimeData): void {
  const { fromUs, toUs } = visibleRange(viewport);
  const [first, last] = pointsIn(data, fromUs, Math.min(toUs, scene.nowUs));
  drawLocalEvents(pen, viewport, scene, data, [first, last]);
  const labels: { row: number; x: number; y: number }[] = [];
  for (let row = first; row < last; row++) {
    const kind = pointAt(data, row, 'kind');
    if (kind === POINT_KIND.local) continue;
    const x = viewport.xs[pointAt(data, row, 'node')] ?? NaN;
    const y = timeToY(viewport, pointAt(data, row, 'atUs'));
    if (Number.isNaN(x)) {
      if (kind === POINT_KIND.input || kind === POINT_KIND.broken) labels.push({ row, x: GUTTER_PX - 4, y });
      continue;
    }
    labels.push({ row, x, y });
    const isInChain = scene.lit?.events.has(pointAt(data, row, 'event')) === true;
    pen.globalAlpha = scene.lit && !isInChain ? 0.35 : 1;
    pen.fillStyle = isInChain ? scene.palette.you : toneColour(toneAt(data, row), scene.palette);
    drawMarker(pen, kind, x, y);
    pen.globalAlpha = 1;
  }
  drawLabels(pen, viewport, scene, data, labels);
}

/** Draws a mark with the shape that the log uses. */
function drawMarker(pen: Pen, kind: number, x: number, y: number): void {
  if (kind === POINT_KIND.life || kind === POINT_KIND.log) {
    const size = kind === POINT_KIND.life ? 5 : 3;
    pen.fillRect(x - size, y - size, 2 * size, 2 * size);
    return;
  }
  pen.beginPath();
  pen.moveTo(x, y - 6);
  pen.lineTo(x + 6, kind === POINT_KIND.broken ? y + 5 : y);
  if (kind !== POINT_KIND.broken) pen.lineTo(x, y + 6);
  pen.lineTo(x - 6, kind === POINT_KIND.broken ? y + 5 : y);
  pen.closePath();
  pen.fill();
}

/** Draws timers, ends of work and call events as small ticks. A sequence of them may be drawn as one mark. */
function drawLocalEvents(
  pen: Pen,
  viewport: Viewport,
  scene: SpaceTimeScene,
  data: SpaceTimeData,
  [first, last]: [number, number],
): void {
  const { palette, filter, lit } = scene;
  if (filter.collapsed) {
    const { fromUs, toUs } = visibleRange(viewport);
    const flightRows = flightsIn(data, fromUs, toUs, scene.longestUs);
    const runs = localRuns(data, first, last, indexMessageTimes(data, ...flightRows, scene.nodes.length));
    for (const run of runs) {
      const x = viewport.xs[run.node] ?? NaN;
      if (Number.isNaN(x) || run.count < 2) continue;
      const [a, b] = [timeToY(viewport, run.fromUs), timeToY(viewport, run.toUs)];
      pen.fillStyle = palette.ink3;
      pen.fillRect(x - 3, a - 1, 6, Math.max(2, b - a + 2));
    }
    return;
  }
  const lastDrawnY = new Map<number, number>();
  for (let row = first; row < last; row++) {
    if (pointAt(data, row, 'kind') !== POINT_KIND.local) continue;
    const node = pointAt(data, row, 'node');
    const x = viewport.xs[node] ?? NaN;
    const y = timeToY(viewport, pointAt(data, row, 'atUs'));
    const bad = toneAt(data, row) === 'bad';
    const isLit = lit?.events.has(pointAt(data, row, 'event')) === true;
    if (Number.isNaN(x) || (!bad && !isLit && y - (lastDrawnY.get(node) ?? -99) < 2)) continue;
    lastDrawnY.set(node, y);
    pen.fillStyle = isLit ? palette.you : bad ? palette.bad : palette.ink3;
    const halfWidth = bad || isLit ? 6 : 3.5;
    pen.fillRect(x - halfWidth, y - 1, 2 * halfWidth, 2);
  }
}

const LABEL_PX = 15;
const LABEL_MIN_PX = 150;
/** The priority of labels. If two labels overlap, the one with the higher number is shown. */
const LABEL_PRIORITY: Readonly<Record<number, number>> = {
  [POINT_KIND.broken]: 5,
  [POINT_KIND.mode]: 4,
  [POINT_KIND.life]: 3,
  [POINT_KIND.log]: 2,
  [POINT_KIND.input]: 1,
};

function drawLabels(
  pen: Pen,
  viewport: Viewport,
  scene: SpaceTimeScene,
  data: SpaceTimeData,
  labels: { row: number; x: number; y: number }[],
): void {
  const { palette, nodes } = scene;
  const drawnPatterns = new Set<string>();
  const placedLabels: { x: number; y: number; width: number }[] = [];
  const priorityOf = (row: number): number => LABEL_PRIORITY[pointAt(data, row, 'kind')] ?? 0;
  labels.sort((a, b) => priorityOf(b.row) - priorityOf(a.row) || a.y - b.y);
  pen.font = `550 12px ${palette.sans}`;
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  for (const { row, x, y } of labels.slice(0, 400)) {
    const node = nodes[pointAt(data, row, 'node')]?.id ?? '';
    const label = shortLabel(data.texts[pointAt(data, row, 'text')] ?? '', node);
    // Labels that differ only in their numbers are shown once.
    const pattern = `${node} ${label.replace(/\d+/g, '')}`;
    if (pointAt(data, row, 'kind') === POINT_KIND.log && drawnPatterns.has(pattern)) continue;
    const text = truncateToWidth(pen, label, Math.max(LABEL_MIN_PX, viewport.laneWidth * 1.5));
    const width = pen.measureText(text).width + 8;
    const left = Math.max(GUTTER_PX, Math.min(x + 9, viewport.width - width - 4));
    const overlaps = placedLabels.some(
      (one) => Math.abs(one.y - y) < LABEL_PX && left < one.x + one.width && one.x < left + width,
    );
    if (overlaps || y < HEADER_PX) continue;
    placedLabels.push({ x: left, y, width });
    drawnPatterns.add(pattern);
    const isInChain = scene.lit?.events.has(pointAt(data, row, 'event')) === true;
    pen.globalAlpha = 0.86;
    pen.fillStyle = palette.ground;
    pen.fillRect(left, y - 8, width, 16);
    pen.globalAlpha = scene.lit && !isInChain ? 0.5 : 1;
    pen.fillStyle = isInChain ? palette.you : toneColour(toneAt(data, row), palette);
    pen.fillText(text, left + 4, y);
    pen.globalAlpha = 1;
  }
}

/** The text beside a lifeline, without the name of the node and without reasons. */
export function shortLabel(text: string, node: string): string {
  const bare = text.replace(/ \([^()]*\)$/, '').replace(/^you: /, '');
  for (const start of [`${node} on `, `${node}: `, `${node} `]) {
    if (node !== '' && bare.startsWith(start)) return bare.slice(start.length);
  }
  return bare;
}

/** A name, shortened to the available width. */
export function truncateToWidth(pen: Pen, text: string, width: number): string {
  if (pen.measureText(text).width <= width) return text;
  let short = text;
  while (short.length > 1 && pen.measureText(`${short}…`).width > width) short = short.slice(0, -1);
  return `${short}…`;
}
