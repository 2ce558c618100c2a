/** A level's part of a funnel. All levels share one scale, so the cards of a chain make one shape. */
import { formatNumber } from '../../format';
import type { Named, Place } from '../drawers';
import { outline, text, type Mark, type Type } from '../marks';
import { saidMarks, saidWidth, widthOf } from '../type';
import { gridMarks } from './grid';

type Slots = Named<'slots'>;
type Funnel = NonNullable<Slots['funnel']>;

/** The widths of the funnel with its number, in a wide and in a narrow card, and of what the level answers. */
export const FUNNEL = { wide: 210, narrow: 120, said: 160 };
const NUMBER: Type = { size: 15, ink: 'ink', isBold: true, align: 'end' };
const NUMBER_ROOM = 54;
const SLOT = 112;

export function funnelMarks({ slots, more }: Slots, { reach, passed, said }: Funnel, place: Place<Slots>): Mark[] {
  const { width, height, alike } = place;
  const isEnd = slots.length === 0 && passed === reach && width < 2 * FUNNEL.wide + FUNNEL.said;
  const isWide = width >= (isEnd ? FUNNEL.wide + FUNNEL.narrow : 1.6 * FUNNEL.wide);
  const room = isWide ? FUNNEL.wide : FUNNEL.narrow;
  const most = Math.max(1, ...alike.map(({ funnel }) => funnel?.reach ?? 0));
  const [middle, widest] = [(room + NUMBER_ROOM) / 2, (room - NUMBER_ROOM) / 2 - 4];
  const [top, bottom] = [reach, passed].map((rate) => Math.max(0.5, (widest * rate) / most));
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
  const rate = `${formatNumber(Math.round(reach))}/s`;
  const number = widthOf(rate, NUMBER) <= NUMBER_ROOM ? [text(rate, { x: NUMBER_ROOM - 4, y: half }, NUMBER)] : [];
  const left = room + 8;
  const hasSaid = said !== undefined && saidWidth(said, 20) <= width - left - (slots.length > 0 ? 2 * SLOT : 0);
  const end = hasSaid ? width - Math.max(FUNNEL.said, saidWidth(said, 20) + 8) : width;
  return [
    shape,
    ...number,
    ...gridMarks(slots, more, { x: left, y: 0, width: end - left, height }, SLOT),
    ...(hasSaid ? saidMarks(said, { x: width, y: half }, 20, 'end') : []),
  ];
}
