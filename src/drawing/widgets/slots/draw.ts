/** Draws the `slots` widget: named entries in fixed positions, such as the keys of a cache. */
import type { Box } from '../../geometry';
import { formatNumber } from '../../text/format';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { group, type Mark } from '../marks';
import { fitText, STRESS_INK } from '../text';
import { envelopesMarks } from './envelopes';
import { funnelMarks, LOAD_HEIGHT, loadMarks } from './funnel';
import { chainMarks, columnMarks, gridMarks, ladderMarks } from './grid';
import { listsMarks } from './lists';
import { shelfMarks } from './shelf';
import { describeSlot } from './slot';

type Slots = WidgetData<'slots'>;

/** The height of the caption, and the widget height from which it is shown. */
const CAPTION = { height: 22, needs: 50 };
/** From this height on, a load bar is drawn above the columns. */
const MIN_HEIGHT_FOR_LOAD = 64;

function draw(data: Slots, context: DrawContext<Slots>): Mark[] {
  const { slots, more, caption, shelf, funnel, lists } = data;
  const { width, height } = context;
  if (shelf) return shelfMarks(data, shelf, context);
  if (data.columns !== undefined) {
    if (!funnel || height < MIN_HEIGHT_FOR_LOAD) return columnMarks(slots, data.columns, context);
    const columns = columnMarks(slots, data.columns, { width, height: height - LOAD_HEIGHT });
    return [...loadMarks(funnel, width), group('columns', { x: 0, y: LOAD_HEIGHT }, columns)];
  }
  if (data.envelopes) return envelopesMarks(slots, data.envelopes, context);
  if (funnel) return funnelMarks(data, funnel, context);
  const drawContent = (room: Box): Mark[] => {
    if (lists) return listsMarks(lists, room);
    if (data.isLadder) return ladderMarks(slots, room);
    return data.isChain ? chainMarks(slots, room) : gridMarks(slots, more, room);
  };
  if (!caption || height < CAPTION.needs) return drawContent({ x: 0, y: 0, width, height });
  const textStyle = { size: 15, isBold: true, ink: STRESS_INK[caption.stress ?? 'calm'] };
  return [
    ...fitText(caption.words, { x: 0, y: 9 }, width, textStyle),
    ...drawContent({ x: 0, y: CAPTION.height, width, height: height - CAPTION.height }),
  ];
}

function withoutPassingStates(data: Slots): Slots {
  return { ...data, slots: data.slots.map((slot) => ({ ...slot, ...slot.whileFast })) };
}

function describe({ slots, more, caption, shelf, funnel, lists = [], envelopes = [] }: Slots): string[] {
  const sentences = [
    caption?.words[0],
    funnel && `${formatNumber(Math.round(funnel.reach))} req/s reach it`,
    ...envelopes.map(({ outside, inside }) => `${outside.title}, with ${inside.title}`),
    ...lists.map(({ title, note = '' }) => `${title} ${note}`.trim()),
    shelf && `${formatNumber(slots.length)} of ${formatNumber(shelf.places)} slots are used`,
    shelf?.out.length && `Evicted last: ${shelf.out.map(({ title }) => title).join(', ')}`,
    shelf?.expired.length && `Expired: ${shelf.expired.map(({ title }) => title).join(', ')}`,
  ].filter(Boolean);
  const total = slots.length + more;
  const share = more > 0 ? `${formatNumber(slots.length)} of ` : '';
  if (more > 0 || sentences.length === 0)
    sentences.push(`It shows ${share}${formatNumber(total)} ${total === 1 ? 'entry' : 'entries'}`);
  return [`${sentences.join('. ')}.`, ...slots.map(describeSlot)];
}

export const drawer: WidgetRenderer<Slots> = {
  widthNeeds: () => ({ least: 190, grows: 1 }),
  draw: (data, context) => draw(context.isFast ? withoutPassingStates(data) : data, context),
  headSide: ({ columns }) => (columns === undefined ? undefined : 'left'),
  describe,
};
