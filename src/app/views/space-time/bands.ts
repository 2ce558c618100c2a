/** Draws faults as shaded bands in the sequence diagram: over one lifeline, between two, or across all. */
import type { Clip } from '../../../protocol/messages';
import type { Pen } from '../../../drawing/pens/pen';
import { GUTTER_PX, HEADER_PX, visibleRange, timeToY, type Viewport } from './geometry';
import type { SpaceTimeScene } from './scene';

/** The horizontal range of the band for a clip (an input and its duration); null when its nodes are hidden. */
export function bandOf(
  viewport: Viewport,
  { input }: Clip,
  nodes: readonly { id: string }[],
): [number, number] | null {
  const xOf = (id: string): number => viewport.xs[nodes.findIndex((node) => node.id === id)] ?? NaN;
  const targetX = xOf(input.target);
  if (!Number.isNaN(targetX))
    return [targetX - viewport.laneWidth * 0.42, targetX + viewport.laneWidth * 0.42];
  if (nodes.some(({ id }) => id === input.target)) return null;
  const [from = '', to = ''] = input.target.split(/<?->/);
  const [a, b] = [xOf(from), xOf(to)];
  if (to !== '') return Number.isNaN(a) || Number.isNaN(b) ? null : [Math.min(a, b), Math.max(a, b)];
  return [GUTTER_PX, viewport.width];
}

export function drawBands(
  pen: Pen,
  viewport: Viewport,
  { clips, nodes, palette, nowUs }: SpaceTimeScene,
): void {
  const { fromUs, toUs } = visibleRange(viewport);
  for (const clip of clips) {
    const { input, endsAtUs, words } = clip;
    // A change of a setting is not a fault, and an instantaneous input has no band.
    if (input.action === 'set' || endsAtUs === input.atUs || input.atUs > Math.min(toUs, nowUs)) continue;
    const endUs = Math.min(endsAtUs ?? nowUs, nowUs);
    const xRange = bandOf(viewport, clip, nodes);
    if (endUs < fromUs || xRange === null) continue;
    const [left, right] = xRange;
    const top = Math.max(HEADER_PX - 4, timeToY(viewport, input.atUs));
    const bottom = Math.min(viewport.height, timeToY(viewport, endUs));
    pen.fillStyle = palette.faultBand;
    pen.fillRect(left, top, right - left, bottom - top);
    pen.fillStyle = palette.you;
    pen.fillRect(left, top, right - left, 1.5);
    if (endsAtUs !== null && endsAtUs <= nowUs) pen.fillRect(left, bottom - 1, right - left, 1);
    if (input.target.includes('|') || input.target.includes('->'))
      drawBandLabel(pen, words, left + 6, top + 11, palette);
  }
}

function drawBandLabel(
  pen: Pen,
  label: string,
  x: number,
  y: number,
  palette: SpaceTimeScene['palette'],
): void {
  pen.font = `550 12px ${palette.sans}`;
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  pen.fillStyle = palette.you;
  pen.fillText(label, x, y);
}
