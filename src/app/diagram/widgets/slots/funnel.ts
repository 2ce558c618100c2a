/** A level's part of a funnel. All levels share one scale, so the cards of a chain make one shape. */
import { formatNumber } from '../../../../ui/format';
import type { Named, Place } from '../drawers';
import { box, outline, type Mark, type Type } from '../marks';
import { fitted } from '../type';
import { gridMarks } from './grid';

type Slots = Named<'slots'>;
type Funnel = NonNullable<Slots['funnel']>;

const NUMBER: Type = { size: 15, ink: 'ink', isBold: true, align: 'end' };
/** The head stands at the left of a wide card. So far left of the place's middle run the wires between the cards. */
const OFF_CENTRE = 61;

export const LOAD_HEIGHT = 28;
/** The limit stands at this part of the width, so that an overload has room beyond it. */
const LIMIT_AT = 0.6;

/** The same numbers as a bar with a mark at the limit. */
export function loadMarks({ reach, limit = reach }: Funnel, width: number): Mark[] {
  const [x, isOver] = [width * LIMIT_AT, reach > limit];
  const bar = { x: 2, y: 16, width: width - 4, height: 8 };
  const filled = Math.min(bar.width, (x * reach) / Math.max(1, limit));
  const [rate, most] = [reach, limit].map((one) => formatNumber(Math.round(one)));
  const type: Type = { ...NUMBER, align: 'start', ink: isOver ? 'bad' : 'ink' };
  return [
    box(bar, 4, { fill: 'hover' }),
    ...(filled >= 1 ? [box({ ...bar, width: filled }, 4, { fill: isOver ? 'bad' : 'acc' })] : []),
    box({ x, y: 0, width: 2, height: 27 }, 1, { fill: 'ink' }),
    ...fitted([`${rate} requests/s`, `${rate}/s`], { x: 2, y: 7 }, x - 8, type),
    ...fitted([`it can serve ${most}/s`, `${most}/s`], { x: x + 8, y: 7 }, width - x - 8),
  ];
}

export function funnelMarks(
  { slots }: Slots,
  { reach, passed, limit, isQuiet }: Funnel,
  place: Place<Slots>,
): Mark[] {
  const { width, height, alike } = place;
  const isWide = width >= 520;
  const numberRoom = isWide ? 122 : 54;
  const middle = isWide ? width / 2 - OFF_CENTRE : numberRoom + 38;
  const widest = Math.min(120, middle - numberRoom - 4);
  // The scale has room for what the last level can serve, so that a crowd is seen to swell the funnel.
  const most = Math.max(
    1,
    ...alike.flatMap(({ funnel }) => [
      funnel?.reach ?? 0,
      Math.min(funnel?.limit ?? 0, 3 * (alike[0]?.funnel?.reach ?? 0)),
    ]),
  );
  const [top = 0, bottom = 0] = [reach, passed].map((rate) => Math.max(0.5, (widest * rate) / most));
  // It reaches into the margins of the card.
  const [from, to, half] = [-4, height + 7, height / 2];
  const shape = outline(
    [
      [middle - top, from],
      [middle + top, from],
      [middle + top, half, middle + bottom, half, middle + bottom, to],
      [middle - bottom, to],
      [middle - bottom, half, middle - top, half, middle - top, from],
    ],
    limit !== undefined && reach > limit ? { fill: 'bad' } : { fill: 'acc', tint: 0.55 },
  );
  const rate = formatNumber(Math.round(reach));
  const at = { x: numberRoom - 4, y: half };
  const number = isQuiet ? [] : fitted([`${rate} requests/s`, `${rate}/s`], at, numberRoom, NUMBER);
  const left = middle + widest + 10;
  return [shape, ...number, ...gridMarks(slots, 0, { x: left, y: 0, width: width - left, height }, Infinity)];
}
