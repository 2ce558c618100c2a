/** Measures and lays out text without a browser. Text that does not fit is omitted entirely, never truncated. */
import type { LabelledValue, Stress } from '../../protocol/messages';
import type { Box, Point } from '../geometry';
import { afterNumber, formatNumber } from '../text/format';
import { USUAL_SIZE, widthOf } from '../text/text-width';
import { text, type Ink, type Text, type TextStyle } from './marks';

export function boxOf(mark: Text): Box {
  const [width, height] = [widthOf(mark.text, mark), mark.size ?? USUAL_SIZE];
  const left = { start: 0, middle: width / 2, end: width }[mark.align ?? 'start'];
  return { x: mark.x - left, y: mark.y - height / 2, width, height };
}

/** Draws the first of the alternative wordings that fits into `maxWidth` pixels, or nothing if none does. */
export function fitText(
  wordings: readonly string[],
  at: Point,
  maxWidth: number,
  textStyle: TextStyle = {},
): Text[] {
  const words = wordings.find((one) => widthOf(one, textStyle) <= maxWidth);
  return words ? [text(words, at, textStyle)] : [];
}

/** Wraps text into lines of at most `maxWidth` pixels. */
export function wrapText(words: string, maxWidth: number, textStyle: TextStyle = {}): string[] {
  const lines: string[] = [];
  for (const word of words.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`;
    if (lines.length > 0 && widthOf(longer, textStyle) <= maxWidth) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Draws wrapped text from `at` downwards, or nothing if it needs too many lines or a word is too wide. */
export function paragraph(
  words: string,
  at: Point,
  maxWidth: number,
  maxLines: number,
  textStyle: TextStyle = {},
): Text[] {
  const [lines, pitch] = [wrapText(words, maxWidth, textStyle), (textStyle.size ?? USUAL_SIZE) + 3];
  if (lines.length > maxLines || lines.some((one) => widthOf(one, textStyle) > maxWidth)) return [];
  return lines.map((one, i) => text(one, { x: at.x, y: at.y + i * pitch }, textStyle));
}

export const STRESS_INK: Readonly<Record<Stress, Ink>> = { calm: 'ink', warns: 'warn', hurts: 'bad' };

function partsOf({ value, says, stress = 'calm' }: LabelledValue, size: number) {
  const number = formatNumber(value);
  const numberStyle: TextStyle = { size, isBold: true, ink: STRESS_INK[stress] };
  const labelStyle: TextStyle =
    stress === 'calm'
      ? {}
      : { ink: STRESS_INK[stress], isBold: number === '', size: number === '' ? 15 : 13 };
  const labelOffset = number === '' ? 0 : widthOf(number, numberStyle) + 5;
  const words = afterNumber(number, says);
  return {
    number,
    words,
    numberStyle,
    labelStyle,
    labelOffset,
    width: labelOffset + widthOf(words, labelStyle),
  };
}

export function labelledValueWidth(labelled: LabelledValue, size: number): number {
  return partsOf(labelled, size).width;
}

/** Draws a large number and its label on one baseline. @param size the font size of the number */
export function labelledValueMarks(
  labelled: LabelledValue,
  at: Point,
  size: number,
  align: TextStyle['align'] = 'start',
): Text[] {
  const { number, words, numberStyle, labelStyle, labelOffset, width } = partsOf(labelled, size);
  const x = at.x - { start: 0, middle: width / 2, end: width }[align];
  const y = at.y + (number === '' ? 0 : (size - USUAL_SIZE) * 0.35);
  return [
    text(number, { x, y: at.y }, numberStyle),
    text(words, { x: x + labelOffset, y }, labelStyle),
  ].filter((mark) => mark.text !== '');
}

/** A labelled value as plain text. */
export function labelledValueText({ value, says }: LabelledValue): string {
  const number = formatNumber(value);
  return `${number} ${afterNumber(number, says)}`.trim();
}
