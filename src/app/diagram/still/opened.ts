/**
 * Draws an expanded card for a static image. A narrow header omits its metric or its setting, so these are added in
 * small lines below it. Pure.
 */
import { widthOf } from '../../../ui/text-width';
import { drawDetail, headY, type CardAsk } from '../widgets/card';
import { text, type Mark, type Type } from '../widgets/marks';
import { broken, labelledValueWords, STRESS } from '../widgets/type';
import { boundsOf, costOf, flattened } from './part';

const PAD = 14;
const LINE = 16;
/** From this width on a card may have its header at the left, and gets no extra lines. */
const NARROW = 420;

const wordsIn = (marks: readonly Mark[]): string =>
  flattened(marks)
    .flatMap((mark) => (mark.is === 'text' ? mark.text : []))
    .join(' ');

/** The header texts that were not drawn. */
function missingIn(marks: readonly Mark[], { details, summary }: CardAsk): [string, Type][] {
  const { said, setting = '' } = details.cards[summary.id] ?? {};
  const drawn = wordsIn(marks.filter(({ is }) => is === 'text'));
  const all: [string, Type][] = [
    [said ? labelledValueWords(said) : '', { ink: STRESS[said?.stress ?? 'calm'], isBold: true }],
    [setting, {}],
  ];
  return all.filter(([words]) => !drawn.includes(words));
}

function withWholeHead(usual: Mark[], ask: CardAsk): Mark[] {
  const { width, height, summary } = ask;
  const y = headY(ask);
  const missing = summary.life === 'down' || width >= NARROW ? [] : missingIn(usual, ask);
  const [first] = missing;
  if (!first) return usual;
  const isHead = (mark: Mark): boolean => mark.is !== 'group' && boundsOf([mark]).y < y;
  const withLines = (some: typeof missing): Mark[] => {
    const lines = some.flatMap(([words, type]) =>
      broken(words, width - 2 * PAD, type).map((one) => ({ one, type })),
    );
    const lower = { ...ask, height: height - lines.length * LINE };
    const marks = drawDetail(lower);
    // Do not add the setting if that would change any text in a widget.
    const isLoss = some.some(([, type]) => !type.isBold) && wordsIn(marks) !== wordsIn(usual);
    if (isLoss || headY(lower) !== y || missingIn(marks, ask).length !== missing.length) return usual;
    return [
      ...marks.filter(isHead),
      ...lines.map(({ one, type }, i) => text(one, { x: PAD, y: y + 21 + i * LINE }, type)),
      ...flattened(
        marks.filter((mark) => !isHead(mark)),
        { x: 0, y: lines.length * LINE },
      ),
    ];
  };
  const head = boundsOf(usual.filter(isHead));
  const fitsBeside = head.x + head.width + 8 + widthOf(...first) <= width - PAD;
  const beside = fitsBeside
    ? [...usual, text(first[0], { x: width - PAD, y: y + 1 }, { ...first[1], align: 'end' })]
    : usual;
  // Add lines only if they show more than they take from the widgets.
  return [beside, withLines([first]), withLines(missing)].reduce((best, marks) =>
    costOf({ marks }, 0) < costOf({ marks: best }, 0) - 2 ? marks : best,
  );
}

/** @returns the card's marks, and in `lacks` the number of widgets that did not fit */
export function drawOpened(ask: CardAsk): { marks: Mark[]; lacks: number } {
  const usual = drawDetail(ask);
  const { widgets = [] } = ask.details.cards[ask.summary.id] ?? {};
  const keys = usual.map((mark) => mark.is === 'group' && mark.key);
  const lacks = widgets.filter(({ is }, i) => !keys.includes(`${is} ${i}`)).length;
  return { marks: withWholeHead(usual, ask), lacks };
}
