/** Draws a collapsed node card for a static image, with the same text as on the page. Pure. */
import type { Glyph, SummaryView } from '../../protocol/messages';
import { errorRateOf } from '../../scenario/lab/signals';
import { formatRate, formatRatio, throughputUnit } from '../../scenario/text/signal-format';
import { afterNumber } from '../text/format';
import { widthOf } from '../text/text-width';
import { formatReading } from '../diagram/card-text';
import { errorRateLabel, signalLabels, throughputLabel } from '../diagram/client-labels';
import type { Point } from '../geometry';
import { text, type Ink, type Mark, type Text, type TextStyle } from '../widgets/marks';
import { wrapText, fitText } from '../widgets/text';
import type { Card } from '../layout/types';
import { nodeLook } from '../node-look';
import { statusLabels } from './condition';
import { GLYPH_SIZE, glyphMarks } from './glyphs';

interface CollapsedCard extends Pick<Card, 'id' | 'level' | 'width' | 'height'> {
  summary: SummaryView;
  glyph: Glyph;
  /** The label of an injected fault that the summary does not show; empty for none. */
  fault: string;
  nowUs: number;
}

const NAME: TextStyle = { size: 15, ink: 'ink', isBold: true };
const SMALL: TextStyle = { size: 12 };
const PAD = 13;
const GAP = 8;
/** A shorter card has its metric beside its name. */
const ONE_LINE_HEIGHT = 64;

interface CardMetric {
  value: string;
  unit: string;
  ink: Ink;
}

/** The metrics of a card, most important first. */
export function cardMetricsOf({ summary, nowUs }: Pick<CollapsedCard, 'summary' | 'nowUs'>): CardMetric[] {
  const { life, sinceUs, signals, headline } = summary;
  if (life === 'down') {
    const seconds = (nowUs - sinceUs) / 1e6;
    return [{ value: `${seconds.toFixed(seconds < 10 ? 1 : 0)} s`, unit: 'down', ink: 'ink2' }];
  }
  if (!signals) {
    const value = formatReading(headline.value, headline.unit);
    return [{ value, unit: afterNumber(value, headline.unit), ink: 'ink' }];
  }
  const throughput: CardMetric = {
    value: formatRate(signals.throughput),
    unit: throughputUnit(signals),
    ink: 'ink',
  };
  if (signals.errors === 0) return [throughput];
  return [{ value: formatRatio(errorRateOf(signals)), unit: 'errors', ink: 'bad' }, throughput];
}

/** Candidate unit labels for a card's only metric, longest first. For clients the long one adds their other metric. */
function unitsOf({ summary: { signals, life } }: CollapsedCard, metric?: CardMetric): string[] {
  if (!metric || !signals || life !== 'up') return [metric?.unit ?? ''];
  const other = signals.errors > 0 ? throughputLabel(signals) : errorRateLabel(signals);
  return other === '' ? [metric.unit] : [`${metric.unit}, ${other}`, metric.unit];
}

/** The name, with its icon if there is room. @param align of both together */
function nameMarks(
  { id, glyph, summary }: CollapsedCard,
  at: Point,
  room: number,
  align: 'start' | 'middle',
): Mark[] {
  const width = widthOf(id, NAME) + GLYPH_SIZE + 6;
  if (width > room) return [text(id, at, { ...NAME, align })];
  const x = at.x - (align === 'middle' ? width / 2 : 0);
  const marks = glyphMarks(glyph, { x: x + GLYPH_SIZE / 2, y: at.y }, nodeLook(summary).icon);
  return [...marks, text(id, { x: x + GLYPH_SIZE + 6, y: at.y }, NAME)];
}

/** A number in the largest font size that fits. */
function numberMarks(
  { value, ink }: CardMetric,
  at: Point,
  room: number,
  maxSize: number,
  align: TextStyle['align'],
): Text[] {
  return [maxSize, 15, 12]
    .flatMap((size) => fitText([value], at, room, { size, ink, isBold: true, align }))
    .slice(0, 1);
}

