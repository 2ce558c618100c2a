/** Places the labels of faults in one line above the plot, where they can cover neither a curve nor each other. */
import type { Fault } from './chart';
import type { Labels } from './labels';

/** A fault's label, and the position of its vertical line. */
export type MarkedFault = Pick<Fault, 'words' | 'brief'> & { x: number };

interface PlacedText {
  text: string;
  x: number;
}

/** The room for the labels, from left to right. */
type Extent = readonly [left: number, right: number];

/** Between the line of a fault and its label, and between two labels. */
const GAP = { line: 4, labels: 12 };

/**
 * The fullest texts that fit in one list. The oldest faults are shortened first. If that is not enough, the oldest are
 * only counted.
 */
function textsThatFit(faults: readonly MarkedFault[], width: number, labels: Labels): PlacedText[] {
  const fits = (texts: readonly PlacedText[]): boolean =>
    labels.widthOf(texts.map(({ text }) => text).join(', ')) <= width;
  const countOf = (omitted: number): PlacedText[] =>
    omitted > 0 ? [{ text: `+${omitted}`, x: faults[omitted - 1]?.x ?? 0 }] : [];
  const textsOf = (omitted: number, shortened: number): PlacedText[] => [
    ...countOf(omitted),
    ...faults
      .slice(omitted)
      .map(({ words, brief = words, x }, i) => ({ text: i < shortened ? brief : words, x })),
  ];
  let omitted = Math.max(0, faults.length - 1);
  while (omitted > 0 && fits(textsOf(omitted - 1, Infinity))) omitted--;
  for (let shortened = 0; shortened <= faults.length - omitted; shortened++)
    if (fits(textsOf(omitted, shortened))) return textsOf(omitted, shortened);
  const list = textsOf(omitted, Infinity)
    .map(({ text }) => text)
    .join(', ');
  return [{ text: labels.shortened(list, width), x: 0 }];
}

/** Moves labels to the left until they are apart. Null if one would leave its line, or the room. */
function placeApart(
  texts: readonly PlacedText[],
  [left, right]: Extent,
  labels: Labels,
): PlacedText[] | null {
  const placed: PlacedText[] = [];
  let end = right;
  for (const { text, x: lineX } of texts.toReversed()) {
    const width = labels.widthOf(text);
    const x = Math.min(Math.max(left, lineX + GAP.line), end - width);
    if (x < left || x + width < lineX - GAP.line) return null;
    placed.unshift({ text, x });
    end = x - GAP.labels;
  }
  return placed;
}

/**
 * Each label begins at its fault's line, or moves left along it to make room for the next. Where that is not enough,
 * labels that would collide form a list, in the order of their lines.
 * @param faults in order of time
 */
export function placeFaultLabels(
  faults: readonly MarkedFault[],
  [left, right]: Extent,
  labels: Labels,
): PlacedText[] {
  const texts = textsThatFit(faults, right - left, labels);
  const apart = placeApart(texts, [left, right], labels);
  if (apart) return apart;
  const placed: PlacedText[] = [];
  const within = ({ text, x }: PlacedText): PlacedText => ({
    text,
    x: Math.max(left, Math.min(x, right - labels.widthOf(text))),
  });
  for (const { text, x } of texts) {
    let next = within({ text, x: x + GAP.line });
    let last = placed.at(-1);
    while (last && last.x + labels.widthOf(last.text) + GAP.labels > next.x) {
      next = within({ text: `${last.text}, ${next.text}`, x: last.x });
      placed.pop();
      last = placed.at(-1);
    }
    placed.push(next);
  }
  return placed;
}
