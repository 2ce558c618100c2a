/** Slots: named things in their places. */
import type { Box } from '../../canvas/geometry';
import { formatNumber } from '../../../../ui/format';
import type { Drawer, Named, Place } from '../drawers';
import { box, type Mark } from '../marks';
import { fitted, STRESS } from '../type';
import { envelopesMarks } from './envelopes';
import { funnelMarks } from './funnel';
import { columnMarks, gridMarks } from './grid';
import { listsMarks } from './lists';
import { shelfMarks } from './shelf';
import { slotWords } from './slot';

type Slots = Named<'slots'>;

const CAPTION = { height: 22, needs: 50, pad: 10 };

function draw(data: Slots, place: Place<Slots>): Mark[] {
  const { slots, more, caption, shelf, funnel, lists } = data;
  const { width, height } = place;
  if (shelf) return shelfMarks(data, shelf, place);
  if (data.columns !== undefined) return columnMarks(slots, data.columns, place);
  if (data.envelopes) return envelopesMarks(slots, data.envelopes, place);
  if (funnel) return funnelMarks(data, funnel, place);
  const fill = (room: Box, widest?: number): Mark[] =>
    lists ? listsMarks(lists, room) : gridMarks(slots, more, room, widest);
  if (!caption || height < CAPTION.needs) return fill({ x: 0, y: 0, width, height });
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
    ...fill(room, frame ? Infinity : undefined),
  ];
}

function say({ slots, more, caption, shelf, funnel, lists = [], envelopes = [] }: Slots): string[] {
  const sentences = [
    caption?.words[0],
    funnel && `${formatNumber(Math.round(funnel.reach))} requests a second reach it`,
    ...envelopes.map(({ outside, inside }) => `${outside.title}, with ${inside.title}`),
    ...lists.map(({ title, note = '' }) => `${title} ${note}`.trim()),
    shelf && `${formatNumber(slots.length)} of ${formatNumber(shelf.places)} places are taken`,
    shelf?.out.length && `Evicted last: ${shelf.out.map(({ title }) => title).join(', ')}`,
    more > 0 && `It holds ${formatNumber(more)} more than these`,
  ].filter(Boolean);
  return [sentences.length > 0 ? `${sentences.join('. ')}.` : 'It holds these.', ...slots.map(slotWords)];
}

export const drawer: Drawer<Slots> = {
  wants: () => ({ least: 190, grows: 1 }),
  draw,
  headSide: ({ columns }) => (columns === undefined ? undefined : 'left'),
  say,
};
