/** Draws how a bounded buffer keeps to its limit: above its opening, or below its floor where the oldest item leaves. */
import type { Box, Point } from '../../geometry';
import { cross, diamond, itemMarks } from '../icons';
import { around, box, disc, group, line, outline, type Ink, type Mark, type PathSegment } from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

type FlowControl = NonNullable<WidgetData<'vessel'>['flowControl']>;

export const FLOW_CONTROL_HEIGHT = 48;
const ITEM_PITCH = 18;

function creditMark(at: Point, radius: number): Mark {
  return disc(at, radius, { stroke: 'ok', fill: 'ok', tint: 0.15 });
}

/** A path that ends horizontally in an arrowhead. @param direction 1 for right, −1 for left */
function arrow(path: readonly PathSegment[], { x, y }: Point, direction: number, ink: Ink): Mark[] {
  const base = x - 8 * direction;
  const head: PathSegment[] = [
    [x, y],
    [base, y - 5],
    [base, y + 5],
  ];
  return [line([...path, [base, y]], { stroke: ink, thick: 2 }), outline(head, { fill: ink })];
}

/** The way out of the buffer, and at its end the item that was dropped last. */
function dropMarks({ lastDropped }: FlowControl, path: readonly PathSegment[], end: Point, ink: Ink): Mark[] {
  const at = { x: end.x - 36, y: end.y };
  return [
    ...arrow(path, { ...at, x: at.x - 21 }, 1, ink),
    lastDropped === undefined
      ? box(around(at, 36, 21), 11, { stroke: ink, dash: [3, 3] })
      : group('dropped', at, itemMarks({ text: lastDropped, look: 'wrong' }, 23, 41)),
    ...cross({ ...at, x: end.x - 8 }, 5, ink),
  ];
}

/** A barrier across the opening. While it is closed, the waiting items lie on it. */
function barrierMarks(waiting: number, { x, y, width }: Box, ink: Ink): Mark[] {
  const shown = Math.min(waiting, Math.floor(width / ITEM_PITCH));
  const [hinge, tipY] = [{ x, y: y - 3 }, waiting > 0 ? y - 3 : y - 24];
  return [
    line(
      [
        [hinge.x, hinge.y],
        [x + width, tipY],
      ],
      { stroke: ink, thick: 4 },
    ),
    disc(hinge, 4, { fill: ink }),
    ...Array.from({ length: shown }, (_, i) =>
      disc({ x: x + width / 2 + (i + 0.5 - shown / 2) * ITEM_PITCH, y: y - 15 }, 8, { fill: 'acc' }),
    ),
  ];
}

function ruleMarks(data: FlowControl, limit: number, body: Box, width: number, ink: Ink): Mark[] {
  const [y, floor, middle] = [body.y - 15, body.y + body.height, width / 2];
  switch (data.rule) {
    case 'block':
      return barrierMarks(data.count, body, ink);
    case 'credits': {
      const shown = Math.min(limit, Math.floor((width - 30) / 8));
      const pitch = Math.min(14, (width - 30) / shown);
      return [
        ...arrow([[20, y]], { x: 0, y }, -1, ink),
        ...Array.from({ length: shown }, (_, i) => {
          const at = { x: 29 + i * pitch, y };
          return i * limit < data.count * shown
            ? creditMark(at, 5)
            : disc(at, 5, { stroke: ink, thick: 1, dash: [2, 2] });
        }),
      ];
    }
    case 'shed': {
      const turn: PathSegment = [middle + 12, y - 7, middle + 12, y + 7, middle, y + 7];
      return [
        ...arrow([[0, y - 7], [middle, y - 7], turn], { x: 0, y: y + 7 }, -1, ink),
        ...(data.isActive ? diamond({ x: middle + 24, y }, true, 9) : []),
      ];
    }
    case 'dropNewest':
      return dropMarks(data, [[0, y]], { x: width, y }, ink);
    case 'dropOldest': {
      const [x, below] = [Math.min(body.x + 22, width - 78), floor + 17];
      return dropMarks(
        data,
        [
          [x, floor - 4],
          [x, below, x, below, x + 12, below],
        ],
        { x: width, y: below },
        ink,
      );
    }
  }
}

export function flowControlMarks(data: FlowControl, limit: number, body: Box, width: number): Mark[] {
  const { rule, isActive, words } = data;
  const alarm = rule === 'dropNewest' || rule === 'dropOldest' ? 'bad' : 'warn';
  const y = rule === 'dropOldest' ? body.y + body.height + 40 : body.y - 38;
  return [
    ...ruleMarks(data, limit, body, width, isActive ? alarm : 'ink3'),
    ...fitText(words, { x: width / 2, y }, width, {
      align: 'middle',
      ink: isActive ? alarm : 'ink2',
      isBold: isActive,
    }),
  ];
}
