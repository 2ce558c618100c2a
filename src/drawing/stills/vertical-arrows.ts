/** Draws the vertical arrows between two cards of the phone layout, side by side, each labelled at its right. Pure. */
import type { Arrow } from '../../protocol/messages';
import { widthOf } from '../text/text-width';
import { arrowMarks } from '../widgets/arrows';
import { disc, text, type Ink, type Mark, type TextStyle } from '../widgets/marks';
import { inkOf } from '../widgets/icons';
import { wrapText } from '../widgets/text';
import type { Card } from '../layout/types';
import { polyline } from './part';

/** `from` and `to` are ids of cards. */
export interface ColumnArrow extends Arrow {
  isDown: boolean;
  /** Set when the sender is not adjacent: the x of the lane left of the cards along which the arrow comes. */
  laneX?: number;
}

const INSET = 16;
/** The distance of words from their arrow, and from the next one. */
const LABEL_GAP = { own: 13, next: 12 };
const LINE_HEIGHT = 14;
/** The spacing between the horizontal segments of arrows that come from a lane. */
const TURN_SPACING = 7;

const strokeOf = (arrow: Arrow): Ink => (arrow.look === 'dim' ? 'ink3' : inkOf(arrow));

/** The label, the note and a distant sender's name, each with its candidate texts, longest first. */
function wordingsOf(arrow: ColumnArrow): [string[], TextStyle][] {
  const { note = '', fate, from, laneX } = arrow;
  const noteInk = fate === 'lost' ? 'you' : inkOf(arrow) === 'bad' ? 'bad' : undefined;
  return [
    [arrow.text.split('|'), { size: 12, ink: strokeOf(arrow), isBold: true }],
    [note.split('|'), { size: 12, ink: noteInk, isBold: noteInk !== undefined }],
    [[laneX === undefined ? '' : `from ${from}`], { size: 12 }],
  ];
}

function linesOf(arrow: ColumnArrow, room: number): [string, TextStyle][] {
  return wordingsOf(arrow).flatMap(([wordings, textStyle]) => {
    const candidates = wordings.filter(Boolean).map((words) => wrapText(words, room, textStyle));
    const lines = candidates.find(
      (some) => some.length <= 2 && some.every((one) => widthOf(one, textStyle) <= room),
    );
    return (lines ?? []).map((one): [string, TextStyle] => [one, textStyle]);
  });
}

/** Each arrow gets the width that its text needs, plus an equal part of the rest. On overflow the widest shrink. */
function widthsOf(arrows: readonly ColumnArrow[], totalWidth: number): number[] {
  const neededWidths = arrows.map(
    (arrow) =>
      LABEL_GAP.own +
      LABEL_GAP.next +
      Math.max(...wordingsOf(arrow).map(([[one = ''], textStyle]) => widthOf(one, textStyle))),
  );
  const sumUpTo = (maxWidth: number): number =>
    neededWidths.reduce((sum, one) => sum + Math.min(one, maxWidth), 0);
  let maxWidth = totalWidth;
  while (sumUpTo(maxWidth) > totalWidth) maxWidth--;
  return neededWidths.map(
    (one) => Math.min(one, maxWidth) + (totalWidth - sumUpTo(maxWidth)) / neededWidths.length,
  );
}

/** The x of each arrow, and the width up to the next. Arrows that point at items in a card keep their positions. */
function positionsOf(
  arrows: readonly ColumnArrow[],
  left: number,
  width: number,
): { x: number; room: number }[] {
  const end = left + width + LABEL_GAP.next;
  const isPlaced = arrows.every(({ across, laneX }) => across !== undefined && laneX === undefined);
  const widths = widthsOf(arrows, end - left - INSET);
  const xs = arrows.map(({ across = 0 }, i) =>
    isPlaced ? left + across * width : widths.slice(0, i).reduce((sum, one) => sum + one, left + INSET),
  );
  return xs.map((x) => ({ x, room: Math.min(end, ...xs.filter((one) => one > x)) - x }));
}

/** The line from a distant sender's side to where the arrow turns towards its receiver. */
function tailMarks(arrow: ColumnArrow, x: number, y: number, cards: readonly Card[]): Mark[] {
  const { laneX, isDown, isHeavy } = arrow;
  const sender = cards.find(({ id }) => id === arrow.from);
  if (laneX === undefined || !sender) return [];
  const start = sender.y + (isDown ? sender.height - 18 : 18);
  const paint = { stroke: strokeOf(arrow), thick: isHeavy ? 4 : 2 };
  return [polyline([sender.x, start, laneX, start, laneX, y, x, y], paint)];
}

/** @returns the height that the gap needs, and a function that draws into it */
export function layOutVerticalArrows(all: readonly ColumnArrow[], left: number, width: number) {
  // Arrows from a lane come first, so that they cross no others.
  const fromLanes = all.filter(({ laneX }) => laneX !== undefined);
  const arrows = [...fromLanes, ...all.filter((arrow) => !fromLanes.includes(arrow))];
  const positions = positionsOf(arrows, left, width);
  const lines = arrows.map((arrow, i) =>
    linesOf(arrow, (positions[i]?.room ?? 0) - LABEL_GAP.own - LABEL_GAP.next + 1),
  );
  const [above = 0, below = 0] = [true, false].map(
    (is) => TURN_SPACING * fromLanes.filter(({ isDown }) => isDown === is).length,
  );
  const minHeight = Math.max(...arrows.map(({ order, fate }) => (order === undefined ? 38 : fate ? 58 : 46)));
  const height = Math.max(
    0,
    ...lines.map(({ length }) => Math.max(minHeight, length * LINE_HEIGHT + 14) + above + below),
  );
  const draw = (top: number, bottom: number, cards: readonly Card[]): Mark[] =>
    arrows.flatMap((arrow, i) => {
      const [{ x = 0 } = {}, ownLines = [], direction] = [positions[i], lines[i], arrow.isDown ? 1 : -1];
      const turns = fromLanes.slice(i).filter(({ isDown }) => isDown === arrow.isDown).length;
      const [from, to] = arrow.isDown
        ? [top + turns * TURN_SPACING, bottom]
        : [bottom - turns * TURN_SPACING, top];
      const [middle, badge] = [(top + above + bottom - below) / 2, { x, y: from + 13 * direction }];
      const number = { size: 12, isBold: true, ink: 'ground', align: 'middle' } as const;
      const marks = [
        ...tailMarks(arrow, x, from, cards),
        ...arrowMarks({ x, y: from }, { x, y: to }, { ...arrow, text: '', note: '', order: undefined }),
        ...(arrow.order === undefined
          ? []
          : [disc(badge, 9, { fill: 'ink' }), text(String(arrow.order), badge, number)]),
        ...ownLines.map(([words, textStyle], k) =>
          text(
            words,
            { x: x + LABEL_GAP.own, y: middle + LINE_HEIGHT * (k - (ownLines.length - 1) / 2) },
            textStyle,
          ),
        ),
      ];
      return marks;
    });
  return { height, draw };
}
