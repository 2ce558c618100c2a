/** Draws the detail of an expanded card: its header, and its widgets side by side. Pure. */
import { formatRate, throughputUnit } from '../../scenario/text/signal-format';
import type { CardDetail, Widget, LabelledValue, SummaryView, DetailsView } from '../../protocol/messages';
import { formatReading, statusOf } from '../diagram/card-text';
import type { Box, Size } from '../geometry';
import { FLAT_CARD } from '../layout/sizes';
import { deadNoteMarks } from './dead-note';
import { ALARM_INKS, dimmed } from './dim';
import { rendererOf, widgetsOf } from './renderers';
import { box, group, text, type Ink, type Mark, type TextStyle } from './marks';
import { withStrip } from './strip';
import { widthOf } from '../text/text-width';
import { nodeLook } from '../node-look';
import { fitText, paragraph, labelledValueMarks, labelledValueWidth, labelledValueText } from './text';

export interface CardInput extends Size {
  summary: SummaryView;
  /** The label of a fault that the user injected into the node and that the summary does not show; empty for none. */
  fault: string;
  details: DetailsView;
  /** See `DrawContext`. */
  isFast?: boolean;
}

const PAD = 14;
const GAP = 16;
/** The space reserved for the icon left of the name, and for the close button at the right. */
const RESERVED = { glyph: 24, button: 26 };
/** A card below this height and of at least this width has its header left of the widgets. */
const SHORT_CARD = { height: 132, width: 480, head: 156 };
/** A flat card below this width has a narrower header. */
const NARROW_CARD = { width: 420, head: 90 };
const NAME_STYLE: TextStyle = { size: 17, ink: 'ink', isBold: true };

/** The vertical centre of the title line, which also holds the icon and the close button. */
export function headY({ height }: Size): number {
  return height < SHORT_CARD.height ? Math.min(20, height / 2) : 24;
}

interface Header {
  id: string;
  /** The fault, role or setting shown beside the name. */
  state: string;
  isFaulty: boolean;
  stateStyle: TextStyle;
  /** The headline metric. */
  said: LabelledValue | null;
  /** If set, the state is a role and is drawn on a chip of this colour. */
  chip?: Ink;
}

/** The content of the header. A fault stands in place of the settings. */
function headerOf({ summary, fault, details, width }: CardInput): Header {
  const { noun = '', setting = '', chip = '', said }: Partial<CardDetail> = details.cards[summary.id] ?? {};
  const [state, tone] = statusOf(summary, fault);
  const { value, unit } = summary.headline;
  const headline =
    summary.signals && unit === '/s'
      ? { value: formatRate(summary.signals.throughput), says: throughputUnit(summary.signals) }
      : { value: formatReading(value, unit), says: unit };
  const isFaulty = summary.life === 'down' || tone === 'chosen';
  const header = {
    id: noun !== '' && width >= 260 ? `${noun} ${summary.id}` : summary.id,
    isFaulty,
    said: summary.life === 'down' && said?.value !== '–' ? null : (said ?? headline),
  };
  if (isFaulty) {
    const stateStyle: TextStyle = { ink: nodeLook(summary).label ?? 'you', isBold: true, size: 15 };
    return { ...header, state, stateStyle };
  }
  if (!chip) return { ...header, state: setting, stateStyle: {} };
  const stateStyle: TextStyle = { size: 12, ink: summary.leads ? 'on-acc' : 'ink' };
  return { ...header, state: chip, stateStyle, chip: summary.leads ? 'acc' : 'line2' };
}

