/**
 * Draws an expanded card for a static image. A narrow header omits its metric or its setting, so these are added in
 * small lines below it. Pure.
 */
import { widthOf } from '../text/text-width';
import { drawDetail, headY, type CardInput } from '../widgets/card';
import { flattenMarks, text, type Mark, type TextStyle } from '../widgets/marks';
import { wrapText, labelledValueText, STRESS_INK } from '../widgets/text';
import { boundsOf, drawingCost } from './part';

const PAD = 14;
const LINE_HEIGHT = 16;
/** From this width on a card may have its header at the left, and gets no extra lines. */
const NARROW_WIDTH = 420;

const textIn = (marks: readonly Mark[]): string =>
  flattenMarks(marks)
    .flatMap((mark) => (mark.is === 'text' ? mark.text : []))
    .join(' ');

/** The header texts that were not drawn. */
function missingHeaderTexts(marks: readonly Mark[], { details, summary }: CardInput): [string, TextStyle][] {
  const { said, setting = '' } = details.cards[summary.id] ?? {};
  const drawnText = textIn(marks.filter(({ is }) => is === 'text'));
  const all: [string, TextStyle][] = [
    [said ? labelledValueText(said) : '', { ink: STRESS_INK[said?.stress ?? 'calm'], isBold: true }],
    [setting, {}],
  ];
  return all.filter(([words]) => !drawnText.includes(words));
}

function withFullHeader(baseMarks: Mark[], card: CardInput): Mark[] {
  const { width, height, summary } = card;
  const y = headY(card);
  const missing = summary.life === 'down' || width >= NARROW_WIDTH ? [] : missingHeaderTexts(baseMarks, card);
  const [first] = missing;
  if (!first) return baseMarks;
  const isHead = (mark: Mark): boolean => mark.is !== 'group' && boundsOf([mark]).y < y;
  const withLines = (texts: typeof missing): Mark[] => {
    const lines = texts.flatMap(([words, textStyle]) =>
      wrapText(words, width - 2 * PAD, textStyle).map((one) => ({ one, type: textStyle })),
    );
    const shorterCard = { ...card, height: height - lines.length * LINE_HEIGHT };
    const marks = drawDetail(shorterCard);
    // Do not add the setting if that would change any text in a widget.
    const changesWidgets =
      texts.some(([, textStyle]) => !textStyle.isBold) && textIn(marks) !== textIn(baseMarks);
    if (
      changesWidgets ||
      headY(shorterCard) !== y ||
      missingHeaderTexts(marks, card).length !== missing.length
    )
      return baseMarks;
    return [
      ...marks.filter(isHead),
      ...lines.map(({ one, type: textStyle }, i) =>
        text(one, { x: PAD, y: y + 21 + i * LINE_HEIGHT }, textStyle),
      ),
      ...flattenMarks(
        marks.filter((mark) => !isHead(mark)),
        { x: 0, y: lines.length * LINE_HEIGHT },
      ),
    ];
  };
  const head = boundsOf(baseMarks.filter(isHead));
  const fitsBeside = head.x + head.width + 8 + widthOf(...first) <= width - PAD;
  const beside = fitsBeside
    ? [...baseMarks, text(first[0], { x: width - PAD, y: y + 1 }, { ...first[1], align: 'end' })]
    : baseMarks;
  // Add lines only if they show more than they take from the widgets.
  return [beside, withLines([first]), withLines(missing)].reduce((best, marks) =>
    drawingCost({ marks }, 0) < drawingCost({ marks: best }, 0) - 2 ? marks : best,
  );
}

/** @returns the card's marks, and in `lacks` the number of widgets that did not fit */
export function drawExpanded(card: CardInput): { marks: Mark[]; lacks: number } {
  const baseMarks = drawDetail(card);
  const { widgets = [] } = card.details.cards[card.summary.id] ?? {};
  const keys = baseMarks.map((mark) => mark.is === 'group' && mark.key);
  const lacks = widgets.filter(({ is }, i) => !keys.includes(`${is} ${i}`)).length;
  return { marks: withFullHeader(baseMarks, card), lacks };
}
