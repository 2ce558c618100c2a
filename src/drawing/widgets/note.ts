/** Draws a widget's explanatory note, and the banner that names a defence. */
import type { Stress } from '../../protocol/messages';
import type { Point } from '../geometry';
import { box, type Mark, type Text, type TextStyle } from './marks';
import { MISSING_PAINT } from './missing';
import { fitText, paragraph, STRESS_INK } from './text';

interface Note {
  /** Alternative wordings, longest first. */
  words: readonly string[];
  /** The severity, which sets the colour. */
  stress?: Stress;
}

const BOLD = { size: 15, isBold: true } as const;

/** Draws the first wording of the note that fits into `maxLines` lines, from `at` downwards. */
export function noteMarks(
  note: Note | undefined,
  at: Point,
  maxWidth: number,
  maxLines = 1,
  textStyle: TextStyle = {},
): Text[] {
  const mergedStyle = { ...BOLD, ink: STRESS_INK[note?.stress ?? 'calm'], ...textStyle };
  return (
    note?.words
      .map((words) => paragraph(words, at, maxWidth, maxLines, mergedStyle))
      .find(({ length }) => length > 0) ?? []
  );
}

export const DEFENCE_HEIGHT = 36;

/** Draws a banner across the top that names a defence. It is dashed if the defence is off. */
export function defenceMarks(
  { says, isOff }: { says: readonly string[]; isOff: boolean },
  width: number,
): Mark[] {
  const bounds = { x: 1, y: 1, width: width - 2, height: 28 };
  return [
    box(bounds, 8, isOff ? MISSING_PAINT : { stroke: 'ink', thick: 2, fill: 'hover' }),
    ...fitText(says, { x: width / 2, y: 15 }, width - 12, {
      ...BOLD,
      ink: isOff ? 'ink2' : 'ink',
      align: 'middle',
    }),
  ];
}