function headerOnTop({ id, state, stateStyle, said, chip }: Header, size: Size): [Mark[], Box] {
  const [y, left, right] = [headY(size), PAD + RESERVED.glyph, size.width - PAD - RESERVED.button];
  const nameEnd = left + widthOf(id, NAME_STYLE) + 12;
  const valueSize = size.height < SHORT_CARD.height ? 18 : 24;
  const headlineWidth =
    said && !(chip && labelledValueText(said) === '') ? labelledValueWidth(said, valueSize) + 12 : 0;
  const marks: Mark[] = [text(id, { x: left, y }, NAME_STYLE)];
  let contentTop = y + valueSize / 2 + 6;
  const isValueBeside = nameEnd + headlineWidth <= right + 12;
  if (said && isValueBeside) marks.push(...labelledValueMarks(said, { x: right, y }, valueSize, 'end'));
  const stateMarks = fitText(
    [state],
    { x: nameEnd, y: y + 1 },
    right - nameEnd - (isValueBeside ? headlineWidth : 0),
    stateStyle,
  );
  if (chip && stateMarks.length > 0)
    marks.push(
      box({ x: nameEnd - 6, y: y - 9, width: widthOf(state, stateStyle) + 12, height: 20 }, 10, {
        fill: chip,
      }),
    );
  marks.push(...stateMarks);
  // A fault is always shown. Settings get a line of their own only in a tall card.
  if (
    stateMarks.length === 0 &&
    state !== '' &&
    (stateStyle.isBold || size.height >= 2.4 * SHORT_CARD.height)
  ) {
    marks.push(...fitText([state], { x: PAD, y: contentTop + 5 }, size.width - 2 * PAD, stateStyle));
    contentTop += 20;
  }
  if (said && !isValueBeside && size.height >= SHORT_CARD.height && headlineWidth <= size.width - PAD) {
    marks.push(...labelledValueMarks(said, { x: PAD, y: contentTop + 10 }, valueSize));
    contentTop += 30;
  }
  const bottom = size.height < SHORT_CARD.height ? 8 : 12;
  return [
    marks,
    { x: PAD, y: contentTop, width: size.width - 2 * PAD, height: size.height - contentTop - bottom },
  ];
}

function headerAtLeft({ id, state, stateStyle, said }: Header, size: Size): [Mark[], Box] {
  const [y, left] = [headY(size), PAD + RESERVED.glyph];
  const width = Math.max(SHORT_CARD.head, left + widthOf(id, NAME_STYLE) + 8);
  const marks: Mark[] = [text(id, { x: left, y }, NAME_STYLE)];
  const showsHeadline =
    said !== null &&
    labelledValueText(said) !== '' &&
    labelledValueWidth(said, 18) <= width - PAD &&
    size.height >= (stateStyle.isBold ? 84 : 58);
  const lines = Math.floor((size.height - y - 16 - (showsHeadline ? 24 : 0)) / 16);
  marks.push(...paragraph(state, { x: PAD, y: y + 20 }, width - PAD - 4, lines, stateStyle));
  if (showsHeadline) marks.push(...labelledValueMarks(said, { x: PAD, y: size.height - 17 }, 18));
  const right = size.width - PAD - RESERVED.button;
  return [marks, { x: width + 6, y: 8, width: right - width - 6, height: size.height - 16 }];
}

/** The header of a flat card: the name, and a fault in small type below it. */
function flatHeader({ id, state, stateStyle, isFaulty }: Header, size: Size): [Mark[], Box] {
  const [y, x] = [headY(size), PAD + RESERVED.glyph];
  const faultStyle: TextStyle = { ...stateStyle, size: 12 };
  const [head, inset] = size.width < NARROW_CARD.width ? [NARROW_CARD.head, 5] : [SHORT_CARD.head, 8];
  const left = Math.max(head, x + widthOf(id, NAME_STYLE), isFaulty ? x + widthOf(state, faultStyle) : 0) + 6;
  const marks = isFaulty
    ? [text(id, { x, y: y - 7 }, NAME_STYLE), text(state, { x, y: y + 9 }, faultStyle)]
    : [text(id, { x, y }, NAME_STYLE)];
  return [
    marks,
    { x: left, y: inset, width: size.width - PAD - RESERVED.button - left, height: size.height - 2 * inset },
  ];
}

