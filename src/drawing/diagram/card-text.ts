/**
 * The text on a node card, and whether it fits. Text that does not fit is omitted rather than truncated; the tooltip
 * has it. Pure.
 */
import type { SummaryView, Tone } from '../../protocol/messages';
import { formatRate, formatRatio } from '../../scenario/text/signal-format';
import { afterNumber, formatGlance, formatNumber } from '../text/format';
import { widthOf } from '../text/text-width';
import { nameWidth } from '../layout/sizes';
import type { Card } from '../layout/types';
import { faultLabel, faultOf } from './fault-labels';
import { inFlightWhileStuck, windowLabel } from './client-labels';

export type CardSpace = Pick<Card, 'id' | 'level' | 'width'>;

/** Widths that mirror `node-card.module.css`. Tiles up to `plainTile` have no icon, so that a row of them looks alike. */
const PX = { edges: 28, tileEdges: 6, glyph: 24, gap: 8, signals: 84, places: 62, plainTile: 142 };
/** The width of numbers relative to the same text in the font of node names. */
const FONT_SCALE = { number: 1.6, large: 1.85 };
/**
 * A few slow requests are normal. Stuck requests are reported from `count` requests on, and only if they also amount to
 * `sec` seconds of throughput.
 */
const STUCK_THRESHOLD = { count: 3, sec: 0.5 };

/** The width of text in the small font of statuses and units. */
const smallWidth = (text: string): number => widthOf(text, { size: 12 });
/** Short numbers count as three digits, so that adjacent text does not flicker as they change. */
const numberWidth = (text: string): number => Math.max(nameWidth(text), nameWidth('000'));

/** Formats a metric with few enough digits to be readable while it changes. */
export function formatReading(value: number | string, unit: string): string {
  if (typeof value === 'string') return value;
  if (unit === '% hits') return formatRatio(value / 100).replace(/\s%$/, '');
  // A node that serves requests is not 0 % busy.
  if (unit === '%' && value > 0 && value < 0.5) return '<1';
  return formatGlance(Number(value.toFixed(unit.startsWith('%') ? 0 : 1)));
}

/** The headline metric of a card with its unit, not abbreviated. */
export function formatHeadline({ headline: { value, unit } }: SummaryView): string {
  const number = formatNumber(value);
  return `${number} ${afterNumber(number, unit)}`;
}

/** The number of requests that clients have in flight, when many are stuck; otherwise 0. */
export function stuckRequestCount({ signals }: SummaryView): number {
  const count = inFlightWhileStuck(signals);
  return count >= Math.max(STUCK_THRESHOLD.count, STUCK_THRESHOLD.sec * (signals?.throughput ?? 0))
    ? count
    : 0;
}

/** The status line of a card: a fault if there is one, else the node's state, else its first meter. */
export function statusOf(summary: SummaryView, fault: string): [text: string, tone: Tone] {
  if (summary.life === 'down') return [summary.died === '' ? faultLabel(summary) : summary.died, 'muted'];
  if (faultOf(summary) !== '') return [faultLabel(summary), 'chosen'];
  if (fault !== '') return [fault, 'chosen'];
  if (summary.chip?.tone === 'chosen') return [summary.chip.text, 'chosen'];
  if (stuckRequestCount(summary) > 0) return [`${formatRate(stuckRequestCount(summary))} in flight`, 'warn'];
  if (summary.getsOld) return ['stale reads', 'warn'];
  if (summary.signals && summary.leads === undefined) return [windowLabel(summary.signals), 'muted'];
  if (summary.chip) return [summary.chip.text, summary.chip.tone];
  const [meter] = summary.meters;
  if (!meter) return ['', 'muted'];
  const reading = formatReading(meter.text, meter.unit);
  return [`${reading} ${afterNumber(reading, `${meter.unit} ${meter.label}`.trim())}`.trim(), 'muted'];
}

/** Names the members of a group that are down, or counts them where the card is too narrow for that. */
export function downLabel(ids: readonly string[], cardWidth: number): string {
  const named = `${ids.join(', ')} down`;
  return smallWidth(named) <= cardWidth - PX.edges ? named : `${ids.length} down`;
}

export function fitsStatus(
  { level, width }: CardSpace,
  { headline, signals }: SummaryView,
  text: string,
): boolean {
  if (level === 'grid') return false;
  if (level === 'name') return smallWidth(text) <= width - PX.tileEdges;
  // A tile has four lines, and a long unit takes two.
  if (level === 'tile')
    return Math.max(smallWidth(text), signals ? 0 : smallWidth(headline.unit)) <= width - PX.tileEdges;
  if (level !== 'line') return smallWidth(text) <= width - PX.edges;
  const number = numberWidth(formatReading(headline.value, headline.unit)) * FONT_SCALE.number;
  const metricWidth = signals ? PX.signals : Math.max(number, smallWidth(headline.unit));
  return smallWidth(text) <= width - PX.edges - PX.gap - metricWidth;
}

/** Whether the icon fits beside the name. It does not depend on a metric's value, so that it does not flicker. */
export function fitsGlyph({ id, level, width }: CardSpace, isSource: boolean): boolean {
  const spare = width - nameWidth(id) - PX.glyph;
  if (level === 'grid') return false;
  if (level === 'name') return spare >= PX.tileEdges;
  if (level === 'tile') return spare >= PX.tileEdges && width > PX.plainTile;
  const metricWidth = isSource ? PX.signals : numberWidth('') * FONT_SCALE.number;
  return spare >= PX.edges + (level === 'line' ? PX.gap + metricWidth : 0);
}

/** The width of a large number beside its unit, which may take two lines. */
function headlineWidth(value: string, unit: string): number {
  const unitWidth = Math.max(0.6 * smallWidth(unit), ...unit.split(' ').map(smallWidth));
  return numberWidth(value) * FONT_SCALE.large + PX.gap + unitWidth;
}

/** Where the slot squares and their label fit: beside the headline metric, below it, or nowhere. */
export function slotsPlacement(
  { level, width }: CardSpace,
  { headline: { value, unit }, slots }: SummaryView,
): 'beside' | 'below' | null {
  if ((level !== 'full' && level !== 'plain') || !slots) return null;
  const label = smallWidth(slots.label.replaceAll(/\d{1,2}/g, '00'));
  const innerWidth = width - PX.edges;
  if (headlineWidth(formatReading(value, unit), unit) + Math.max(PX.places, label) <= innerWidth)
    return 'beside';
  return label + PX.places <= innerWidth ? 'below' : null;
}

/** Whether a headline, such as the name of a policy, needs a smaller font. */
export function needsSmallerFont({ id, level, width }: CardSpace, value: string, unit: string): boolean {
  const number = nameWidth(value) * FONT_SCALE.number;
  if (level === 'tile') return number > width;
  if (level === 'grid') return number > width - PX.gap - nameWidth(id);
  if (level === 'line') return number > width - PX.edges - PX.glyph - PX.gap - nameWidth(id);
  return value.length > 3 && headlineWidth(value, unit) > width - PX.edges;
}

/** A card's tooltip: the node's kind, its status, and what its metrics mean. */
export function tooltipOf(title: string, summary: SummaryView, state: string): string {
  if (summary.life === 'down') return `${title}: ${state}.`;
  if (summary.signals) return `${title}. Throughput and error rate of the ${windowLabel(summary.signals)}.`;
  return `${title}${state === '' ? '' : `: ${state}`}. Its metric: ${summary.headline.help}.`;
}
