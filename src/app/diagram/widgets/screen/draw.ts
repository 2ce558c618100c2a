/** Draws the `screen` widget: one user's phone, with a few items and a verdict. In a small space it is a strip. */
import type { ClientSignals, SummaryView } from '../../../../protocol/messages';
import { signalWordings } from '../../canvas/client-words';
import type { Box } from '../../canvas/geometry';
import type { Size } from '../../../../ui/use-size';
import type { Drawer, Named, Place } from '../drawers';
import { around, box, group, line, text, type Mark, type Type } from '../marks';
import { widthOf } from '../../../../ui/text-width';
import { fitted, paragraph } from '../type';
import { drawItem, inkOf, type Item } from './items';

type Screen = Named<'screen'>;

const GAP = 7;
const PAD = 13;
const PHONE = { width: 240, least: 220, caption: 24, line: 15 };
const VERDICTS = { calm: 'ok', warns: 'warn', hurts: 'bad' } as const;

const isDamage = ({ state, form }: Item): boolean => state === 'harm' || form === 'hole';

/** Orders items for display: those that show an error first, then the newest. */
function byWeight(items: readonly Item[]): Item[] {
  return items.toReversed().sort((a, b) => Number(isDamage(b)) - Number(isDamage(a)));
}

function itemsMarks(items: readonly Item[], { x, y: top, width, height }: Box): Mark[] {
  let free = height + GAP;
  const kept = byWeight(items).filter((item) => (free -= drawItem(item, width).height + GAP) >= 0);
  let y = top;
  return items.flatMap((item, i) => {
    if (!kept.includes(item)) return [];
    const [at, drawn] = [{ x, y }, drawItem(item, width)];
    y += drawn.height + GAP;
    return group(item.id ?? `place ${i}`, at, drawn.marks);
  });
}

/** Draws the content inside the phone's frame. */
function glass({ title, status, items, verdict }: Screen, { x, y, width, height }: Box): Mark[] {
  const [left, room, middle] = [x + PAD, width - 2 * PAD, x + width / 2];
  const statusType: Type = { ink: 'bad', isBold: true, align: 'end' };
  const beside = status ? widthOf(status, statusType) + 6 : 0;
  const type: Type = { size: 17, isBold: true, align: 'middle', ink: VERDICTS[verdict?.stress ?? 'calm'] };
  const lines = paragraph(verdict?.text ?? '', { x: middle, y: 0 }, room, 2, type);
  const bottom = y + height - 20 * Math.max(1, lines.length) - 6;
  return [
    box(around({ x: middle, y: y + 14 }, 48, 6), 3, { fill: 'line2' }),
    ...fitted([title], { x: left, y: y + 46 }, room - beside, { size: 16, ink: 'ink', isBold: true }),
    ...(status ? [text(status, { x: left + room, y: y + 46 }, statusType)] : []),
    ...itemsMarks(items, { x: left, y: y + 64, width: room, height: bottom - y - 64 - 6 }),
    ...lines.map((one) => ({ ...one, y: one.y + bottom + 8 })),
  ];
}

function strip({ title, status, items, verdict }: Screen, { width, height }: Size): Mark[] {
  if (height < 24) return [];
  const [high, item] = [Math.min(height, 60), byWeight(items).at(0)];
  const [y, left, room] = [high / 2, 36, width - 46];
  const type: Type = { size: 15, isBold: true, ink: VERDICTS[verdict?.stress ?? 'calm'] };
  const full = [item?.form === 'value' ? item.small : '', item?.text, item?.end].filter(Boolean).join(' · ');
  const wordings = item ? [full, item.text] : [status ?? title];
  const itemType: Type = { size: 14, ink: item ? inkOf(item) : 'ink' };
  const beside = verdict ? widthOf(verdict.text, type) + 10 : 0;
  const words =
    verdict && high >= 44
      ? [
          ...fitted(wordings, { x: left, y: y - 10 }, room, itemType),
          ...fitted([verdict.text], { x: left, y: y + 10 }, room, type),
        ]
      : [
          ...fitted(wordings, { x: left, y }, room - beside, itemType),
          ...fitted([verdict?.text ?? ''], { x: left + room, y }, room, { ...type, align: 'end' }),
        ];
  return [
    box({ x: 0, y: 0, width, height: high }, 10, { stroke: verdict?.stress === 'hurts' ? 'bad' : 'link' }),
    box(around({ x: 19, y }, 12, 18), 3, { stroke: 'ink' }),
    ...words,
  ];
}

function draw(screen: Screen, { signals, ...size }: Place<Screen>): Mark[] {
  if (size.height < PHONE.least) return strip(screen, size);
  const width = Math.min(PHONE.width, size.width);
  const bottom = size.height - (signals ? PHONE.line : 0);
  const frame = { x: (size.width - width) / 2, y: 0, width, height: bottom - PHONE.caption };
  return [
    box(frame, 26, { fill: 'ground', stroke: 'link', thick: 2 }),
    ...glass(screen, frame),
    ...fitted([screen.who], { x: size.width / 2, y: bottom - 9 }, size.width, { align: 'middle' }),
    ...(signals ? signalsLine(signals, 'all', size.width / 2, size.height - 8, size.width) : []),
  ];
}

/** Draws the request metrics of all the card's clients, of whom the phone shows one. */
function signalsLine(signals: ClientSignals, whose: string, x: number, y: number, room: number): Mark[] {
  const wordings = signalWordings(signals).flatMap((words) => [`${whose}: ${words}`, words]);
  return fitted(wordings, { x, y }, room, {
    size: 12,
    align: 'middle',
    ink: signals.errors > 0 ? 'bad' : 'ink',
  });
}

/** Draws the whole card as the phone, with the user's name at the bottom. */
function asPhone(screen: Screen, { width, height }: Size, { id: name, signals }: SummaryView): Mark[] {
  const y = height - (signals ? 40 : 34);
  const edge = line(
    [
      [PAD, y],
      [width - PAD, y],
    ],
    { stroke: 'line2', thick: 1 },
  );
  const { of = name, who } = screen;
  const wordings = [of ? `${of}: ${who}` : who, who, name];
  return [
    ...glass(screen, { x: 0, y: 0, width, height: y }),
    edge,
    ...fitted(wordings, { x: width / 2, y: y + (signals ? 11 : 16) }, width - 20, {
      size: 12,
      align: 'middle',
    }),
    ...(signals ? signalsLine(signals, name, width / 2, y + 26, width - 24) : []),
  ];
}

export const drawer: Drawer<Screen> = {
  wants: () => ({ least: 190, grows: 0 }),
  draw,
  asPhone,
  say: ({ title, who, status, items, verdict }) => [
    [`A phone: ${who}`, title, status, verdict?.text].filter(Boolean).join('; '),
    ...items.map(({ text: words, small, end }) => [words, small, end].filter(Boolean).join(', ')),
  ],
};