/** Lays out the widgets side by side. If they do not fit, stacks them, or else drops the last one. */
function boxesFor(widgets: readonly Widget[], room: Box): Box[] {
  const needs = widgets.map((one) => rendererOf(one)?.widthNeeds(one, room.height) ?? { least: 0, grows: 1 });
  const spare = room.width - GAP * (needs.length - 1) - needs.reduce((sum, { least }) => sum + least, 0);
  if (spare < 0 && needs.length > 1) {
    const height = (room.height - GAP * (needs.length - 1)) / needs.length;
    if (height < 96) return boxesFor(widgets.slice(0, -1), room);
    return needs.map((_, i) => ({ ...room, y: room.y + i * (height + GAP), height }));
  }
  const growth = needs.reduce((sum, { grows }) => sum + grows, 0);
  let { x } = room;
  return needs.map(({ least, grows }) => {
    const width = least + spare * (growth > 0 ? grows / growth : 1 / needs.length);
    x += width + GAP;
    return { ...room, x: x - width - GAP, width };
  });
}

/** Draws a card as a phone. Returns null if its widget has no such form, or while the header must show a fault. */
export function drawPhone(input: CardInput): Mark[] | null {
  const [only, other] = input.details.cards[input.summary.id]?.widgets ?? [];
  if (!only || other || input.height < input.width || headerOf(input).isFaulty) return null;
  return rendererOf(only)?.asPhone?.(only, input, input.summary) ?? null;
}

export function drawDetail(input: CardInput): Mark[] {
  const phone = drawPhone(input);
  if (phone) return phone;
  const { summary, details, width, height } = input;
  const { widgets = [], strip, dead } = details.cards[summary.id] ?? {};
  const side = widgets.map((one) => rendererOf(one)?.headSide?.(one)).find(Boolean);
  const flatBelow = widgets.map((one) => rendererOf(one)?.flatBelow).find(Boolean) ?? FLAT_CARD.height;
  const isFlat = height < flatBelow && width >= FLAT_CARD.width;
  const hasHeaderAtLeft =
    (side ? side === 'left' : height < SHORT_CARD.height) && (isFlat || width >= SHORT_CARD.width);
  const drawHeader = isFlat && !side ? flatHeader : hasHeaderAtLeft ? headerAtLeft : headerOnTop;
  const header = headerOf(input);
  const [head, belowHeader] = drawHeader(header, input);
  const [stripMarks, room] = withStrip(strip, belowHeader);
  const allWidgets = widgetsOf(details);
  // In a card that its header fills, widgets would cover the name.
  const drawn = (room.height > 0 ? boxesFor(widgets, room) : []).flatMap(({ x, y, ...size }, i) => {
    const data = widgets[i];
    if (!data) return [];
    const context = {
      ...size,
      nowUs: details.nowUs,
      isFast: input.isFast,
      isFaulty: header.isFaulty,
      alike: allWidgets.filter(({ is }) => is === data.is),
      signals: summary.signals,
    };
    return group(`${data.is} ${i}`, { x, y }, rendererOf(data)?.draw(data, context) ?? []);
  });
  // A dead node keeps what it has on disk, and the marks of what it has lost, but no colour of work in progress.
  const body = nodeLook(summary).isDimmed ? dimmed(drawn, ALARM_INKS) : drawn;
  const note = dead ? deadNoteMarks(dead, room, drawn) : [];
  return [...head, ...body, ...note, ...stripMarks];
}

/** Describes the detail for screen readers: the header, then a sentence and list entries for each widget. */
export function describeDetail(input: CardInput): (readonly string[])[] {
  const { state, said } = headerOf(input);
  const { widgets = [], strip, dead } = input.details.cards[input.summary.id] ?? {};
  const head = [state, said && labelledValueText(said), strip?.says[0]].filter(Boolean).join('; ');
  return [
    [head],
    ...widgets.map((one) => rendererOf(one)?.describe(one, input.details.nowUs) ?? []),
    ...(dead ? [[`${dead.purpose} ${dead.loss}`.trim()]] : []),
  ];
}
