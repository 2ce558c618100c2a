/** Draws the `screen` widget: one user's phone, with a few items and a verdict. In a small space it is a strip. */
import type { ClientSignals, SummaryView } from '../../../protocol/messages';
import { signalLabels } from '../../diagram/client-labels';
import type { Box, Size } from '../../geometry';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { around, box, group, line, text, type Mark, type TextStyle } from '../marks';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph } from '../text';
import { drawItem, inkOf, type Item } from './items';

type Screen = WidgetData<'screen'>;

const GAP = 6;
const PAD = 13;
/** `least` is the minimum height for a whole phone. `caption` and `line` are the heights of the texts below it. */
const PHONE = { width: 240, least: 220, caption: 24, line: 15 };
const LONGEST_SIGNALS = '00 ok/s, 100 % errors';
const VERDICT_INKS = { calm: 'ok', warns: 'warn', hurts: 'bad' } as const;

const showsError = ({ state, form }: Item): boolean => state === 'harm' || form === 'hole';

/** Orders items for display: those that show an error first, then the newest. */
function sortByPriority(items: readonly Item[]): Item[] {
  return items.toReversed().sort((a, b) => Number(showsError(b)) - Number(showsError(a)));
}

function itemsMarks(items: readonly Item[], { x, y: top, width, height }: Box): Mark[] {
  let remainingHeight = height + GAP;
  const fitting = sortByPriority(items).filter(
    (item) => (remainingHeight -= drawItem(item, width).height + GAP) >= 0,
  );
  let y = top;
  return items.flatMap((item, i) => {
    if (!fitting.includes(item)) return [];
    const [at, drawn] = [{ x, y }, drawItem(item, width)];
    y += drawn.height + GAP;
    return group(item.id ?? `place ${i}`, at, drawn.marks);
  });
}

/** Draws the content inside the phone's frame. */
function screenMarks({ title, status, items, verdict }: Screen, { x, y, width, height }: Box): Mark[] {
  const [left, room, middle] = [x + PAD, width - 2 * PAD, x + width / 2];
  const statusStyle: TextStyle = { ink: 'bad', isBold: true, align: 'end' };
  const reservedWidth = status ? widthOf(status, statusStyle) + 6 : 0;
  const textStyle: TextStyle = {
    size: 17,
    isBold: true,
    align: 'middle',
    ink: VERDICT_INKS[verdict?.stress ?? 'calm'],
  };
  const lines = paragraph(verdict?.text ?? '', { x: middle, y: 0 }, room, 2, textStyle);
  const bottom = y + height - 20 * Math.max(1, lines.length) - 6;
  return [
    box(around({ x: middle, y: y + 14 }, 48, 6), 3, { fill: 'line2' }),
    ...fitText([title], { x: left, y: y + 46 }, room - reservedWidth, { size: 16, ink: 'ink', isBold: true }),
    ...(status ? [text(status, { x: left + room, y: y + 46 }, statusStyle)] : []),
    ...itemsMarks(items, {
      x: left,
      y: y + 60,
      width: room,
      height: bottom - y - 60 - 4,
    }),
    ...lines.map((one) => ({ ...one, y: one.y + bottom + 8 })),
  ];
}

function stripMarks({ title, status, items, verdict }: Screen, { width, height }: Size): Mark[] {
  if (height < 24) return [];
  const [stripHeight, item] = [Math.min(height, 60), sortByPriority(items).at(0)];
  const [y, left, room] = [stripHeight / 2, 36, width - 46];
  const textStyle: TextStyle = { size: 15, isBold: true, ink: VERDICT_INKS[verdict?.stress ?? 'calm'] };
  const full = [item?.form === 'value' ? item.small : '', item?.text, item?.end].filter(Boolean).join(' · ');
  const wordings = item ? [full, item.text] : [status ?? title];
  const itemStyle: TextStyle = { size: 14, ink: item ? inkOf(item) : 'ink' };
  const reservedWidth = verdict ? widthOf(verdict.text, textStyle) + 10 : 0;
  const words =
    verdict && stripHeight >= 44
      ? [
          ...fitText(wordings, { x: left, y: y - 10 }, room, itemStyle),
          ...fitText([verdict.text], { x: left, y: y + 10 }, room, textStyle),
        ]
      : [
          ...fitText(wordings, { x: left, y }, room - reservedWidth, itemStyle),
          ...fitText([verdict?.text ?? ''], { x: left + room, y }, room, { ...textStyle, align: 'end' }),
        ];
  return [
    box({ x: 0, y: 0, width, height: stripHeight }, 10, {
      stroke: verdict?.stress === 'hurts' ? 'bad' : 'link',
    }),
    box(around({ x: 19, y }, 12, 18), 3, { stroke: 'ink' }),
    ...words,
  ];
}

