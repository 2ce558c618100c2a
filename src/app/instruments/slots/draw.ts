/** Slots: named things in their places. */
import { formatNumber } from '../../format';
import type { Drawer, Named, Place } from '../drawers';
import { box, type Mark } from '../marks';
import { fitted, saidWords, STRESS } from '../type';
import { funnelMarks } from './funnel';
import { gridMarks } from './grid';
import { shelfMarks } from './shelf';
import { slotWords } from './slot';

type Slots = Named<'slots'>;

const CAPTION = { height: 22, needs: 50, pad: 5 };

function draw(data: Slots, place: Place<Slots>): Mark[] {
  const { slots, more, caption, shelf, funnel } = data;
  const { width, height } = place;
  if (shelf) return shelfMarks(slots, shelf, place);
  if (funnel) return funnelMarks(data, funnel, place);
  if (!caption || height < CAPTION.needs) return gridMarks(slots, more, { x: 0, y: 0, width, height });
  const { words, stress = 'calm', frame } = caption;
  const type = {
    size: 15,
    isBold: true,
    ink: frame === 'off' && stress === 'calm' ? 'you' : STRESS[stress],
  } as const;
  const whole = { x: 0, y: CAPTION.height, width, height: height - CAPTION.height };
  const pad = frame ? CAPTION.pad : 0;
  const room = { x: pad, y: whole.y + pad, width: width - 2 * pad, height: whole.height - 2 * pad };
  const paint =
    frame === 'on' ? ({ stroke: 'ink', thick: 2 } as const) : ({ stroke: 'you', dash: [5, 4] } as const);
  return [
    ...fitted(words, { x: 0, y: 9 }, width, type),
    ...(frame ? [box(whole, 12, paint)] : []),
    ...gridMarks(slots, more, room, frame ? Infinity : undefined),
  ];
}

function say({ slots, more, caption, shelf, funnel }: Slots): string[] {
  const sentences = [
    caption?.words[0],
    funnel && `${formatNumber(Math.round(funnel.reach))} requests a second reach it`,
    funnel?.said && saidWords(funnel.said),
    shelf && `${formatNumber(slots.length)} of ${formatNumber(shelf.places)} places are taken`,
    shelf?.out.length && `Evicted last: ${shelf.out.map(({ title }) => title).join(', ')}`,
    more > 0 && `It holds ${formatNumber(more)} more than these`,
  ].filter(Boolean);
  return [sentences.length > 0 ? `${sentences.join('. ')}.` : 'It holds these.', ...slots.map(slotWords)];
}

export const drawer: Drawer<Slots> = {
  wants: () => ({ least: 190, grows: 1 }),
  draw,
  say,
};
