/** A level's part of a funnel. All levels share one scale, so the cards of a chain make one shape. */
import { formatNumber } from '../../format';
import type { Named, Place } from '../drawers';
import { outline, type Mark, type Type } from '../marks';
import { fitted, saidMarks, saidWidth } from '../type';
import { gridMarks } from './grid';

type Slots = Named<'slots'>;
type Funnel = NonNullable<Slots['funnel']>;

/** The widths of the number, of the funnel with it, and of what the level answers. */
const WIDTHS = { wide: { number: 118, funnel: 290 }, narrow: { number: 54, funnel: 130 }, said: 128 };
const NUMBER: Type = { size: 15, ink: 'ink', isBold: true, align: 'end' };
const SLOT = 112;

export function funnelMarks(
  { slots, more }: Slots,
  { reach, passed, said }: Funnel,
  place: Place<Slots>,
): Mark[] {
  const { width, height, alike } = place;
  const { number: numberRoom, funnel: room } = width >= 640 ? WIDTHS.wide : WIDTHS.narrow;
  // The scale has room for what the last level can serve, so that a crowd is seen to swell the funnel.
  const most = Math.max(
    1,
    ...alike.flatMap(({ funnel }) => [
      funnel?.reach ?? 0,
      Math.min(funnel?.limit ?? 0, 3 * (alike[0]?.funnel?.reach ?? 0)),
    ]),
  );
  const [middle, widest] = [(room + numberRoom) / 2, (room - numberRoom) / 2 - 4];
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
    { fill: said?.stress === 'hurts' ? 'bad' : 'acc', tint: 0.55 },
  );
  const rate = formatNumber(Math.round(reach));
  const number = fitted(
    [`${rate} requests/s`, `${rate}/s`],
    { x: numberRoom - 4, y: half },
    numberRoom,
    NUMBER,
  );
  const left = room + 8;
  const hasSaid = said !== undefined && saidWidth(said, 20) <= width - left - 1.2 * SLOT;
  const end = hasSaid ? width - Math.max(WIDTHS.said, saidWidth(said, 20) + 8) : width;
  return [
    shape,
    ...number,
    ...gridMarks(slots, more, { x: left, y: 0, width: end - left, height }, SLOT),
    ...(hasSaid ? saidMarks(said, { x: width, y: half }, 20, 'end') : []),
  ];
}