function draw(screen: Screen, { signals, ...size }: DrawContext<Screen>): Mark[] {
  if (size.height < PHONE.least) return stripMarks(screen, size);
  const width = Math.min(PHONE.width, size.width);
  const bottom = size.height - (signals ? PHONE.line : 0);
  const frame = { x: (size.width - width) / 2, y: 0, width, height: bottom - PHONE.caption };
  return [
    box(frame, 26, { fill: 'ground', stroke: 'link', thick: 2 }),
    ...screenMarks(screen, frame),
    ...fitText([screen.who], { x: size.width / 2, y: bottom - 9 }, size.width, { align: 'middle' }),
    ...(signals && !areOutdated(signals, screen)
      ? signalsLine(signals, 'all users', size.width / 2, size.height - 8, size.width)
      : []),
  ];
}

function areOutdated({ throughput, errors }: ClientSignals, { isServed }: Screen): boolean {
  return throughput > 0 ? isServed === false : isServed === true && errors > 0;
}

/** Draws the request metrics of all the card's clients, of whom the phone shows one. */
function signalsLine(signals: ClientSignals, owner: string, x: number, y: number, room: number): Mark[] {
  // The owner is named only if it fits beside any numbers, so that it does not come and go.
  const prefix = widthOf(`${owner}: ${LONGEST_SIGNALS}`, { size: 12 }) <= room ? `${owner}: ` : '';
  const wordings = signalLabels(signals).map((words) => prefix + words);
  return fitText(wordings, { x, y }, room, {
    size: 12,
    align: 'middle',
    ink: signals.errors > 0 ? 'bad' : 'ink',
  });
}

/** Draws the whole card as the phone, with the user's name at the bottom. */
function asPhone(screen: Screen, { width, height }: Size, { id: name, signals }: SummaryView): Mark[] {
  const y = height - (signals ? 40 : 34);
  const divider = line(
    [
      [PAD, y],
      [width - PAD, y],
    ],
    { stroke: 'line2', thick: 1 },
  );
  const { of = name, who } = screen;
  const wordings = [of ? `${of}: ${who}` : who, who, name];
  return [
    ...screenMarks(screen, { x: 0, y: 0, width, height: y }),
    divider,
    ...fitText(wordings, { x: width / 2, y: y + (signals ? 11 : 16) }, width - 20, {
      size: 12,
      align: 'middle',
    }),
    ...(signals && !areOutdated(signals, screen)
      ? signalsLine(signals, name, width / 2, y + 26, width - 24)
      : []),
  ];
}

function withSteadyTexts(screen: Screen, { isFast }: { isFast?: boolean }): Screen {
  if (!isFast) return screen;
  return { ...screen, items: screen.items.map((item) => ({ ...item, text: item.whileFast ?? item.text })) };
}

export const drawer: WidgetRenderer<Screen> = {
  widthNeeds: () => ({ least: 190, grows: 0 }),
  draw: (screen, context) => draw(withSteadyTexts(screen, context), context),
  asPhone: (screen, card, summary) => asPhone(withSteadyTexts(screen, card), card, summary),
  describe: ({ title, who, status, items, verdict }) => [
    [`A phone: ${who}`, title, status, verdict?.text].filter(Boolean).join('; '),
    ...items.map(({ text: words, small, end }) => [words, small, end].filter(Boolean).join(', ')),
  ],
};
