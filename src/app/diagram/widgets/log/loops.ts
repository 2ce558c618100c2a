/** Draws one log entry inside the outlines of the sets that it belongs to, as in a Venn diagram. */
import type { Size } from '../../../../ui/use-size';
import { box, type Ink, type Mark } from '../marks';
import { fitText, STRESS_INK } from '../text';
import { cellOf, type Entry, type Rows } from './cell';

const NOTE_HEIGHT = 24;
const MAX_SIZE = { height: 78, cell: 170 };
const INKS: Partial<Record<Entry['state'], Ink>> = { good: 'ok', harm: 'bad', waits: 'warn' };

export function drawLoops({ entries, loops = {}, note }: Rows['rows'][number], size: Size): Mark[] {
  const [entry] = entries;
  const noteHeight = size.height >= 3 * NOTE_HEIGHT ? NOTE_HEIGHT : 0;
  const height = Math.min(MAX_SIZE.height, size.height - noteHeight - 2);
  if (!entry || height < 22) return [];
  const middle = { x: size.width / 2, y: (size.height - noteHeight) / 2 };
  const cell = { width: Math.min(MAX_SIZE.cell, size.width * 0.3), height: Math.max(18, height * 0.56) };
  const reach = cell.width / 2 + height / 4;
  const textStyle = { size: size.width < 440 ? 13 : 18, isBold: true, align: 'middle' } as const;
  const drawn = [loops.left, loops.right].flatMap((loop, isRight) => {
    if (!loop) return [];
    const [ink, sideWidth] = [INKS[loop.state] ?? 'acc', middle.x - reach];
    const bounds = {
      x: isRight ? sideWidth : 1,
      y: middle.y - height / 2,
      width: middle.x + reach - 1,
      height,
    };
    const at = { x: isRight ? size.width - sideWidth / 2 - 2 : sideWidth / 2 + 2, y: middle.y };
    return [
      box(bounds, height / 2, { fill: ink, tint: 0.16, stroke: ink, thick: 2.5 }),
      ...fitText(loop.text.split('|'), at, sideWidth - 12, { ...textStyle, ink }),
    ];
  });
  const body = cellOf(entry, { ...cell, x: middle.x - cell.width / 2, y: middle.y - cell.height / 2 });
  const [words, ink] = [noteHeight > 0 ? (note?.words ?? []) : [], STRESS_INK[note?.stress ?? 'calm']];
  return [
    ...drawn,
    ...body.marks,
    ...fitText((entry.text ?? '').split('|'), middle, cell.width - 6, { ...textStyle, ink: body.ink }),
    ...fitText(words, { x: middle.x, y: size.height - 11 }, size.width, { ...textStyle, size: 15, ink }),
  ];
}
