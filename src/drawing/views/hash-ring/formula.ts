/** Draws how a scheme without a ring picks an owner, for the page and for still images. Pure. */
import type { RingPicture } from '../../../nodes/placement/view';
import { around, box, text, type Mark, type TextStyle } from '../../widgets/marks';
import { fitText } from '../../widgets/text';
import { previousIds } from './model';

export const FORMULA_SIZE = { width: 250, height: 180 };
const { width, height } = FORMULA_SIZE;
/** With more nodes the labels would overlap. */
const MAX_NODES = 11;
const HASH_ROWS = 5;
const LABEL: TextStyle = { size: 12, ink: 'ink', align: 'middle' };

const heading = (words: string): Mark => text(words, { x: width / 2, y: 8 }, { align: 'middle' });

/** The first hashes, each in the column of its remainder. */
function remainderMarks(picture: RingPicture): Mark[] {
  const [{ ids }, previous] = [picture, previousIds(picture)];
  const pitch = width / ids.length;
  const columns = ids.flatMap((id, remainder) => {
    const x = (remainder + 0.5) * pitch;
    const cells = Array.from({ length: HASH_ROWS }, (_, row) => {
      const [hash, at] = [row * ids.length + remainder, { x, y: 36 + 26 * row }];
      const hasMoved = previous.length > 0 && previous[hash % previous.length] !== id;
      return [
        box(around(at, pitch - 5, 22), 4, hasMoved ? { fill: 'bad2', stroke: 'bad' } : { fill: 'acc2' }),
        text(String(hash), at, LABEL),
      ];
    });
    return [
      ...cells.flat(),
      ...fitText(
        [id, id.replace(/^\D+(?=\d)/, '#'), id.replace(/^\D+/, '')],
        { x, y: 165 },
        pitch - 2,
        LABEL,
      ),
    ];
  });
  return [
    heading(previous.length > 0 ? 'Hashes by node; outlined ones moved' : 'Hashes by node'),
    ...columns,
  ];
}

function scoreMarks({ ids }: RingPicture, { key, values }: NonNullable<RingPicture['scores']>): Mark[] {
  const [highest, pitch] = [Math.max(...values), Math.min(30, (height - 22) / ids.length)];
  const bars = values.flatMap((score, i) => {
    const [y, isBold, length] = [
      22 + (i + 0.5) * pitch,
      score === highest,
      (140 * score) / Math.max(1, highest),
    ];
    const style: TextStyle = { size: 12, ink: 'ink', isBold };
    return [
      ...fitText([ids[i] ?? ''], { x: 0, y }, 60, style),
      box({ x: 62, y: y - 0.35 * pitch, width: length, height: 0.7 * pitch }, 3, {
        fill: 'acc',
        tint: isBold ? 1 : 0.25,
      }),
      text(score.toFixed(2), { x: 67 + length, y }, style),
    ];
  });
  return [heading(`Scores from hash(key-${key}, node)`), ...bars];
}

/** Empty for a scheme that has no such drawing. */
export function formulaMarks(picture: RingPicture): Mark[] {
  const { scheme, scores, ids } = picture;
  if (ids.length === 0 || ids.length > MAX_NODES) return [];
  if (scores) return scoreMarks(picture, scores);
  return scheme === 'modulo' ? remainderMarks(picture) : [];
}