/** Name, status and metric stacked. A number is never drawn without its unit. */
function drawStacked(card: CollapsedCard): Mark[] {
  const { width, height, level } = card;
  const [at, room] = [{ x: width / 2, y: 0 }, width - 6];
  const [wordings, statusStyle] = statusLabels(card.summary, card.fault);
  const [first] = cardMetricsOf(card);
  const metric = level === 'name' ? undefined : first;
  const showsStatus =
    statusStyle.isBold === true || card.summary.leads !== undefined || wordings[0]?.startsWith('×') === true;
  const signalTexts =
    !showsStatus && !metric && card.summary.signals && card.summary.life === 'up'
      ? signalLabels(card.summary.signals)
      : [];
  const small = {
    ...statusStyle,
    align: 'middle',
    ...(!showsStatus && { ink: first?.ink, isBold: true }),
  } as const;
  const status = fitText(showsStatus ? wordings : signalTexts, at, room, small);
  const unit = unitsOf(card, metric).find((one) => widthOf(one, SMALL) <= room) ?? metric?.unit ?? '';
  const units = unit === '' ? [] : wrapText(unit, room, SMALL);
  const size = Math.min(22, height - 36 - 12 * (status.length + units.length));
  const fits =
    units.every((one) => widthOf(one, SMALL) <= room) && 42 + 14 * (status.length + units.length) <= height;
  const lines = [
    ...status,
    ...(metric && fits ? numberMarks(metric, at, room, Math.max(14, size), 'middle') : []),
    ...(fits ? units.map((one) => text(one, at, { ...SMALL, align: 'middle' })) : []),
  ];
  const textHeight = lines.reduce((sum, one) => sum + (one.size ?? 0), 15);
  const gap = Math.min(6, (height - textHeight) / (lines.length + 2));
  let y = (height - textHeight - gap * lines.length) / 2 + 15;
  return [
    ...nameMarks(card, { ...at, y: y - 7.5 }, width - 16, 'middle'),
    ...lines.map((one) => {
      y += gap + (one.size ?? 0);
      return { ...one, y: y - (one.size ?? 0) / 2 };
    }),
  ];
}

/** Name and status at the left, the metric and its unit at the right. */
function drawOneLine(card: CollapsedCard): Mark[] {
  const { id, width, height } = card;
  const pad = card.level === 'grid' ? GAP : PAD;
  const [room, right, y] = [width - 2 * pad - GAP, width - pad, height / 2];
  const [wordings, statusStyle] = statusLabels(card.summary, card.fault);
  const [metric] = cardMetricsOf(card);
  const free = room - widthOf(id, NAME);
  const below = { x: pad, y: y + 11 };
  // A word in place of a number would be read as a part of the name.
  const sentence =
    /^[a-z]/i.test(metric?.value ?? '') && !statusStyle.isBold ? `${metric?.value} ${metric?.unit}` : '';
  const sentenceLine = fitText([sentence], below, room, { ...SMALL, ink: 'ink' });
  if (sentenceLine.length > 0)
    return [...nameMarks(card, { x: pad, y: y - 7 }, room, 'start'), ...sentenceLine];
  const unit = fitText(unitsOf(card, metric), { x: right, y: y + 11 }, room, { ...SMALL, align: 'end' });
  const beside = fitText(wordings, below, room - widthOf(unit[0]?.text ?? '', SMALL), statusStyle);
  // A fault matters more than a number.
  const status =
    beside.length === 0 && statusStyle.isBold ? fitText(wordings, below, room, statusStyle) : beside;
  const hasNumber = metric && status.length === beside.length && (unit.length > 0 || metric.unit === '');
  const number = hasNumber ? numberMarks(metric, { x: right, y: y - 7 }, free, 20, 'end') : [];
  const numberWidth = number[0] ? widthOf(number[0].text, number[0]) : 0;
  const isAlone = status.length === 0 && room - widthOf(unit[0]?.text ?? '', SMALL) >= widthOf(id, NAME) + 22;
  const name = nameMarks(card, { x: pad, y: isAlone ? y : y - 7 }, room - numberWidth, 'start');
  return [...name, ...status, ...number, ...(number.length > 0 ? unit : [])];
}

/** Name and status above, and below them as many metrics as fit. */
function drawTwoRows(card: CollapsedCard): Mark[] {
  const { id, width, height } = card;
  const [wordings, statusStyle] = statusLabels(card.summary, card.fault);
  const [room, top, y] = [width - 2 * PAD, height / 2 - 17, height / 2 + 14];
  const status = fitText(wordings, { x: width - PAD, y: top }, room - widthOf(id, NAME) - 30, {
    ...statusStyle,
    align: 'end',
  });
  if (status.length === 0 && statusStyle.isBold) return drawStacked(card);
  const marks = [...nameMarks(card, { x: PAD, y: top }, room, 'start'), ...status];
  let x = PAD;
  for (const metric of cardMetricsOf(card)) {
    const [number] = numberMarks(
      metric,
      { x, y },
      width - PAD - x - widthOf(metric.unit, SMALL) - 5,
      26,
      'start',
    );
    if (!number) return x === PAD ? drawStacked(card) : marks;
    x += widthOf(number.text, number) + 5;
    marks.push(number, text(metric.unit, { x, y: y + ((number.size ?? 0) - 12) * 0.35 }, SMALL));
    x += widthOf(metric.unit, SMALL) + 14;
  }
  return marks;
}

/** @returns marks relative to the card's corner, without its background and border */
export function drawCollapsed(card: CollapsedCard): Mark[] {
  if (card.level === 'tile' || card.level === 'name') return drawStacked(card);
  return card.height < ONE_LINE_HEIGHT ? drawOneLine(card) : drawTwoRows(card);
}
