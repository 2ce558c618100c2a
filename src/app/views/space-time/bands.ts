/** Draws faults as shaded bands in the sequence diagram: over one lifeline, between two, or across all. */
import type { Clip } from '../../../protocol/messages';
import type { Pen } from '../../../ui/pen';
import { GUTTER_PX, HEAD_PX, sight, timeToY, type Lens } from './geometry';
import type { Picture } from './picture';

/** The horizontal range of the band for a clip (an input and its duration); null when its nodes are hidden. */
export function bandOf(
  lens: Lens,
  { input }: Clip,
  nodes: readonly { id: string }[],
): [number, number] | null {
  const xOf = (id: string): number => lens.xs[nodes.findIndex((node) => node.id === id)] ?? NaN;
  const own = xOf(input.target);
  if (!Number.isNaN(own)) return [own - lens.lane * 0.42, own + lens.lane * 0.42];
  if (nodes.some(({ id }) => id === input.target)) return null;
  const [from = '', to = ''] = input.target.split(/<?->/);
  const [a, b] = [xOf(from), xOf(to)];
  if (to !== '') return Number.isNaN(a) || Number.isNaN(b) ? null : [Math.min(a, b), Math.max(a, b)];
  return [GUTTER_PX, lens.width];
}

export function drawBands(pen: Pen, lens: Lens, { clips, nodes, palette, nowUs }: Picture): void {
  const { fromUs, toUs } = sight(lens);
  for (const clip of clips) {
    const { input, endsAtUs, words } = clip;
    // A change of a setting is not a fault, and an instantaneous input has no band.
    if (input.action === 'set' || endsAtUs === input.atUs || input.atUs > Math.min(toUs, nowUs)) continue;
    const endUs = Math.min(endsAtUs ?? nowUs, nowUs);
    const sides = bandOf(lens, clip, nodes);
    if (endUs < fromUs || sides === null) continue;
    const [left, right] = sides;
    const top = Math.max(HEAD_PX - 4, timeToY(lens, input.atUs));
    const bottom = Math.min(lens.height, timeToY(lens, endUs));
    pen.fillStyle = palette.you2;
    pen.fillRect(left, top, right - left, bottom - top);
    pen.fillStyle = palette.you;
    pen.fillRect(left, top, right - left, 1.5);
    if (endsAtUs !== null && endsAtUs <= nowUs) pen.fillRect(left, bottom - 1, right - left, 1);
    if (input.target.includes('|') || input.target.includes('->'))
      name(pen, words, left + 6, top + 11, palette);
  }
}

function name(pen: Pen, words: string, x: number, y: number, palette: Picture['palette']): void {
  pen.font = `550 12px ${palette.sans}`;
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  pen.fillStyle = palette.you;
  pen.fillText(words, x, y);
}
