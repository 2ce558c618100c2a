/** Draws many layouts on one SVG sheet, for visual review. */
import { curvePath } from '../../geometry';
import type { Card, Diagram, DiagramNode, LayoutSpace } from '../types';

export interface SheetEntry {
  title: string;
  nodes: readonly DiagramNode[];
  room: LayoutSpace;
  picture: Diagram;
}

const MARGIN = 24;
const HEADING = 40;

const text = (x: number, y: number, size: number, words: string, end = 'start'): string =>
  `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" font-size="${size}" text-anchor="${end}">${words}</text>`;

/** The numbers are placeholders, in the font sizes of the page. */
function drawCard(card: Card, isSource: boolean): string {
  const { x, y, width, height, level, id } = card;
  const box = `<rect x="${x.toFixed(1)}" y="${y.toFixed(1)}" width="${width.toFixed(1)}" height="${height}" rx="10" fill="#fff" stroke="${isSource ? '#0b6aa8' : '#b9b3a4'}"/>`;
  const [middle, right] = [x + width / 2, x + width - 14];
  if (level === 'tile')
    return `${box}${text(middle, y + 20, 15, id, 'middle')}${text(middle, y + 46, 24, isSource ? '37 1' : '96', 'middle')}${text(middle, y + 64, 12, 'ms', 'middle')}`;
  if (height < 60) {
    const begin = x + (level === 'grid' ? 10 : 34);
    const number =
      isSource || level === 'grid'
        ? text(right, y + height / 2 + 8, 24, isSource ? '377 16' : '104', 'end')
        : `${text(right - 20, y + height / 2 + 8, 24, '104', 'end')}${text(right, y + height / 2 + 8, 12, 'ms', 'end')}`;
    return `${box}${text(begin, y + height / 2 + 5, 15, id)}${number}`;
  }
  const status =
    width >= 176
      ? text(right, y + 26, 12, level === 'team' ? `×${card.nodes.length}` : '51 % busy', 'end')
      : '';
  const size = isSource && height >= 120 ? 36 : 28;
  const number = text(x + 16, y + 44 + size / 2 + 4, size, isSource ? '377   16' : '104');
  const meter = `<rect x="${(right - 106).toFixed(1)}" y="${(y + 58).toFixed(1)}" width="106" height="9" fill="none" stroke="#0b6aa8"/>`;
  return `${box}${text(x + 36, y + 27, 15, id)}${status}${number}${level === 'full' && !isSource ? meter : ''}`;
}

function drawDiagram({ title, nodes, room, picture }: SheetEntry): string {
  const sources = new Set(nodes.filter(({ isSource }) => isSource).map(({ id }) => id));
  const height = Math.max(room.height, picture.height);
  const parts = [
    `<rect width="${room.width}" height="${height.toFixed(1)}" fill="#f5f3ee"/>`,
    ...picture.frames.map(({ shape, x, y, width, height: high }) =>
      shape === 'ring'
        ? `<ellipse cx="${(x + width / 2).toFixed(1)}" cy="${(y + high / 2).toFixed(1)}" rx="${(width / 2).toFixed(1)}" ry="${(high / 2).toFixed(1)}" fill="none" stroke="#cfc9ba"/>`
        : `<rect x="${x.toFixed(1)}" y="${y.toFixed(1)}" width="${width.toFixed(1)}" height="${high.toFixed(1)}" rx="14" fill="#e9e5da" stroke="#b9b3a4"/>`,
    ),
    ...picture.lines
      .flatMap(({ curves }) => curves)
      .map((curve) => `<path d="${curvePath(curve)}" fill="none" stroke="#8a8272" stroke-width="2"/>`),
    ...picture.cards.map((card) =>
      drawCard(
        card,
        card.nodes.every((id) => sources.has(id)),
      ),
    ),
  ];
  const says = `${title}${picture.pans ? ' PANS' : ''}`;
  return `${text(0, -12, 20, says)}${parts.join('')}`;
}

/** @param columns the number of layouts in a row */
export function drawSheet(entries: readonly SheetEntry[], columns: number): string {
  const pitch = Math.max(...entries.map(({ room }) => room.width)) + 2 * MARGIN;
  const heightOf = ({ room, picture }: SheetEntry): number => Math.max(room.height, picture.height);
  const groups: string[] = [];
  let y = 0;
  for (let first = 0; first < entries.length; first += columns) {
    const row = entries.slice(first, first + columns);
    for (const [i, one] of row.entries())
      groups.push(`<g transform="translate(${i * pitch + MARGIN},${y + HEADING})">${drawDiagram(one)}</g>`);
    y += Math.max(...row.map(heightOf)) + HEADING + MARGIN;
  }
  const width = pitch * Math.min(columns, entries.length);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${y.toFixed(0)}" width="${width}" height="${y.toFixed(0)}" font-family="Inter,Arial,sans-serif" font-weight="600" fill="#1b2230"><rect width="100%" height="100%" fill="#fff"/>${groups.join('')}</svg>`;
}
